package io.genericark.shell.command.completion;

import io.genericark.admin.AdminReply;
import io.genericark.process.CommandRun;
import io.genericark.shell.command.common.Ark;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kits of the node. Of the many that are made on demand, only the next part of the
 * name: {@code ocf:}, then {@code ocf:heartbeat:}, then the agents.
 */
public final class KitNames extends Completions {
    private static final String SYSTEMD = "systemd:";

    /** Whether the names for this word come from a program, and not only from the node. */
    public static boolean runsProgram(String begun) {
        return begun.startsWith(SYSTEMD);
    }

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
        var members = prefix.equals(SYSTEMD) && runsProgram(begun) ? Units.of(family.source()) : family.members();
        return members.isEmpty() ? Stream.of(prefix) : members.stream().map(prefix::concat);
    }

    private static String nextPart(String name, String begun) {
        var colon = name.indexOf(':', begun.length());
        return colon < 0 ? name : name.substring(0, colon + 1);
    }

    /** The services that systemd has unit files for, for completion. */
    private static final class Units {
        private static final Duration WITHIN = Duration.ofSeconds(5);

        private Units() {}

        /**
         * The systemd services that a kit can start, which excludes templates, masked units and ark itself. Empty when
         * systemctl does not answer. Blocks.
         */
        static List<String> of(String systemctl) {
            try {
                var command =
                        List.of(systemctl, "list-unit-files", "--type=service", "--no-legend", "--no-pager", "--full");
                return CommandRun.of(command, WITHIN)
                        .out()
                        .lines()
                        .map(line -> line.strip().split("\\s+", -1))
                        .filter(cells -> cells.length > 1 && !cells[1].startsWith("masked"))
                        .map(cells -> cells[0])
                        .filter(unit ->
                                unit.endsWith(".service") && !unit.endsWith("@.service") && !unit.equals("ark.service"))
                        .toList();
            } catch (IOException withoutSystemctl) {
                return List.of();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.of();
            }
        }
    }
}
