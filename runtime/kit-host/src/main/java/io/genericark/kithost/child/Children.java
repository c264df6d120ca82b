package io.genericark.kithost.child;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import io.genericark.process.Signals;
import io.genericark.process.Uninterruptibly;
import io.genericark.process.linux.ControlGroups;
import io.genericark.process.linux.LoginScopes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running child processes. Each leads its own session and process group (setsid), runs in the control group of its action,
 * reads from /dev/null or a given input, and writes to {@link Output} files. A child in a conversation has pipes instead.
 *
 * <p>Thread-safe. {@link #run} blocks until the child ends, times out or the calling thread is interrupted; in the latter cases
 * the group gets SIGTERM and soon SIGKILL.
 */
public final class Children {

    private static final Logger LOG = LoggerFactory.getLogger(Children.class);
    private static final Termination TERMINATION = new Termination(Duration.ofMillis(500), Duration.ofSeconds(1));
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);
    private static final long SLICE_NANOS = 200_000_000;
    private static final File NULL = FileAccess.CURRENT.nullDevice();

    private final Path outputDirectory;
    private final ProcessMarker ownMark;
    private final Optional<LoginWatch> logins =
            MarkedContext.nodeMark().map(LoginScopes::new).map(LoginWatch::new);
    private final PrintedLines printed = new PrintedLines();
    private final EscapedProcesses escaped = new EscapedProcesses();
    private final Set<Long> groups = ConcurrentHashMap.newKeySet();

    /**
     * Starts no child yet.
     *
     * @param outputDirectory directory for their output; created when missing
     * @param ownMark identifies children that belong to no action after this process has died
     */
    public Children(Path outputDirectory, ProcessMarker ownMark) {
        this.outputDirectory = outputDirectory.toAbsolutePath();
        this.ownMark = ownMark;
    }

    /** Starts to limit the size of the output files of services. */
    public void limitOutput(ProcessMarker node) throws IOException {
        OutputLimit.of(outputDirectory, node).watch();
    }

    /** Starts to kill the processes that ended actions have left outside of their control groups. */
    public void watchEscaped() {
        escaped.watch();
    }

    /** The mark for a child that belongs to no action. */
    public ProcessMarker ownMark() {
        return ownMark;
    }

    /**
     * A program to run.
     *
     * @param argv program and arguments
     * @param directory the working directory
     * @param environment added to the environment of this process
     * @param secretEnvironment also added; the values are secret, so output files are deleted and cut output never begins
     *     inside of a value
     * @param input its standard input
     * @param outputName names its output files; children that run at the same time need different names
     * @param timeout when to kill it; at least a few milliseconds
     */
    public record Command(
            List<String> argv,
            Path directory,
            Map<String, String> environment,
            Map<String, String> secretEnvironment,
            String input,
            String outputName,
            Duration timeout) {
        /** Copies. */
        public Command {
            argv = List.copyOf(argv);
            environment = Map.copyOf(environment);
            secretEnvironment = Map.copyOf(secretEnvironment);
        }

        /** A command without secrets and input. */
        public Command(
                List<String> argv,
                Path directory,
                Map<String, String> environment,
                String outputName,
                Duration timeout) {
            this(argv, directory, environment, Map.of(), "", outputName, timeout);
        }

        /** Contains no values, which may be secret. */
        @Override
        public String toString() {
            return "exec of " + argv.getFirst();
        }
    }

    /** Starts a program as the leader of a group, in the groups of these marks. */
    interface Launcher {
        Launcher DIRECT = (program, marks, _) -> Processes.CURRENT.startLeader(program, marks);

        /** @param output the files to which the program is redirected */
        Process start(ProcessBuilder program, List<ProcessMarker> marks, Output output) throws IOException;
    }

    /**
     * Runs a child to its end.
     *
     * @return how it ended
     * @throws InterruptedException when the calling thread was interrupted; the child's group has ended by then
     * @throws UncheckedIOException when it could not be started
     */
    public ChildResult run(Command command) throws InterruptedException {
        return run(command, Launcher.DIRECT, _ -> {});
    }

    /** Runs a command to its end. {@code ended} gets the result, also when the calling thread was interrupted. */
    ChildResult run(Command command, Launcher launcher, Consumer<ChildResult> ended) throws InterruptedException {
        Output output = fresh(command);
        return awaitEnd(start(command, launcher, output), command, output, ended);
    }

    /**
     * Starts a child that keeps running, and returns when it is in its control group and session, or has ended.
     *
     * @param logFile gets its output, instead of the usual files
     * @throws UncheckedIOException when it could not be started
     */
    Daemon spawn(Command command, Launcher launcher, Optional<Path> logFile) throws InterruptedException {
        Output own = fresh(command);
        Daemon daemon = new Daemon(
                start(
                        command,
                        launcher,
                        logFile.map(file -> new Output(file, file)).orElse(own)),
                command,
                own);
        logins.ifPresent(LoginWatch::begin);
        try {
            daemon.awaitSession();
            return daemon;
        } finally {
            logins.ifPresent(watch -> watch.end(false));
        }
    }

    /** Removes the control group of these marks, and returns true, if that shows that nothing is left of the children which ran in it. */
    boolean removeGroupIfEmpty(List<ProcessMarker> marks) {
        return logins.filter(LoginWatch::hasWaitingLogin).isEmpty() && ControlGroups.removeIfEmpty(marks);
    }

    EscapedProcesses escaped() {
        return escaped;
    }

    PrintedLines printed() {
        return printed;
    }

    /** Exchanges messages with a child over its standard input and output, on a separate thread that is interrupted at the end. */
    public interface Conversation {
        /** Blocks until the conversation is over. */
        void talk(InputStream fromChild, OutputStream toChild) throws IOException;
    }

    /**
     * Like {@link #run}, with pipes for standard input and output, which the conversation uses. The child ends by itself after
     * the conversation. A pipe that its own children keep open causes no delay.
     */
    public ChildResult converse(Command command, Conversation conversation) throws InterruptedException {
        return converse(command, Launcher.DIRECT, conversation, _ -> {});
    }

    ChildResult converse(Command command, Launcher launcher, Conversation conversation, Consumer<ChildResult> ended)
            throws InterruptedException {
        Output output = fresh(command);
        Process process = start(command, launcher, builder(command, output), output);
        Thread talker = Thread.ofPlatform()
                .name(Thread.currentThread().getName() + ".talk")
                .daemon()
                .start(() -> talk(process, conversation));
        try {
            ChildResult result = awaitEnd(process, command, output, ended);
            if (result.ending() == ChildResult.Ending.EXITED) {
                talker.join(LAST_WORDS); // its last messages may still be in the pipe
            }
            return result;
        } finally {
            talker.interrupt(); // stops its current work for the child
            Uninterruptibly.await(talker::join, LAST_WORDS);
        }
    }

    private static void talk(Process process, Conversation conversation) {
        try (InputStream fromChild = process.getInputStream();
                OutputStream toChild = process.getOutputStream()) {
            conversation.talk(fromChild, toChild);
        } catch (IOException e) {
            LOG.debug("conversation with a child: {}", e.toString()); // it has ended
        }
    }

    private Output fresh(Command command) {
        return fresh(command.outputName());
    }

    Output fresh(String name) {
        return Output.fresh(outputDirectory, FileAccess.CURRENT.nameFor(name));
    }

    Output outputOf(Command command) {
        return Output.named(outputDirectory, FileAccess.CURRENT.nameFor(command.outputName()));
    }

    private ChildResult awaitEnd(Process process, Command command, Output output, Consumer<ChildResult> ended)
            throws InterruptedException {
        groups.add(process.pid());
        logins.ifPresent(LoginWatch::begin);
        try {
            ChildResult.Ending ending = await(process, output, command.timeout());
            if (ending != ChildResult.Ending.EXITED) {
                TERMINATION.end(process);
            }
            ChildResult result =
                    output.result(ending, process, command.secretEnvironment().values());
            ended.accept(result);
            return result;
        } catch (InterruptedException e) {
            TERMINATION.end(process);
            ended.accept(output.result(
                    ChildResult.Ending.TIMED_OUT,
                    process,
                    command.secretEnvironment().values()));
            throw e;
        } finally {
            logins.ifPresent(watch -> watch.end(Containment.isEmpty(command)));
            groups.remove(process.pid());
            if (!command.secretEnvironment().isEmpty() || output.isTooLong()) {
                output.forget();
            }
        }
    }

    /** Sends SIGKILL to the groups of all children that run now. Does not block. */
    public void killAll() {
        groups.forEach(group -> Signals.group(group, Signals.Signal.KILL));
    }

    /** Passes the input in a file, so that no writer waits; the file is deleted once the child has opened it. */
    private Process start(Command command, Launcher launcher, Output output) {
        if (command.input().isEmpty()) {
            return start(command, launcher, output, NULL);
        }
        Path input = null;
        try {
            input = Files.createTempFile(outputDirectory, "input-", ""); // mode 0600
            Files.writeString(input, command.input());
            return start(command, launcher, output, input.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write the input of " + command.argv().getFirst() + " to " + outputDirectory + ": " + e, e);
        } finally {
            if (input != null) {
                var _ = input.toFile().delete();
            }
        }
    }

    private static Process start(Command command, Launcher launcher, Output output, File input) {
        ProcessBuilder builder = builder(command, output)
                .redirectInput(ProcessBuilder.Redirect.from(input))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.out().toFile()));
        return start(command, launcher, builder, output);
    }

    private static ProcessBuilder builder(Command command, Output output) {
        ProcessBuilder builder = new ProcessBuilder()
                .directory(command.directory().toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(output.err().toFile()));
        builder.environment().putAll(command.secretEnvironment());
        builder.environment().putAll(command.environment());
        return builder.command(command.argv());
    }

    private static Process start(Command command, Launcher launcher, ProcessBuilder builder, Output output) {
        try {
            return launcher.start(builder, Containment.marks(command).orElse(List.of()), output);
        } catch (IOException e) {
            throw new UncheckedIOException(command.argv().getFirst() + " could not be started: " + e.getMessage(), e);
        }
    }

    private static ChildResult.Ending await(Process process, Output output, Duration timeout)
            throws InterruptedException {
        long deadline = Boottime.nanos() + timeout.toNanos();
        while (true) {
            long leftNanos = deadline - Boottime.nanos();
            if (process.waitFor(Math.clamp(leftNanos, 0, SLICE_NANOS), TimeUnit.NANOSECONDS)) {
                return ChildResult.Ending.EXITED;
            }
            if (output.isTooLong()) {
                return ChildResult.Ending.FLOODED;
            }
            if (leftNanos <= 0) {
                return ChildResult.Ending.TIMED_OUT;
            }
        }
    }
}
