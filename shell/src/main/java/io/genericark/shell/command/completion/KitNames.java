package io.genericark.shell.command.completion;

import io.genericark.admin.AdminReply;
import io.genericark.shell.command.common.Ark;
import java.util.stream.Stream;

/**
 * The kits of the node. Of the many that are made on demand, only the next part of the
 * name: {@code ocf:}, then {@code ocf:heartbeat:}, then the agents.
 */
public final class KitNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        var kits = ark.node().kits();
        var begun = ark.begun();
        var members = kits.families().stream()
                .flatMap(family -> members(family, begun))
                .filter(name -> name.startsWith(begun))
                .map(name -> nextPart(name, begun));
        return Stream.concat(kits.names().stream(), members).distinct();
    }

    private static Stream<String> members(AdminReply.KitFamily family, String begun) {
        var prefix = family.name() + ":";
        var members =
                prefix.equals("systemd:") && begun.startsWith(prefix) ? Units.of(family.source()) : family.members();
        return members.isEmpty() ? Stream.of(prefix) : members.stream().map(prefix::concat);
    }

    private static String nextPart(String name, String begun) {
        var colon = name.indexOf(':', begun.length());
        return colon < 0 ? name : name.substring(0, colon + 1);
    }
}
