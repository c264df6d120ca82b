package io.genericark.shell.setup;

import io.genericark.process.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The systemd unit {@code ark} that the package has installed.
 *
 * @param systemctl the program
 * @param booted exists where systemd runs: sd_booted(3)
 * @param units where unit files are
 */
record SystemdService(String systemctl, Path booted, List<Path> units) implements NodeService {
    /** The service under the real systemd of this machine. Not for tests. */
    static final SystemdService OF_MACHINE = new SystemdService(
            "systemctl",
            Path.of("/run/systemd/system"),
            List.of(
                    Path.of("/etc/systemd/system"),
                    Path.of("/usr/local/lib/systemd/system"),
                    Path.of("/usr/lib/systemd/system"),
                    Path.of("/lib/systemd/system")));

    private static final Duration WITHIN = Duration.ofSeconds(60);

    @Override
    public boolean isInstalled() {
        return Files.isDirectory(booted)
                && units.stream().anyMatch(directory -> Files.exists(directory.resolve("ark.service")));
    }

    @Override
    public Optional<String> start() throws InterruptedException {
        try {
            var run = CommandRun.of(List.of(systemctl, "enable", "--now", "ark"), WITHIN);
            if (run.timedOut()) {
                return Optional.of("it is still starting after " + WITHIN.toSeconds() + " s");
            }
            return run.succeeded() ? Optional.empty() : Optional.of(CommandRun.lastLines(run.err()));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public String startCommand() {
        return "systemctl enable --now ark";
    }

    @Override
    public String logCommand() {
        return "journalctl -u ark";
    }
}
