package io.genericark.shell.interactive;

import io.genericark.shell.command.EverydayCommands;
import io.genericark.shell.command.completion.KitNames;
import io.genericark.shell.line.Words;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jline.reader.Candidate;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Answers the scripts of {@code ark completion} with the candidates of the interactive shell. */
public final class LoginShellCompleter {
    /** The scripts run {@code ark __complete LINE}, with the line up to the cursor. */
    private static final String COMMAND = "__complete";

    /** What no shell interprets. Login shells insert a candidate as it is, and a kit's name is that of a user's file. */
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_.,:=@/+-]+");

    /** The commands that the launcher starts as programs of their own, with descriptions; the grammar does not have them. */
    private static final List<String> PROGRAMS =
            List.of("agent\tRuns a node.", "demo\tShows a failover on this machine.");

    /** How long Tab waits for names. It is longer than in the interactive shell, because this JVM has yet to load its classes. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private LoginShellCompleter() {}

    /** Whether these are the arguments of such a script. The last one is the line. */
    public static boolean isAskedBy(List<String> words) {
        return words.size() == 2 && words.getFirst().equals(COMMAND);
    }

    /** Whether a node may complete this line, as it runs the {@link EverydayCommands}. The kit commands offer the user's files. */
    public static boolean needsOnlyNode(String line) {
        if (line.length() > EverydayCommands.LONGEST_LINE) {
            return false;
        }
        var parsed = parse(line);
        return !parsed.words().contains("kit") && !KitNames.runsProgram(parsed.word());
    }

    /** A line for each candidate, in the order to show: the word, and after a tab its description, if it has one. None for a file: the login shell completes those. */
    public static List<String> candidates(Console console, Map<String, String> environment, String line) {
        return candidates(new GrammarCompleter(console, environment, PATIENCE), line);
    }

    /** The completions of a line, computed inside a node. */
    public static List<String> candidates(Console console, NodeAccess node, String line) {
        return candidates(new GrammarCompleter(console, _ -> node, PATIENCE), line);
    }

    private static List<String> candidates(GrammarCompleter completer, String line) {
        var parsed = parse(line);
        if (parsed.wordIndex() < 1) {
            return List.of();
        }
        var before = parsed.words().subList(1, parsed.wordIndex());
        var typed = parsed.word();
        if (!before.isEmpty() && PROGRAMS.stream().anyMatch(program -> program.startsWith(before.getFirst() + "\t"))) {
            return List.of();
        }
        var ofGrammar = completer.ofGrammar(before, typed, _ -> List.of()).stream()
                .filter(candidate -> PLAIN.matcher(candidate.value()).matches())
                .sorted()
                .map(LoginShellCompleter::line);
        var programs = PROGRAMS.stream().filter(program -> before.isEmpty() && program.startsWith(typed));
        return Stream.concat(ofGrammar, programs).toList();
    }

    private static ParsedLine parse(String line) {
        return Words.parser().parse(line, line.length(), Parser.ParseContext.COMPLETE);
    }

    private static String line(Candidate candidate) {
        return candidate.descr() == null ? candidate.value() : candidate.value() + "\t" + candidate.descr();
    }
}
