package io.genericark.kitclient.scripts;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What one script imports, at its top or inside a function. Pure.
 *
 * @param isComputed whether it may also import files that only running it would tell
 */
record Imports(List<Imported> modules, boolean isComputed) {
    private static final Pattern PYTHON_IMPORT = Pattern.compile(
            "(?:^|[;:]) *+(?:from(?![\\w]) *+([\\w. ]+?) *(?<!\\w))?import\\b *+(\\([^)]*+\\)|[^;\\n]*+)",
            Pattern.MULTILINE | Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern PYTHON_COMPUTES = Pattern.compile(
            "\\b(?:importlib|__import__|__path__|runpy|pkgutil|pydoc|addsitedir|sys\\.(?:path|meta_path))\\b"
                    + "|\\bfrom +sys +import\\b.*\\bpath\\b|\\bimport +sys +as\\b|(?<![\\w.])(?<!def )(?:exec|eval) *\\(");

    /** Ends where the name of a module begins. */
    private static final Pattern JAVASCRIPT_IMPORT = Pattern.compile(
            "(?<![\\w$.])(?:(?:from|import)\\s*+(?=['\"])|import\\s*+\\(\\s*+(?=(['\"`]) *+\\1\\s*+[,)]))");

    private static final Pattern JAVASCRIPT_COMPUTES = Pattern.compile(
            "(?<![\\w$.])(?:import\\s*+\\((?!\\s*+(['\"`]) *+\\1\\s*+[,)])|import\\.meta\\b|(?:eval|Function)\\s*+\\()");

    /**
     * One imported name.
     *
     * @param name in JavaScript as it is written; in Python with its package, as in {@code os.path.exists} or {@code .words.*}
     * @param position in the code
     */
    record Imported(String name, int position) {}

    static Imports of(ScriptSource source) {
        return source.isPython() ? inPython(source) : inJavaScript(source);
    }

    private static Imports inPython(ScriptSource source) {
        String code = source.code().replace("\\\n", "  ").replaceAll("[\\t\\f]", " ");
        List<Imported> modules = new ArrayList<>();
        for (Matcher statement = PYTHON_IMPORT.matcher(code); statement.find(); ) {
            String from = statement.group(1) == null ? "" : statement.group(1).replace(" ", "");
            String prefix = from.isEmpty() || from.endsWith(".") ? from : from + ".";
            for (String item : Objects.requireNonNull(statement.group(2))
                    .replaceAll("[()]", "")
                    .split(",", -1)) {
                String name = item.strip().split("\\s", -1)[0];
                if (!name.isEmpty()) {
                    modules.add(new Imported(prefix + name, statement.start()));
                }
            }
        }
        return new Imports(modules, PYTHON_COMPUTES.matcher(code).find());
    }

    private static Imports inJavaScript(ScriptSource source) {
        Set<Integer> positions = JAVASCRIPT_IMPORT
                .matcher(source.code())
                .results()
                .map(MatchResult::end)
                .collect(Collectors.toSet());
        List<Imported> modules = source.literals().stream()
                .filter(literal -> positions.contains(literal.position()))
                .map(literal -> new Imported(literal.content(), literal.position()))
                .toList();
        return new Imports(
                modules,
                JAVASCRIPT_COMPUTES.matcher(source.code()).find()
                        || modules.stream().anyMatch(module -> module.name().matches("(?s).*[\\\\$%].*")));
    }
}
