package io.genericark.store.aws;

import io.genericark.core.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The program that {@code credential_process} names. It runs in a thread of its own, and requests share one run, however often they are
 * repeated. Its arguments and its output may be secret, so no message has them. Thread-safe.
 */
final class CredentialProcess {
    static final Duration LIMIT = Duration.ofSeconds(30);

    /** How long a result is reused, so that a failing program is not started for each request. */
    private static final Duration BETWEEN_RUNS = Duration.ofSeconds(10);

    private static final int MAX_BYTES = 64 * 1024;
    private static final long READ_EVERY_MILLIS = 10;
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"|'[^']*+')++");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    private final InstantSource clock;
    private final Duration limit;
    private @Nullable Run last; // guarded by this
    private @Nullable Instant givenOut; // guarded by this

    private record Run(List<String> command, long startNanos, FutureTask<Credentials> result) {}

    /** @param limit the time after which a program is killed */
    CredentialProcess(InstantSource clock, Duration limit) {
        this.clock = clock;
        this.limit = limit;
    }

    /** Blocks until the run is as old as {@code patience}. If it goes on, a later call gets its result. */
    Credentials credentials(String commandLine, String origin, Duration patience)
            throws AwsAccessException, InterruptedException {
        Run run = current(words(commandLine, origin), origin);
        try {
            Credentials found =
                    run.result().get(run.startNanos() + patience.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
            giveOut(run);
            return found;
        } catch (TimeoutException e) {
            throw failure(Message.of("{} has not ended yet", run.command().getFirst()), origin);
        } catch (ExecutionException e) {
            giveOut(run);
            if (e.getCause() instanceof AwsAccessException failed) {
                throw failed;
            }
            throw new IllegalStateException("credential_process of " + origin, e);
        }
    }

    /** Splits at spaces outside of quotes. No shell is involved, and a backslash is an ordinary character. */
    static List<String> words(String commandLine, String origin) throws AwsAccessException {
        if (commandLine.isBlank() || !WORD.matcher(commandLine).replaceAll("").isBlank()) {
            throw failure(Message.of("a quotation mark is not closed"), origin);
        }
        return WORD.matcher(commandLine)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
                .toList();
    }

    private synchronized Run current(List<String> command, String origin) {
        boolean isOld = givenOut != null
                && Duration.between(givenOut, clock.instant()).abs().compareTo(BETWEEN_RUNS) >= 0;
        if (last == null || isOld || !last.command().equals(command)) {
            last = new Run(command, System.nanoTime(), new FutureTask<>(() -> run(command, origin)));
            givenOut = null;
            Thread.ofPlatform().daemon().name("credential_process").start(last.result());
        }
        return last;
    }

    private synchronized void giveOut(Run run) {
        if (run.equals(last) && givenOut == null) {
            givenOut = clock.instant();
        }
    }

    private Credentials run(List<String> command, String origin) throws AwsAccessException, InterruptedException {
        String program = command.getFirst();
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return CredentialsJson.ofProcess(output(process, program, origin), "credential_process of " + origin)
                        .orElseThrow(() -> failure(
                                Message.of(
                                        "{} did not print the JSON that AWS documents for credential_process", program),
                                origin));
            } finally {
                kill(process);
            }
        } catch (IOException e) {
            throw failure(Message.of("{} cannot be run ({})", program, e.getMessage()), origin);
        }
    }

    /** Does not wait for the end of the output, which a child of the program may keep open. */
    private String output(Process process, String program, String origin)
            throws IOException, AwsAccessException, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        process.getOutputStream().close();
        var output = new ByteArrayOutputStream();
        try (InputStream in = process.getInputStream()) {
            for (boolean ended = false; !ended; ) {
                if (System.nanoTime() - end >= 0) {
                    throw failure(Message.of("{} was killed after {} s", program, limit.toSeconds()), origin);
                }
                ended = process.waitFor(READ_EVERY_MILLIS, TimeUnit.MILLISECONDS);
                output.writeBytes(in.readNBytes(in.available()));
                if (output.size() > MAX_BYTES) {
                    throw failure(Message.of("{} printed more than {} bytes", program, MAX_BYTES), origin);
                }
            }
        }
        if (process.exitValue() != 0) {
            throw failure(Message.of("{} ended with exit code {}", program, process.exitValue()), origin);
        }
        return output.toString(StandardCharsets.UTF_8);
    }

    private static void kill(Process process) {
        List<ProcessHandle> children = process.isAlive() ? process.descendants().toList() : List.of();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private static AwsAccessException failure(Message why, String origin) {
        return AwsAccessException.noCredentials(
                why, Message.of("run the credential_process of {} by hand, as the user of the node's service", origin));
    }
}
