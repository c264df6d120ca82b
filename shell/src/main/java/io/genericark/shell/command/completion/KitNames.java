package io.genericark.shell.command.completion;

import io.genericark.admin.AdminReply;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kits of the node, for completion; none when the node does not answer. Of the many that are made on demand, only the next part of the
 * name: {@code ocf:}, then {@code ocf:heartbeat:}, then the agents.
 */
public final class KitNames implements Iterable<String> {
    private final Ark ark;

    KitNames(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        try {
            var kits = ark.node().kits();
            return Stream.concat(
                            kits.names().stream(),
                            kits.families().stream()
                                    .flatMap(this::members)
                                    .filter(name -> name.startsWith(ark.begun()))
                                    .map(this::nextPart))
                    .distinct()
                    .iterator();
        } catch (CommandFailure unreachable) {
            return List.<String>of().iterator();
        }
    }

    private Stream<String> members(AdminReply.KitFamily family) {
        var prefix = family.name() + ":";
        var members = prefix.equals("systemd:") && ark.begun().startsWith(prefix)
                ? Units.of(family.source())
                : family.members();
        return members.isEmpty() ? Stream.of(prefix) : members.stream().map(prefix::concat);
    }

    private String nextPart(String name) {
        var colon = name.indexOf(':', ark.begun().length());
        return colon < 0 ? name : name.substring(0, colon + 1);
    }
}
