package io.genericark.kithost;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostExit;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Wire;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.child.PrivateDirectory;
import io.genericark.kithost.host.Catalogue;
import io.genericark.kithost.host.Host;
import io.genericark.logging.ChildLog;
import io.genericark.logging.OutputFiles;
import io.genericark.process.JavaOptions;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.NativeHeap;
import io.genericark.process.ProcessMarker;
import io.genericark.process.SystemErrors;
import io.genericark.process.Threads;
import io.genericark.process.linux.ControlGroupObstacle;
import io.genericark.release.ReleaseCommand;
import io.genericark.release.ReleaseLock;
import io.genericark.tls.DefaultTls;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The kit-host process. Its standard input and output carry the protocol, its standard error is its log. The end of the input
 * means that the node has died: the kit-host then kills its actions, and does the guard's work if the guard has died, too.
 */
public final class KitHostMain {

    private static final Duration GUARD_ENDS_WITHIN = Duration.ofMillis(200);
    private static final Duration OUTPUT_IS_KEPT = Duration.ofDays(90);

    private KitHostMain() {}

    /**
     * Runs until the node closes the pipe.
     *
     * @param args {@link HostSettings#toArgument}, and an id that is unique among the kit-hosts of this machine
     */
    public static void main(String[] args) throws IOException {
        Pipes pipes = prepareProcess();
        if (args.length != 2) {
            System.err.println("the kit-host is started by a node, not by hand. Next: ark agent");
            halt(HostExit.BAD_ARGUMENTS);
        }
        PrintStream toNode = pipes.out();

        ControlGroupObstacle.ofProcess()
                .ifPresent(obstacle -> System.err.println(
                        ControlGroupObstacle.WHAT + ": " + obstacle.why() + ". Next: " + obstacle.next()));
        HostSettings settings = HostSettings.ofArgument(args[0]);
        PrivateDirectory.makePassable(settings.work());
        PrivateDirectory.make(settings.releaseDir());
        Children children = new Children(settings.work().resolve("output"), MarkedContext.hostMark(args[1]));
        Optional<ProcessMarker> node = MarkedContext.nodeMark();
        if (node.isPresent()) {
            MarkedProcesses.hold(node.get());
            children.limitOutput(node.get());
        }
        Catalogue catalogue = Catalogue.of(settings, children);
        Host host = new Host(settings, args[1], catalogue, message -> send(toNode, message), exit -> {
            children.killAll();
            halt(exit);
        });
        Threads.whenOneDies((thread, error) -> {
            try {
                System.err.println("kit-host exits: its thread " + thread.getName() + " died of " + error);
            } finally {
                halt(HostExit.DEAD_THREAD); // the node kills what the actions have started
            }
        });
        send(toNode, new FromHost.Started());
        host.describe();
        host.watch();
        children.watchEscaped();
        OutputFiles.deleteOlder(settings.output(), Instant.now().minus(OUTPUT_IS_KEPT));
        HostExit end = listen(pipes.in(), host);
        children.killAll();
        if (end == HostExit.PIPE_CLOSED) {
            host.whenOrphaned().ifPresent(command -> releaseWithoutGuard(settings.releaseDir(), command));
        }
        halt(end);
    }

    /** The standard input and output of the process, which only its protocol may use. */
    public record Pipes(BufferedReader in, PrintStream out) {}

    /** Makes this JVM fit to run kits. */
    public static Pipes prepareProcess() {
        JavaOptions.restore();
        SystemErrors.untranslate();
        NativeHeap.mapLargeBlocks();
        DefaultTls.install();
        var pipes = new Pipes(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8));
        System.setOut(System.err); // a kit that prints must not break the protocol
        System.setIn(InputStream.nullInputStream());
        ChildLog.install();
        return pipes;
    }

    /** A living guard holds the lock, and kills this process now. Without one, starts another to do its work. */
    private static void releaseWithoutGuard(Path releaseDirectory, ReleaseCommand command) {
        try (ReleaseLock free =
                ReleaseLock.take(releaseDirectory, GUARD_ENDS_WITHIN).orElse(null)) {
            if (free == null) {
                return;
            }
        } catch (IOException | InterruptedException e) {
            System.err.println("kit-host: cannot tell whether the guard is running: " + e);
        }
        try {
            command.start();
        } catch (IOException e) {
            System.err.println("kit-host: node and guard have died, and their resources cannot be stopped: " + e);
        }
    }

    private static HostExit listen(BufferedReader lines, Host host) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            try {
                host.accept(Wire.toHost(line));
            } catch (IllegalArgumentException e) {
                System.err.println("kit-host exits: " + e.getMessage());
                return HostExit.BAD_MESSAGE;
            }
        }
        return HostExit.PIPE_CLOSED;
    }

    private static void send(PrintStream toNode, FromHost message) {
        String line = Wire.line(message) + "\n";
        synchronized (toNode) {
            toNode.print(line);
            toNode.flush();
        }
    }

    /** Halt instead of exit, so that no shutdown hook of a kit delays it. */
    private static void halt(HostExit exit) {
        Runtime.getRuntime().halt(exit.code());
    }
}
