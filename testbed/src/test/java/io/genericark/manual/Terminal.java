package io.genericark.manual;

import io.genericark.build.Version;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.messages.Language;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.interactive.LineRunner;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.setup.MachineCheck;
import io.genericark.shell.view.ProblemRow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A terminal without colours, on which the real shell runs command lines. */
final class Terminal {
    /** The commands that need nothing but the node. Any other one would read this machine, or start a process. */
    private static final Pattern SUPPORTED = Pattern.compile("(?!.* (-f|--follow|--watch|--aws)\\b)(?!cluster key)"
            + "((status|diff|doctor|why|service|switchover|failover|resource|node|data|simulate|drill|history|cluster|help|kit (list|show|push))\\b.*"
            + "|vip .*--from-snapshot .*|import .*\\.(xml|txt)\\b.*)");

    /** A word that names a file, and is no value of a parameter. */
    private static final Pattern FILE = Pattern.compile("(?<= )[\\w./-]+\\.(ark|backup|csv|json|txt|xml|yaml)(?= |$)");

    final Deque<String> answers = new ArrayDeque<>();
    int width = 100;

    private final Map<String, String> environment;
    private final Path files;
    private final Map<String, String> typedNames = new TreeMap<>(Comparator.reverseOrder());
    private final StringWriter screen = new StringWriter();

    /** @param files stands for the reader's disk; a relative path of a fixed length, because it affects where lines wrap */
    Terminal(Map<String, String> environment, Path files) {
        this.environment = environment;
        this.files = files;
    }

    /** What a command has printed, with its questions and their answers. */
    record Ran(int exitCode, String screen) {}

    Ran run(SimulatedCluster cluster, SimulatedNode node, String line) {
        var page = new Page(width, Paint.NONE, Branches.LINES);
        var out = new PrintWriter(screen);
        var console = new Console(
                out, out, () -> page, Console.Person.answering(this::answer), cluster, Language.of(environment));
        var local = FILE.matcher(line)
                .replaceAll(name -> Matcher.quoteReplacement(file(name.group()).toString()));
        var exitCode =
                new LineRunner(console, environment, (to, words) -> execute(cluster, node, to, words)).run(local);
        if (!answers.isEmpty()) {
            throw new IllegalArgumentException(
                    "the command did not ask for the answers " + answers + ", and printed: " + screen);
        }
        // a backup has the version of the running classes, which depends on the build
        var text = screen.toString().replace("by ark " + Version.TEXT, "by ark " + Pages.VERSION);
        screen.getBuffer().setLength(0);
        for (var name : typedNames.entrySet()) {
            text = text.replace(name.getKey(), name.getValue());
        }
        return new Ran(exitCode, text.replaceAll("(?m) +$", ""));
    }

    private int execute(SimulatedCluster cluster, SimulatedNode node, Console console, List<String> words) {
        if (!SUPPORTED.matcher(String.join(" ", words)).matches()) {
            throw new UnsupportedOperationException("this command needs a real machine, or never ends");
        }
        var admin = new SimulatedAdmin(cluster, node, words);
        var printed = new StringWriter();
        var isDoctor = words.getFirst().equals("doctor");
        var to = isDoctor
                ? new Console(
                        new PrintWriter(printed),
                        console.err(),
                        console.pages(),
                        console.person(),
                        cluster,
                        console.language())
                : console;
        var exitCode = ArkCommandLine.execute(new NodeAccess(admin, cluster), to, words);
        admin.requireAllAnswered();
        if (screen.toString().contains("failed unexpectedly")) {
            throw new IllegalStateException(screen.toString());
        }
        if (isDoctor) {
            console.out().print(withoutThisMachine(printed.toString(), node.id, console.page()));
        }
        return exitCode;
    }

    /** {@code ark doctor} also looks at the clock and the firewall of the machine that runs the test. */
    private static String withoutThisMachine(String printed, NodeId node, Page page) {
        var found = new ArrayList<Diagnostic>();
        MachineCheck.clock().or(MachineCheck::clockAtBoot).ifPresent(found::add);
        try {
            found.addAll(MachineCheck.restrictions(node));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return found.stream()
                .map(each -> StatusText.note(ProblemRow.of(node.value(), each.on(node)), page))
                .reduce(printed, (text, note) -> text.replace(note, ""));
    }

    /** The reader confirms everything, unless the situation has other answers. */
    private String answer(String question) {
        if (answers.isEmpty() && !question.endsWith("[y/N] ")) {
            throw new IllegalArgumentException("no step 'answer' for the question: " + question);
        }
        var answer = answers.isEmpty() ? "y" : answers.remove();
        screen.append(question).append(answer).append('\n');
        return answer;
    }

    /** Where a file of the reader is. One of the manual's own, such as a sample, is copied there. */
    Path file(String typed) {
        var file = files.resolve(typed.replace('/', '_'));
        typedNames.put(file.toString(), typed);
        var shipped = Pages.ROOT.resolve(typed.replaceFirst("^/opt/ark/", ""));
        try {
            if (shipped.startsWith(Pages.ROOT.resolve("docs")) && Files.exists(shipped) && Files.notExists(file)) {
                Files.copy(shipped, file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }
}
