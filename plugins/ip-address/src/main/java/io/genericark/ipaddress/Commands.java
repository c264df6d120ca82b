package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs system programs from fixed directories, with the C locale and without input.
 *
 * @param before a prefix for each command, such as one that enters a network namespace
 * @param directories the directories with programs, in search order
 */
record Commands(List<String> before, List<Path> directories) {

    private static final File NULL = new File("/dev/null");
    private static final Duration GRACE = Duration.ofSeconds(1);

    Commands {
        before = List.copyOf(before);
        directories = List.copyOf(directories);
    }

    /** The programs of this machine. */
    static Commands ofThisMachine() {
        return new Commands(
                List.of(), List.of(Path.of("/usr/sbin"), Path.of("/usr/bin"), Path.of("/sbin"), Path.of("/bin")));
    }

    /** A command that has finished by itself. */
    record Ended(int exit, String out, String err) {
        /** The command's output in one line, or its exit code if it printed nothing. */
        String outputLine() {
            String text = (err + " " + out).strip().replaceAll("\\s+", " ");
            return text.isEmpty() ? "exit code " + exit : text;
        }
    }

    /**
     * One kind of call.
     *
     * @param what what failed if it fails
     * @param limit its timeout
     * @param cutOff the kind of error after a timeout: TRANSIENT for a read, INDETERMINATE for a write
     */
    record Call(String what, Duration limit, Kind cutOff) {}

    /** The program's path, if it is installed. */
    Optional<Path> find(String program) {
        return directories.stream()
                .map(directory -> directory.resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * The whole command.
     *
     * @throws KitException DENIED if the program is not installed
     */
    List<String> argv(String what, String program, List<String> arguments) throws KitException {
        Optional<Path> path = find(program);
        if (path.isEmpty()) {
            throw new KitException(
                    Kind.DENIED,
                    what,
                    program + " is not installed on this node",
                    "install the package " + packageOf(program));
        }
        List<String> argv = new ArrayList<>(before);
        argv.add(path.get().toString());
        argv.addAll(arguments);
        return List.copyOf(argv);
    }

    static String packageOf(String program) {
        return switch (program) {
            case "arping" -> "iputils-arping (iputils on other systems than Debian)";
            case "sysctl" -> "procps";
            default -> "iproute2";
        };
    }

    /** Runs a command; blocks until it finishes, its timeout is over, or this thread is interrupted. */
    Ended run(Call call, String program, String... arguments) throws KitException {
        Process process = start(call.what(), builder(argv(call.what(), program, List.of(arguments))));
        FutureTask<String> out = reading(process.getInputStream());
        FutureTask<String> err = reading(process.getErrorStream());
        try {
            if (!process.waitFor(call.limit().toNanos(), TimeUnit.NANOSECONDS)) {
                throw cutOff(
                        call, program + " did not finish within " + call.limit().toMillis() + " ms");
            }
            return new Ended(process.exitValue(), whole(out, call), whole(err, call));
        } catch (TimeoutException e) {
            throw cutOff(call, program + " finished, but a process that it started is still writing output");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw cutOff(call, "it was cancelled");
        } catch (ExecutionException e) {
            throw new KitException(
                    call.cutOff(), call.what(), "cannot read the output of " + program + ": " + e.getCause(), "", e);
        } finally {
            end(process);
        }
    }

    /** Starts a command in the background and discards its output. */
    Process startAlone(String what, String program, String... arguments) throws KitException {
        return start(
                what,
                builder(argv(what, program, List.of(arguments)))
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD));
    }

    private static ProcessBuilder builder(List<String> argv) {
        ProcessBuilder builder = new ProcessBuilder(argv).redirectInput(ProcessBuilder.Redirect.from(NULL));
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private static Process start(String what, ProcessBuilder builder) throws KitException {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new KitException(
                    Kind.TRANSIENT,
                    what,
                    String.valueOf(e.getMessage()),
                    "check whether the node is short of memory or processes",
                    e);
        }
    }

    private static FutureTask<String> reading(InputStream from) {
        FutureTask<String> task = new FutureTask<>(() -> {
            try (InputStream in = from) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        });
        Thread.ofVirtual().name("ip-output").start(task);
        return task;
    }

    /** Waits for a command's whole output. On a busy machine, the reading thread may need as long as the command. */
    private static String whole(FutureTask<String> output, Call call)
            throws InterruptedException, ExecutionException, TimeoutException {
        return output.get(call.limit().toNanos(), TimeUnit.NANOSECONDS);
    }

    private static KitException cutOff(Call call, String why) {
        return new KitException(call.cutOff(), call.what(), why, "");
    }

    /** Does nothing if the process has ended. Gives a killed process a moment to disappear, also after an interrupt. */
    private static void end(Process process) {
        if (process.isAlive()) {
            process.destroyForcibly();
            process.onExit()
                    .completeOnTimeout(process, GRACE.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }
}
