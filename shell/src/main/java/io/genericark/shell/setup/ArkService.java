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
public record ArkService(String systemctl, Path booted, List<Path> units) {
    /** That of this machine. Not for tests. */
    public static final ArkService OF_MACHINE = new ArkService(
            "systemctl",
            Path.of("/run/systemd/system"),
            List.of(
                    Path.of("/etc/systemd/system"),
                    Path.of("/usr/local/lib/systemd/system"),
                    Path.of("/usr/lib/systemd/system"),
                    Path.of("/lib/systemd/system")));

    /** What starts it now and at every boot. */
    public static final String START = "systemctl enable --now ark";

    private static final Duration WITHIN = Duration.ofSeconds(60);

    public boolean isInstalled() {
        return Files.isDirectory(booted)
                && units.stream().anyMatch(directory -> Files.exists(directory.resolve("ark.service")));
    }

    /** Starts it, now and at every boot. Returns why that failed. Blocks. */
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
}
