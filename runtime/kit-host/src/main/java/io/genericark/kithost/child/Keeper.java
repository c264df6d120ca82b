package io.genericark.kithost.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.Platform;
import io.genericark.process.Processes;
import io.genericark.process.Threads;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A process of {@code keeper.pl}. It is the parent of one program of a daemon, and adopts that program's orphans, so it learns how each of
 * them ends. It reads their output, and ends with the last of them. It outlasts the kit-host and the node. It has the mark of the node but not
 * that of the resource, so it is no part of the service, and the guard kills it with the rest of the node.
 *
 * <p>It reports on its standard error, because the program may need the other two streams. It takes orders through a pipe of its own, which
 * any later kit-host can open too, and which keeps the secrets off every disk.
 *
 * <pre>
 * keeper    orders DESCRIPTOR
 * kit-host  what to run and where to write; start
 * keeper    started PID, or the descriptor of its inlet if it is to run nothing
 * kit-host  go. A keeper whose kit-host ends before that kills the program
 * keeper    exited CODE, if the program is awaited
 * </pre>
 */
final class Keeper {
    private static final Path PERL = Path.of("/usr/bin/perl");
    private static final String NAME = "ark-keeper";
    private static final String ARCHITECTURE = System.getProperty("os.arch", "");
    private static final int KILLED = 137;

    private final Process process;
    private final BufferedReader reports;

    private Keeper(Process process) {
        this.process = process;
        this.reports = process.errorReader(UTF_8);
    }

    /** Whether this machine has Perl, and the script knows the numbers of its system calls. */
    static boolean canRun() {
        return !Platform.isWindows()
                && Set.of("amd64", "aarch64", "riscv64").contains(ARCHITECTURE)
                && Files.isExecutable(PERL);
    }

    /** The script is in a variable: {@code ps} stays readable, and an upgrade cannot remove it. */
    static Keeper start(ProcessBuilder.Redirect input, ProcessBuilder.Redirect output) throws IOException {
        var builder = new ProcessBuilder(PERL.toString(), "-fe", "eval $ENV{ARK_KEEPER}; die $@", NAME, ARCHITECTURE)
                .directory(Path.of("/").toFile())
                .redirectInput(input)
                .redirectOutput(output);
        builder.environment().clear();
        try (InputStream script = Objects.requireNonNull(Keeper.class.getResourceAsStream("keeper.pl"))) {
            builder.environment().put("ARK_KEEPER", new String(script.readAllBytes(), UTF_8));
        }
        MarkedContext.onThisNode(MarkedContext.keeperMark()).forEach(mark -> mark.putInto(builder.environment()));
        return new Keeper(Processes.CURRENT.startLeader(builder, List.of()));
    }

    /**
     * The pipe for the orders to a keeper.
     *
     * @param identity the number of the pipe, which tells it from what a later process with the same id has
     */
    record Address(long pid, long descriptor, long identity) {
        static Optional<Address> parse(String text) {
            String[] numbers = text.split("-", -1);
            return text.matches("\\d+-\\d+-\\d+")
                    ? Optional.of(new Address(
                            Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), Long.parseLong(numbers[2])))
                    : Optional.empty();
        }

        String text() {
            return pid + "-" + descriptor + "-" + identity;
        }

        boolean isAlive() {
            try {
                return identity == pipeAt(link(pid, descriptor));
            } catch (IOException ended) {
                return false;
            }
        }

        void send(CharSequence orders) throws IOException {
            try (var out = new FileOutputStream(link(pid, descriptor).toFile(), true)) {
                out.write(orders.toString().getBytes(UTF_8));
            }
        }
    }

    static String order(String kind, byte[] value) {
        return kind + " " + HexFormat.of().formatHex(value) + "\n";
    }

    private static Path link(long pid, long descriptor) {
        return Path.of("/proc", Long.toString(pid), "fd", Long.toString(descriptor));
    }

    private static long pipeAt(Path link) throws IOException {
        String target = Files.readSymbolicLink(link).toString();
        if (!target.matches("pipe:\\[\\d+]")) {
            throw new IOException(link + " is no pipe");
        }
        return Long.parseLong(target.replaceAll("\\D", ""));
    }

    Address awaitAddress() throws IOException {
        long descriptor = await("orders");
        return new Address(process.pid(), descriptor, pipeAt(link(process.pid(), descriptor)));
    }

    /** The path by which the processes of a keeper without a program reach it, until {@link #detach}. */
    Path awaitInlet() throws IOException {
        return link(process.pid(), await("started"));
    }

    Program awaitProgram() throws IOException {
        long pid = await("started");
        return new Program(ProcessHandle.of(pid).orElseThrow(() -> new IOException(NAME + " has been killed")));
    }

    private long await(String report) throws IOException {
        String line = Objects.requireNonNullElse(reports.readLine(), "it has ended");
        if (!line.matches(report + " \\d+")) {
            throw new IOException(NAME + ": " + line);
        }
        return Long.parseLong(line.substring(report.length() + 1));
    }

    /** Expects no further report. */
    void detach() throws IOException {
        reports.close();
    }

    /** The program, as if it were a child of this process. Its exit code is known only after {@link #watch}. */
    final class Program extends Process {
        private final ProcessHandle handle;
        private final CountDownLatch ended = new CountDownLatch(1);
        private volatile boolean isWatched;
        private volatile int exitCode = KILLED;

        private Program(ProcessHandle handle) {
            this.handle = handle;
        }

        void watch() {
            isWatched = true;
            Threads.start("keeper." + handle.pid(), () -> {
                try (reports) {
                    exitCode = (int) await("exited");
                } catch (IOException keeperWasKilled) {
                    handle.destroyForcibly();
                } finally {
                    ended.countDown();
                }
            });
        }

        @Override
        public boolean isAlive() {
            return isWatched ? ended.getCount() > 0 : handle.isAlive();
        }

        @Override
        public int waitFor() throws InterruptedException {
            ended.await();
            return exitCode;
        }

        @Override
        public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
            return ended.await(timeout, unit);
        }

        @Override
        public int exitValue() {
            if (ended.getCount() > 0) {
                throw new IllegalThreadStateException("the program has not exited");
            }
            return exitCode;
        }

        @Override
        public ProcessHandle toHandle() {
            return handle;
        }

        @Override
        public void destroy() {
            handle.destroy();
        }

        @Override
        public OutputStream getOutputStream() {
            return process.getOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return process.getInputStream();
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }
    }
}
