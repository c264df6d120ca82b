package io.genericark.demo.prompt;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.Installation;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Timeline;
import io.genericark.process.ClassArchives;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The interactive demo on the terminal, or on a pipe of commands. Blocks until {@code exit} or Ctrl-D; for one thread. */
public final class DemoPrompt {
    private static final String SHELL = "io.genericark.shell.ArkMain";

    private final Terminal terminal;
    private final LineReader reader;
    private final LiveLine live;
    private final Installation installation;
    private final DemoCluster cluster;
    private final FaultCommands faults;

    private DemoPrompt(
            Terminal terminal, LineReader reader, LiveLine live, Installation installation, DemoCluster cluster) {
        this.terminal = terminal;
        this.reader = reader;
        this.live = live;
        this.installation = installation;
        this.cluster = cluster;
        this.faults = new FaultCommands(cluster);
    }

    /** What there is besides the prompt. */
    public enum Extra {
        NOTHING,
        /** The page in the browser, and three regions to show on it. */
        PAGE
    }

    /** Starts a cluster and hands it to whoever sits at the terminal. */
    public static void run(List<NodeId> nodes, Installation installation, Extra extra)
            throws IOException, InterruptedException {
        var clientPath = extra == Extra.PAGE ? ClientPath.CROSS_REGION : ClientPath.ROUTE_TABLE;
        try (var terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            var reader = LineReaderBuilder.builder()
                    .appName("ark-demo")
                    .terminal(terminal)
                    .completer(new DemoCompleter(nodes))
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build();
            try (var cluster = DemoCluster.startWithAllKits(
                            nodes, clientPath, installation, new Timeline(reader::printAbove));
                    var live = new LiveLine(cluster, terminal)) {
                live.start();
                new DemoPrompt(terminal, reader, live, installation, cluster).serve(extra);
            }
        }
    }

    private void serve(Extra extra) throws IOException, InterruptedException {
        reader.printAbove(FaultCommands.HELP);
        if (extra == Extra.NOTHING) {
            loop();
            return;
        }
        try (var _ = DemoPage.serve(
                cluster, link -> reader.printAbove("Open this link in a browser; it works once: " + link))) {
            if (loop() == End.OF_INPUT && terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
                new CountDownLatch(1).await(); // started without a terminal: the page is all there is, until a signal
            }
        }
    }

    private enum End {
        ASKED_FOR,
        OF_INPUT
    }

    private End loop() {
        while (true) {
            try {
                var line = reader.readLine("ark demo> ").strip();
                if (line.equals("exit") || line.equals("quit")) {
                    return End.ASKED_FOR;
                }
                obey(line);
            } catch (UserInterruptException ctrlC) {
                reader.printAbove("to end the demo: exit");
            } catch (EndOfFileException ctrlD) {
                return End.OF_INPUT;
            }
        }
    }

    private void obey(String line) {
        if (line.isEmpty()) {
            return;
        }
        try {
            var words = List.of(line.split("\\s+"));
            var told = faults.run(words);
            if (told.isEmpty()) {
                ark(words);
            } else if (!told.get().isEmpty()) {
                reader.printAbove(told.get());
            }
        } catch (IOException | IllegalStateException | IllegalArgumentException | ScenarioFailed e) {
            reader.printAbove("demo: " + e.getMessage());
        }
        if (line.equals("help")) {
            reader.printAbove(FaultCommands.HELP);
        }
    }

    /** A command of the shell, in a process of its own, asked of the first node that answers. */
    private void ark(List<String> words) throws IOException {
        var socket = cluster.nodes().stream()
                .filter(node -> cluster.admin().snapshot(node).isPresent())
                .findFirst()
                .map(cluster::adminSocket);
        if (socket.isEmpty()) {
            reader.printAbove("no node answers. Next: start NODE, or thaw");
            return;
        }
        var builder = new ProcessBuilder(
                        installation.command(ClassArchives.options(ClassArchives.Role.SHELL), SHELL, words))
                .inheritIO();
        builder.environment().put("ARK_SOCKET", socket.get().toString());
        live.pause();
        // Ctrl-C is for that process
        var before = terminal.handle(Terminal.Signal.INT, signal -> {});
        try {
            builder.start().waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
            live.resume();
        }
    }
}
