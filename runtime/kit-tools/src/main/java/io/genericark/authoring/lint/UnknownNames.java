package io.genericark.authoring.lint;

import io.genericark.authoring.KitTypes;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.scripts.ScriptSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the names that a kit asks of {@code ctx}, and that the declared types lack.
 *
 * <p>Any variable may be called {@code ctx}, and a kit may test for a name that only later versions have. So a finding is an error only if
 * the line must throw: nothing else in the file is assigned to {@code ctx}, the kit has the name nowhere else, its function catches
 * nothing, and the name is either a near miss or called in an action.
 */
final class UnknownNames {
    /** The parts of ctx that have names of their own, and their types. */
    private static final Map<String, String> PARTS = Map.of("log", "Log", "state", "State");

    private static final Set<String> ACTIONS =
            KitAction.FUNCTIONS.stream().map(action -> plain(action.word())).collect(Collectors.toUnmodifiableSet());

    /** A function at the top of a file, with its first parameter. */
    private static final Pattern FUNCTION = Pattern.compile(
            "(?m)^(?:export +)?(?:async +)?(?:(?:function|def) +(\\w+) *|const +(\\w+) *= *(?:async *)?)\\(\\s*(\\w*)");

    private static final Pattern TRY = Pattern.compile("\\b(?:try|suppress)\\b");
    private static final Pattern REASSIGNED = Pattern.compile(
            "(?<![\\w.$])ctx\\s*(?::[^=\\n(),]*)?=(?![=>]|\\s*ctx\\b)|\\b(?:as|for|const|let|var|import) +ctx\\b");

    /** What every object has. */
    private static final Pattern BUILT_IN = Pattern.compile("_.*|hasOwnProperty|toString|valueOf|constructor");

    private final List<ScriptSource> scripts;
    private final KitTypes types;

    /** @param scripts the kit and the helpers that it imports */
    UnknownNames(List<ScriptSource> scripts, KitTypes types) {
        this.scripts = scripts;
        this.types = types;
    }

    /** None if the installation lacks the types. */
    List<LintFinding> findings() throws IOException {
        List<LintFinding> findings = new ArrayList<>();
        for (ScriptSource script : scripts) {
            SortedSet<String> names = types.members(script.file(), "Context");
            for (Matcher use = uses(script); !names.isEmpty() && use.find(); ) {
                String name = use.group("name");
                String part = PARTS.get(name);
                if (!names.contains(name)) {
                    finding(script, use, "name", names).ifPresent(findings::add);
                } else if (part != null && use.group("inner") != null) {
                    finding(script, use, "inner", types.members(script.file(), part))
                            .ifPresent(findings::add);
                }
            }
        }
        return findings;
    }

    /** Matches the names after {@code ctx}, and in the kit's own file after whatever else its actions call their parameter. */
    private Matcher uses(ScriptSource script) {
        SortedSet<String> variables = new TreeSet<>(Set.of("ctx"));
        FUNCTION.matcher(script.code())
                .results()
                .filter(function -> script.equals(scripts.getFirst())
                        && isAction(function)
                        && !Objects.requireNonNull(function.group(3)).isEmpty())
                .forEach(function -> variables.add(Objects.requireNonNull(function.group(3))));
        return Pattern.compile("(?<![\\w$])(?<variable>" + String.join("|", variables)
                        + ")\\s*\\.(?<name>[A-Za-z_][\\w$]*+)(?:\\.(?<inner>\\w++))?")
                .matcher(script.code());
    }

    private Optional<LintFinding> finding(ScriptSource script, MatchResult use, String group, SortedSet<String> known) {
        String name = Objects.requireNonNull(use.group(group));
        if (known.isEmpty() || known.contains(name) || BUILT_IN.matcher(name).matches()) {
            return Optional.empty();
        }
        Optional<String> meant = meant(name, known);
        boolean isContext = "ctx".equals(use.group("variable"))
                && !script.code().startsWith(".", use.start() - 1)
                && !REASSIGNED.matcher(script.code()).find();
        boolean isOnlyUsed = scripts.stream().noneMatch(each -> definesOrTests(each, name));
        if (meant.isEmpty() && !(isContext && isOnlyUsed)) {
            return Optional.empty();
        }
        String owner = use.group("variable") + (group.equals("inner") ? "." + use.group("name") : "");
        String text = owner + " has no " + name;
        String next =
                meant.map(right -> "write " + owner + "." + right).orElse("use one of " + String.join(", ", known));
        boolean throwsThere = script.isPython() || script.code().startsWith("(", use.end(group));
        int line = script.line(use.start(group));
        return Optional.of(
                isContext
                                && isOnlyUsed
                                && throwsThere
                                && !isAfterTry(script, use.start())
                                && !isReadWithoutCall(script, name)
                                && (meant.isPresent() || isInAction(script, use.start()))
                        ? LintFinding.error(script.file().toString(), line, text, next)
                        : LintFinding.warning(script.file().toString(), line, text, next));
    }

    /** Whether the script may give the name to an object of its own, or may ask whether ctx has it. */
    private static boolean definesOrTests(ScriptSource script, String name) {
        String word = Pattern.quote(name) + "(?![\\w$])";
        String asMember = "(?<![\\w$.])" + word + "\\s*(?:[:,}]|\\([^()]*\\)\\s*\\{)|\\bdef +" + word + "|\\." + word
                + "\\s*=(?!=)";
        String tested = "(?:\\btypeof +|\\bif *\\( *|!)[\\w.]+\\." + word + "(?!\\s*\\()|\\." + word
                + "\\s*(?:&&|\\|\\||\\?|[!=]==?\\s*(?:undefined|null)\\b)";
        return Pattern.compile(asMember + "|" + tested).matcher(script.code()).find()
                || script.literals().stream()
                        .anyMatch(literal -> literal.content().equals(name)
                                && script.code().matches("(?s).*(?:\\b(?:has|get|set)attr\\(|\\bhasOwn|['\"] +in ).*"));
    }

    /** JavaScript reads a missing name as undefined, which the kit may then test in any way. */
    private static boolean isReadWithoutCall(ScriptSource script, String name) {
        return !script.isPython()
                && Pattern.compile("\\." + Pattern.quote(name) + "(?![\\w$(])")
                        .matcher(script.code())
                        .find();
    }

    private static boolean isAfterTry(ScriptSource script, int position) {
        return TRY.matcher(script.code())
                .region(Blocks.startOfOutermost(script.code(), position), position)
                .find();
    }

    private boolean isInAction(ScriptSource script, int position) {
        Matcher function = FUNCTION.matcher(script.code())
                .region(
                        Blocks.startOfOutermost(script.code(), position),
                        script.code().length());
        return script.equals(scripts.getFirst()) && function.lookingAt() && isAction(function);
    }

    private static boolean isAction(MatchResult function) {
        return ACTIONS.contains(plain(Objects.requireNonNull(function.group(function.group(1) == null ? 2 : 1))));
    }

    /** The known name of which this one is a near miss. */
    static Optional<String> meant(String name, Set<String> known) {
        int length = plain(name).length();
        int tolerated = length <= 2 ? 0 : length <= 6 ? 1 : 2;
        return known.stream()
                .min(Comparator.comparingInt(each -> distance(plain(name), plain(each))))
                .filter(best -> distance(plain(name), plain(best)) <= tolerated);
    }

    /** The number of typing mistakes between two words: letters that are wrong, missing, added or swapped. */
    private static int distance(String one, String other) {
        int[][] costs = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i <= one.length(); i++) {
            for (int j = 0; j <= other.length(); j++) {
                if (i == 0 || j == 0) {
                    costs[i][j] = i + j;
                    continue;
                }
                int replaced = costs[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                costs[i][j] = Math.min(replaced, Math.min(costs[i - 1][j], costs[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    costs[i][j] = Math.min(costs[i][j], costs[i - 2][j - 2] + 1);
                }
            }
        }
        return costs[one.length()][other.length()];
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "");
    }
}
