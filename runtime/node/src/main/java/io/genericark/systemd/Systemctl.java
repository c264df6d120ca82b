package io.genericark.systemd;

import io.genericark.process.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks systemd about units, and stops one. Blocks for a few seconds at most.
 *
 * @param program a path, or a name in PATH
 */
public record Systemctl(String program) {
    /** A directory that exists only where systemd runs; see sd_booted(3). */
    private static final Path BOOTED = Path.of("/run/systemd/system");

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    static boolean isBooted() {
        return Files.exists(BOOTED);
    }

    /** Whether this machine is about to boot again. */
    public boolean isRebooting() {
        return show(List.of("--property=Job", "--value", "reboot.target", "kexec.target"))
                .filter(jobs -> !jobs.isBlank())
                .isPresent();
    }

    /** The output of {@code systemctl show}; empty when there is no answer. */
    Optional<String> show(List<String> words) {
        if (!isBooted()) {
            return Optional.empty();
        }
        try {
            return Optional.of(showOrFail(words));
        } catch (IOException unanswered) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * The output of {@code systemctl show}.
     *
     * @throws IOException if there is no answer; the message says why
     */
    public String showOrFail(List<String> words) throws IOException, InterruptedException {
        return call(List.of("show"), words);
    }

    /** Returns when systemd has queued the stop. */
    void beginStop(List<String> words) throws IOException, InterruptedException {
        var _ = call(List.of("stop", "--no-block"), words);
    }

    private String call(List<String> verb, List<String> words) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(program));
        command.addAll(verb);
        command.addAll(words);
        var run = CommandRun.of(command, TIME_LIMIT);
        return run.answer()
                .orElseThrow(
                        () -> new IOException(run.timedOut() ? "it does not end" : CommandRun.lastLines(run.err())));
    }
}
