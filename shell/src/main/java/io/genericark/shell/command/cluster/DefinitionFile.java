package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.shell.backup.BackupText;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.line.ScriptLines;
import io.genericark.shell.line.TypingSlips;
import io.genericark.shell.line.Words;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.text.UnknownEncodingException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Reads a file of commands as a definition: what an empty cluster would be after them. Changes nothing. */
public final class DefinitionFile {
    private static final String ANYWAY = "|| true";
    private static final String NO_WAIT = "--no-wait";

    /** How many characters of an unreadable line are searched for the resource that it is about. */
    private static final int ROUGHLY_READ = 2_000;

    /** The commands that define something, by the command that they belong to. */
    private static final Map<String, Set<String>> DEFINING = Map.of(
            "resource",
            Set.of(
                    "create",
                    "set",
                    "unset",
                    "depend",
                    "undepend",
                    "extend",
                    "unextend",
                    "prefer",
                    "delete",
                    "maintenance",
                    "start",
                    "stop"),
            "node",
            Set.of("drain", "resume", "maintenance", "set"),
            "service",
            Set.of("rename"),
            "kit",
            Set.of("push", "unpush"),
            "cluster",
            Set.of("set"));

    /** The commands that normally wait for their result. */
    private static final Set<String> WAITING =
            Set.of("resource start", "resource stop", "kit push", "node drain", "resource set", "cluster set");

    /**
     * The commands that a definition takes without their usual checks: it says only that a node is drained or a resource
     * runs, and the plan warns of what that does.
     */
    private static final Set<String> UNCONDITIONAL = Set.of("node drain", "resource start");

    private final InMemoryCluster cluster;
    private final InMemoryKits kits;
    private final String name;
    private final StringWriter err = new StringWriter();

    /** The parser that all lines share, because building it takes longer than running a command. */
    private final CommandLine commands;

    /** Builds the command line of all commands, for commands that ask this node whatever their options say. */
    public interface Grammar {
        CommandLine on(NodeAccess node, Console console);
    }

    private DefinitionFile(InMemoryCluster cluster, InMemoryKits kits, String name, Grammar grammar) {
        this.cluster = cluster;
        this.kits = kits;
        this.name = name;
        var console = Console.plain(new PrintWriter(Writer.nullWriter()), new PrintWriter(err, true), Time.SYSTEM);
        commands = grammar.on(new NodeAccess(cluster, Time.SYSTEM), console);
    }

    /**
     * Reads a file; its problems are one {@link CommandFailure}, which names all wrong lines. An export is read like a backup, because it
     * may have the same colocations.
     */
    static Definition read(
            Path file,
            ClusterSnapshot snapshot,
            InMemoryKits kits,
            Grammar grammar,
            Consumer<Message> warn,
            Consumer<Message> progress) {
        var text = text(file);
        var lines = ScriptLines.of(text);
        for (var line : lines) {
            TypingSlips.of(roughWords(line))
                    .forEach(slip ->
                            warn.accept(Message.of("warning: {}", Message.of("{}:{}: {}", file, line.number(), slip))));
        }
        if (!text.startsWith(ClusterExportCommand.HEADING.strip())) {
            return of(lines, file.toString(), new InMemoryCluster(snapshot, kits), kits, grammar, progress);
        }
        var cluster = new InMemoryCluster(snapshot, kits);
        var definition = ofBackup(text, file.toString(), cluster, kits, grammar, progress);
        cluster.colocations().forEach((tag, written) -> {
            if (!written.equals(definition.rules().colocationOf(tag))) {
                warn.accept(Message.of(
                        "warning: the colocation policy of {} names a resource of its own service; that part has no effect, and is ignored",
                        tag));
            }
        });
        return definition;
    }

    static String text(Path file) {
        try {
            var text = UserFile.read(file);
            if (BackupText.isBackup(text)) {
                throw Exit.USAGE.failure(
                        "{} is a backup, not a file of commands. Nothing was done. Next: ark cluster restore {}",
                        file,
                        file);
            }
            if (ScriptLines.of(text).isEmpty() && !text.startsWith(ClusterExportCommand.HEADING.strip())) {
                throw Exit.USAGE.failure(
                        "{} has no commands, as after an export that failed. Nothing was done. Next: ark cluster export > {}",
                        file,
                        file);
            }
            return text;
        } catch (UnknownEncodingException e) {
            throw Exit.USAGE.failure(String.valueOf(e.getMessage()));
        }
    }

    /** The definition in a text, which messages call {@code name}. */
    static Definition of(String text, String name, ClusterSnapshot snapshot, InMemoryKits kits, Grammar grammar) {
        return of(ScriptLines.of(text), name, new InMemoryCluster(snapshot, kits), kits, grammar, _ -> {});
    }

    /**
     * The definition in a backup, run on this cluster. Dependencies wait for the policies that follow them: an old backup may
     * have a colocation between resources of one service, which can be set only before they are joined.
     */
    static Definition ofBackup(
            String text,
            String name,
            InMemoryCluster cluster,
            InMemoryKits kits,
            Grammar grammar,
            Consumer<Message> progress) {
        var lines = new ArrayList<ScriptLines.ScriptLine>();
        var dependencies = new ArrayList<ScriptLines.ScriptLine>();
        for (var line : ScriptLines.of(text)) {
            switch (name(roughWords(line))) {
                case "resource depend" -> dependencies.add(line);
                case "resource set" -> lines.add(line);
                default -> {
                    lines.addAll(dependencies);
                    dependencies.clear();
                    lines.add(line);
                }
            }
        }
        lines.addAll(dependencies);
        return of(lines, name, cluster, kits, grammar, progress);
    }

    private static Definition of(
            List<ScriptLines.ScriptLine> lines,
            String name,
            InMemoryCluster cluster,
            InMemoryKits kits,
            Grammar grammar,
            Consumer<Message> progress) {
        var file = new DefinitionFile(cluster, kits, name, grammar);
        var wrong = new WrongLines(cluster, kits);
        var read = 0;
        for (var line : lines) {
            progress.accept(Message.of("reading {}: {} of {} commands", name, read++, lines.size()));
            try {
                file.run(line);
            } catch (CommandFailure e) {
                wrong.add(roughWords(line), e);
            }
        }
        wrong.requireNone();
        return cluster.definition();
    }

    /** The words of a line that may have a syntax error. */
    private static List<String> roughWords(ScriptLines.ScriptLine line) {
        try {
            return words(line.text());
        } catch (IllegalArgumentException e) {
            var beginning = line.text().substring(0, Math.min(line.text().length(), ROUGHLY_READ));
            return List.of(beginning.strip().split("\\s+", -1));
        }
    }

    private void run(ScriptLines.ScriptLine line) {
        var text = line.text().strip();
        var anyway = text.endsWith(ANYWAY);
        var words = words(name, line, anyway ? text.substring(0, text.length() - ANYWAY.length()) : line.text());
        requireDefining(line, words);
        kits.expect(words);
        cluster.expect(words);
        err.getBuffer().setLength(0);
        var code = commands.execute(words.toArray(String[]::new));
        if (code != Exit.OK.code() && !anyway) {
            throw failure(name, line, exit(code), err.toString().strip().replaceFirst("(?m)^ark: ", ""));
        }
    }

    /** The words of each line, as far as they can be told. Syntax errors are reported when the file is read. */
    static List<List<String>> roughLines(String text) {
        return ScriptLines.of(text).stream().map(DefinitionFile::roughWords).toList();
    }

    private static List<String> words(String name, ScriptLines.ScriptLine line, String text) {
        try {
            return words(text);
        } catch (IllegalArgumentException e) {
            throw failure(name, line, Exit.USAGE, String.valueOf(e.getMessage()));
        }
    }

    private static List<String> words(String text) {
        var words = respelled(Words.of(text));
        if (UNCONDITIONAL.contains(name(words))) {
            // the name of the node or resource stays the third word
            words.remove("--force");
            words.add("--force");
        }
        if (WAITING.contains(name(words)) && !words.contains(NO_WAIT)) {
            words.add(NO_WAIT);
        }
        return words;
    }

    /** The words in today's spelling. Stored exports and backups have {@code restore}, {@code remove} and {@code node standby}. */
    private static List<String> respelled(List<String> stored) {
        var words = new ArrayList<>(stored);
        if (words.indexOf("restore") == 0 || words.indexOf("remove") == 0) {
            words.set(0, words.getFirst().equals("restore") ? "start" : "stop");
            words.addFirst("resource");
        } else if (name(words).equals("node standby")) {
            words.set(1, "drain");
        }
        return words;
    }

    private static String name(List<String> words) {
        return words.stream().limit(2).collect(Collectors.joining(" "));
    }

    private void requireDefining(ScriptLines.ScriptLine line, List<String> words) {
        var isPlan = words.contains("--plan");
        if (isPlan
                || words.size() < 2
                || !DEFINING.getOrDefault(words.getFirst(), Set.of()).contains(words.get(1))) {
            throw failure(
                    name,
                    line,
                    Exit.USAGE,
                    "'"
                            + name(words).replaceAll("\\p{Cntrl}", " ") + (isPlan ? " --plan" : "")
                            + "' defines nothing of a cluster. Such a file has commands as ark cluster export prints"
                            + " them. Next: correct or remove the line");
        }
    }

    private static CommandFailure failure(String name, ScriptLines.ScriptLine line, Exit exit, String text) {
        return new CommandFailure(exit, Message.of("{}:{}: {}", name, line.number(), Message.unstructured(text)));
    }

    private static Exit exit(int code) {
        for (var exit : Exit.values()) {
            if (exit.code() == code) {
                return exit;
            }
        }
        return Exit.FAILED;
    }
}
