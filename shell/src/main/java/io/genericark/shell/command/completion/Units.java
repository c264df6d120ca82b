package io.genericark.shell.command.completion;

import io.genericark.process.CommandRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The services that systemd has unit files for, for completion. */
final class Units {
    private static final Duration WITHIN = Duration.ofSeconds(5);

    private Units() {}

    /** Without those that a kit cannot start: templates, masked units and ark itself. None when systemctl does not answer. Blocks. */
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
