package io.genericark.shell.interactive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.terminal.impl.ExternalTerminal;

/** A shell on a terminal without a pty: keys arrive through a pipe, and the output is recorded. */
final class Keyboard implements AutoCloseable {
    static final String TAB = "\t";
    static final String ENTER = "\r";
    static final String UP = "\u001bOA";
    static final String CTRL_D = "\u0004";

    private static final Duration LONG = Duration.ofSeconds(90);
    private static final String CTRL_C = "\u0003";

    /** What the terminal can do. */
    enum Kind {
        /** A terminal that edits lines, and shows colour. */
        FULL,
        /** A terminal that only prints characters. */
        DUMB
    }

    private final Kind kind;
    private final PipedOutputStream keys = new PipedOutputStream();
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final CompletableFuture<Integer> end;
    private int seen;

    Keyboard(Kind kind, Path socket, CommandHistory history) throws IOException {
        this(kind, socket, history, _ -> {});
    }

    /**
     * Tab waits as long as the test does: on a busy machine, a lookup can take longer than the shell would wait.
     *
     * @param setUp changes the terminal before the shell starts
     */
    Keyboard(Kind kind, Path socket, CommandHistory history, Consumer<Terminal> setUp) throws IOException {
        this(kind, socket, history, setUp, LONG);
    }

    Keyboard(Kind kind, Path socket, CommandHistory history, Consumer<Terminal> setUp, Duration tabPatience)
            throws IOException {
        this.kind = kind;
        var _ = new NodeAccess(socket, Time.SYSTEM)
                .bareSnapshot(); // loads classes, which the prompt would not wait for
        var terminal = terminal(new PipedInputStream(keys, 1 << 16));
        setUp.accept(terminal);
        end = CompletableFuture.supplyAsync(
                () -> Shell.on(terminal, Map.of("ARK_SOCKET", socket.toString()), history, tabPatience),
                Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().name("shell").daemon().factory()));
        sees("demo@node-b)> ");
    }

    private Terminal terminal(PipedInputStream in) throws IOException {
        return switch (kind) {
            case FULL -> new ExternalTerminal("test", "xterm", in, screen, StandardCharsets.UTF_8);
            case DUMB -> new DumbTerminal("test", Terminal.TYPE_DUMB, in, screen, StandardCharsets.UTF_8);
        };
    }

    Keyboard types(String... some) throws IOException {
        for (var part : some) {
            keys.write(part.getBytes(StandardCharsets.UTF_8));
        }
        keys.flush();
        return this;
    }

    /** Pastes as a terminal with bracketed paste does, which sends each LF as CR, and presses Enter. */
    Keyboard pastes(String text) throws IOException {
        return types("\u001b[200~", text.replace('\n', '\r'), "\u001b[201~", ENTER);
    }

    /** Begins a line that Ctrl-C will drop. On a dumb terminal the system holds the line until Enter, so the shell never gets it. */
    Keyboard typesIntoLine(String text) throws IOException {
        return kind == Kind.FULL ? types(text).sees(text) : this;
    }

    /** Types Ctrl-C. On a terminal that does not edit lines, the system turns that into a signal. */
    Keyboard typesCtrlC() throws IOException {
        switch (kind) {
            case FULL -> types(CTRL_C);
            case DUMB -> {
                var me = Long.toString(ProcessHandle.current().pid());
                var _ = new ProcessBuilder("kill", "-INT", me).start();
            }
        }
        return this;
    }

    /** Skips the test where that signal never arrives. Called before the shell starts, which could not be interrupted either. */
    static void assumeCtrlC(Kind kind) throws IOException {
        assumeFalse(
                kind == Kind.DUMB && ignoresInterrupts(),
                "this JVM was started with SIGINT ignored, as nohup and '&' in a script do");
    }

    /** Whether this process ignores SIGINT, so that no program can handle Ctrl-C. It is signal 2: bit 1 of proc(5)'s SigIgn. */
    private static boolean ignoresInterrupts() throws IOException {
        try (var lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith("SigIgn:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 0b10) != 0);
        }
    }

    /** Waits until the text appears after the last text seen. */
    Keyboard sees(String text) {
        await().atMost(LONG)
                .failFast("the shell ended", () -> end.isDone() && shown().indexOf(text, seen) < 0)
                .untilAsserted(() -> assertThat(shown().substring(seen)).contains(text));
        seen = shown().indexOf(text, seen) + text.length();
        return this;
    }

    String raw() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    /** The output, without colours and cursor movements. */
    private String shown() {
        return raw().replaceAll("\u001b(\\[[0-9;?]*[A-Za-z]|[=>])", "");
    }

    /** Waits until the shell ends, and returns its exit code. */
    int ended() {
        return end.orTimeout(LONG.toSeconds(), TimeUnit.SECONDS).join();
    }

    @Override
    public void close() throws IOException {
        keys.close();
        ended();
    }
}
