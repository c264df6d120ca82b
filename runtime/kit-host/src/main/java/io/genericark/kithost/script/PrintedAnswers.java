package io.genericark.kithost.script;

import io.genericark.api.DataCheck;
import io.genericark.api.KitException;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses what the optional executables of a kit print, one entry on each line. Pure. */
final class PrintedAnswers {
    private static final String WHY_AND_NEXT = "(?:: (?<why>.*?))??(?:\\. Next: (?<next>.*))?";
    private static final Pattern FINDING =
            Pattern.compile("(?<severity>ok|unknown|warning|error|held|dependent|absent): (?<what>.+?)" + WHY_AND_NEXT);
    private static final Pattern COPY =
            Pattern.compile("(?<node>\\S+) (?<state>current|outdated|inconsistent|split-brain)" + WHY_AND_NEXT);
    private static final String WARNING = "warning: ";

    private PrintedAnswers() {}

    static Plannable.Plan plan(String out) {
        return new Plannable.Plan(
                lines(out).map(line -> new Plannable.Step(line, "", "")).toList(), List.of());
    }

    /** The findings in a script's output. Other lines are ignored. */
    static List<Preflight.Finding> findings(String out) {
        return lines(out)
                .map(FINDING::matcher)
                .filter(Matcher::matches)
                .map(line -> new Preflight.Finding(
                        Preflight.Severity.valueOf(constant(group(line, "severity"))),
                        group(line, "what"),
                        group(line, "why"),
                        group(line, "next")))
                .toList();
    }

    /** The warnings in a script's output, joined; empty when there is none. Other lines are ignored. */
    static String warning(String out) {
        return lines(out)
                .filter(line -> line.startsWith(WARNING))
                .map(line -> line.substring(WARNING.length()))
                .collect(Collectors.joining("; "));
    }

    /** A line that is not understood might have said that a copy is outdated, so none counts then. */
    static List<DataCheck.Copy> copies(String out) throws KitException {
        List<DataCheck.Copy> copies = new ArrayList<>();
        for (String text : lines(out).toList()) {
            Matcher line = COPY.matcher(text);
            if (!line.matches()) {
                throw new KitException(
                        KitException.Kind.BROKEN,
                        "dataCheck printed an invalid line",
                        "expected NODE current|outdated|inconsistent|split-brain, got " + text,
                        "");
            }
            copies.add(new DataCheck.Copy(
                    group(line, "node"),
                    DataCheck.State.valueOf(constant(group(line, "state"))),
                    group(line, "why"),
                    group(line, "next")));
        }
        return copies;
    }

    static List<String> paths(String out) {
        return lines(out).toList();
    }

    /** The name of the constant that a script means by this word. */
    static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** A group of a matched line; empty for an optional part that is missing. */
    private static String group(Matcher line, String group) {
        return Objects.requireNonNullElse(line.group(group), "");
    }

    private static Stream<String> lines(String out) {
        return out.lines().map(String::strip).filter(line -> !line.isEmpty());
    }
}
