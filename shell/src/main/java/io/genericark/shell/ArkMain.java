package io.genericark.shell;

import io.genericark.core.Message;
import io.genericark.process.ClassArchives;
import io.genericark.process.Platform;
import io.genericark.process.SystemErrors;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.NodeCommandClient;
import io.genericark.shell.interactive.LineRunner;
import io.genericark.shell.interactive.LoginShellCompleter;
import io.genericark.shell.interactive.Shell;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import io.genericark.tls.DefaultTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.jline.utils.Signals;

/** The process behind {@code ark}: one command, a script of commands, or the interactive shell. */
public final class ArkMain {
    /** Set by the launcher if the node has handed this command back to the thin client. */
    private static final String HANDED_BACK = "ark.handed-back";

    private ArkMain() {}

    /** Exits the JVM with the command's exit code. */
    @SuppressWarnings("SystemExitOutsideMain") // the exit code is part of the result
    public static void main(String[] args) throws IOException {
        System.setProperty("logback.configurationFile", "io/genericark/shell/logback.xml");
        nameSelectorProvider();
        if (ClassArchives.isRecording()) {
            var _ = byNode(List.of("status")); // the training runs a script, which never takes this path
        }
        var words = List.of(Platform.CURRENT.arguments(ArkMain.class, args));
        var code = Boolean.getBoolean(HANDED_BACK) ? OptionalInt.empty() : byNode(words);
        if (code.isPresent()) {
            // nothing is left to flush, and System.exit would search the class path for a logger
            Runtime.getRuntime().halt(Machine.exitCode(code.getAsInt()));
        }
        SystemErrors.untranslate();
        DefaultTls.install();
        System.exit(Machine.exitCode(run(words)));
    }

    private static OptionalInt byNode(List<String> words) {
        return NodeCommandClient.run(Machine.console(), System.getenv(), words);
    }

    /** Names Java's default selector provider. Otherwise the first socket would open every jar in search of another one. */
    private static void nameSelectorProvider() {
        if ("Linux".equals(System.getProperty("os.name"))) {
            System.setProperty("java.nio.channels.spi.SelectorProvider", "sun.nio.ch.EPollSelectorProvider");
        }
    }

    private static int run(List<String> args) throws IOException {
        if (args.isEmpty()) {
            return Machine.hasTerminal() ? Shell.onTerminal(System.getenv()) : script(stdin());
        }
        if (args.equals(List.of("-")) || args.equals(List.of("-f", "-"))) {
            return script(stdin());
        }
        if (args.getFirst().equals("-f")) {
            return scriptFile(args);
        }
        if (LoginShellCompleter.isAskedBy(args)) {
            var console = Machine.console();
            LoginShellCompleter.candidates(console, System.getenv(), args.getLast())
                    .forEach(console.out()::println);
            console.out().flush();
            return Exit.OK.code();
        }
        var main = Thread.currentThread();
        Signals.register("INT", main::interrupt);
        return ArkCommandLine.execute(Machine.console(), System.getenv(), args);
    }

    private static int scriptFile(List<String> args) throws IOException {
        if (args.size() != 2) {
            Machine.printErr(Message.of("-f takes one file of commands: ark -f FILE"));
            return Exit.USAGE.code();
        }
        var file = Path.of(args.getLast());
        if (!Files.isReadable(file)) {
            Machine.printErr(Message.of("cannot read {}. Check that it exists and that you may read it", file));
            return Exit.NOT_FOUND.code();
        }
        try {
            return script(new StringReader(
                    TextFile.read(file))); // complete, so that a garbled line further down runs nothing
        } catch (UnknownEncodingException e) {
            Machine.printErr(Message.of(e));
            return Exit.USAGE.code();
        }
    }

    private static Reader stdin() {
        return new InputStreamReader(System.in, StandardCharsets.UTF_8.newDecoder());
    }

    private static int script(Reader commands) throws IOException {
        Signals.register("INT", Thread.currentThread()::interrupt);
        var machine = Machine.console();
        // a script is never prompted: what asks for confirmation needs --yes
        var console = new Console(machine.out(), machine.err(), machine.pages(), Console.Person.NOBODY, machine.time());
        try {
            return new LineRunner(console, System.getenv()).script(new BufferedReader(commands), Machine::exitCode);
        } catch (CharacterCodingException e) {
            Machine.printErr(Message.of(
                    "the rest of standard input is not UTF-8. Next: iconv -f ENCODING -t UTF-8 FILE | ark -"));
            return Exit.USAGE.code();
        }
    }
}
