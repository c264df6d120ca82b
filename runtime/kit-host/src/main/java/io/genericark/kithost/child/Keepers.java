package io.genericark.kithost.child;

import io.genericark.logging.OutputFiles;
import io.genericark.process.Account;
import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Keeper}s of one daemon: one for each program of its starts. An empty file for each lets a later kit-host find them.
 * Thread-safe; a start blocks for a few milliseconds.
 */
public final class Keepers {
    private static final Logger LOG = LoggerFactory.getLogger(Keepers.class);

    /** The encoding in which Java passes arguments and variables. */
    private static final Charset NATIVE = Objects.requireNonNullElse(
            Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), null), StandardCharsets.UTF_8);

    /** A longer secret is masked in parts, so that a keeper holds back little of a long line. */
    private static final int SECRET_BYTES = 4_096;

    /** A keeper that needs longer has a stuck disk. A crash is then reported without its cause. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Path directory;
    private final OutputFiles files;
    private final Set<String> secrets = new LinkedHashSet<>();
    private @Nullable Keeper listener;

    /** The context of an action. */
    public interface Source {
        /** Empty unless the action starts a daemon. */
        Optional<Keepers> keepers();
    }

    /** What a program is to its action. */
    enum Role {
        /** It keeps running, and all of its output is kept. */
        SPAWNED,
        /** It keeps running, and writes to a file of its own. */
        SPAWNED_WITH_LOG,
        /** It is the action itself. Its output is kept, and is also its result. */
        ACTION,
        /** The kit reads its output. Only what its descendants print after its exit is kept. */
        HELPER,
        /** It is the action itself, and talks to the kit-host through its input and output. */
        CONVERSATION
    }

    /** @param directory for what must outlast the kit-host, but not the machine's boot */
    public Keepers(Path directory, OutputFiles files) {
        this.directory = directory;
        this.files = files;
    }

    /** Whether this machine can run any. */
    boolean canRun() {
        return Keeper.canRun();
    }

    /** Makes all present and future keepers mask this text. */
    public synchronized void mask(String secret) {
        if (secrets.add(secret)) {
            for (Keeper.Address keeper : living()) {
                try {
                    keeper.send(maskOrders(secret));
                } catch (IOException e) {
                    LOG.debug("keeper {}: {}", keeper.pid(), e.toString()); // it has just ended
                }
            }
        }
    }

    private static String maskOrders(String secret) {
        var orders = new StringBuilder();
        for (Charset encoding :
                Stream.of(StandardCharsets.UTF_8, NATIVE).distinct().toList()) {
            byte[] bytes = secret.getBytes(encoding);
            for (int end = bytes.length; end > 0; end -= SECRET_BYTES / 2) { // they overlap, so none is short
                int from = Math.max(0, end - SECRET_BYTES);
                orders.append(Keeper.order("secret", Arrays.copyOfRange(bytes, from, end)));
                if (from == 0) {
                    break;
                }
            }
        }
        return orders.toString();
    }

    Children.Launcher launcher(Role role) {
        return (program, marks, output) -> start(role, program, marks, output);
    }

    private synchronized Process start(Role role, ProcessBuilder program, List<ProcessMarker> marks, Output output)
            throws IOException {
        String copies = order("out", output.out()) + order("err", output.err()) + order("awaited", "");
        String orders = programOrders(program, marks)
                + switch (role) {
                    case SPAWNED -> order("out", "");
                    case SPAWNED_WITH_LOG -> "";
                    case ACTION -> copies;
                    case HELPER -> copies + order("answers", "");
                    case CONVERSATION -> order("err", output.err()) + order("awaited", "");
                };
        Keeper keeper = Keeper.start(program.redirectInput(), program.redirectOutput());
        boolean isAwaited = false;
        try {
            Keeper.Address address = instruct(keeper, orders);
            Keeper.Program started = keeper.awaitProgram();
            address.send(order("go", ""));
            if (role != Role.SPAWNED && role != Role.SPAWNED_WITH_LOG) {
                started.watch();
                isAwaited = true;
            }
            return started;
        } finally {
            if (!isAwaited) {
                keeper.detach();
            }
        }
    }

    private static String programOrders(ProcessBuilder program, List<ProcessMarker> marks) throws IOException {
        File working = Objects.requireNonNull(program.directory());
        if (!working.isDirectory()) {
            throw new IOException("there is no directory " + working);
        } else if (program.command().stream().anyMatch(argument -> argument.indexOf(0) >= 0)) {
            throw new IOException("invalid null character in command");
        }
        var orders = new StringBuilder(order("directory", working.getAbsolutePath()));
        Account.addOwnLoginVariables(program.environment());
        program.environment().forEach((name, value) -> orders.append(order("variable", name + "=" + value)));
        Processes.CURRENT
                .leaderCommand(program.command(), marks)
                .forEach(argument -> orders.append(order("argument", argument)));
        return orders.toString();
    }

    private Keeper.Address instruct(Keeper keeper, String orders) throws IOException {
        Keeper.Address address = keeper.awaitAddress();
        Files.write(PrivateDirectory.make(directory).resolve(address.text()), new byte[0]);
        var all = new StringBuilder(orders)
                .append(order("output", files.directory()))
                .append(order("file-bytes", files.fileBytes()))
                .append(order("files", OutputFiles.FILES))
                .append(order("ends", endsFile()));
        secrets.forEach(secret -> all.append(maskOrders(secret)));
        address.send(all.append(order("start", "")));
        return address;
    }

    private static String order(String kind, Object value) {
        return Keeper.order(kind, value.toString().getBytes(NATIVE));
    }

    /** A file to which the processes that a kit starts itself can send their output, until {@link #closeInlet}. */
    synchronized Path inlet() throws IOException {
        Path inlet = directory.resolve("inlet");
        if (listener == null) {
            Keeper keeper = Keeper.start(Redirect.from(FileAccess.CURRENT.nullDevice()), Redirect.DISCARD);
            listener = keeper;
            Keeper.Address address = instruct(keeper, order("inlet", ""));
            Files.deleteIfExists(inlet);
            Files.createSymbolicLink(inlet, keeper.awaitInlet());
            address.send(order("go", ""));
        }
        return inlet;
    }

    /** The processes that have opened the inlet go on writing to it. Repeatable. */
    public synchronized void closeInlet() {
        Keeper keeper = listener;
        listener = null;
        if (keeper != null) {
            var _ = directory.resolve("inlet").toFile().delete();
            try {
                keeper.detach();
            } catch (IOException e) {
                LOG.warn("cannot close the pipe of a keeper: {}", e.toString());
            }
        }
    }

    private List<Keeper.Address> living() {
        var living = new ArrayList<Keeper.Address>();
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            Keeper.Address.parse(file.getName()).ifPresent(address -> {
                var _ = address.isAlive() ? living.add(address) : file.delete();
            });
        }
        return living;
    }

    /** Call it when no process of the daemon is left. Returns when all that they have printed is in the files. */
    public void awaitAll() {
        await(() -> living().isEmpty());
    }

    /** Call it when this process has exited. Returns when its end and its last lines are in the files. */
    public void awaitEndOf(long pid) {
        await(() -> ProcessHandle.of(pid).isEmpty());
    }

    private static void await(BooleanSupplier isDone) {
        long deadline = Boottime.nanos() + PATIENCE.toNanos();
        try {
            while (!isDone.getAsBoolean() && Boottime.nanos() < deadline) {
                Thread.sleep(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Path endsFile() {
        return directory.resolve("ends");
    }

    private Path startFile() {
        return directory.resolve("start");
    }

    /** Forgets the {@link #ends}, and notes where the output of a new start begins. A full disk must not prevent that start. */
    public void beforeStart() {
        try {
            Files.deleteIfExists(endsFile());
            PrivateDirectory.make(directory);
            Files.writeString(startFile(), Long.toString(files.end()));
        } catch (IOException e) {
            LOG.warn("cannot note the start of {}: {}", files.tag(), e.toString());
        }
    }

    /** The number after which the lines of the last start follow; 0 if that is not known. */
    public long startOfOutput() {
        return lines(startFile()).stream()
                .filter(line -> line.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }

    /** How the processes without a parent in the daemon have ended since its start, the earliest first. */
    public List<ProcessEnd> ends() {
        return lines(endsFile()).stream()
                .flatMap(line -> ProcessEnd.parse(line).stream())
                .toList();
    }

    private static List<String> lines(Path file) {
        return Output.tail(file, List.of()).lines().toList();
    }
}
