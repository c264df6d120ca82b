package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.MissingGlobals;
import io.genericark.kitclient.scripts.ScriptSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the names that a script uses, and that neither it nor its language defines, such as {@code cxt} or {@code process}. It knows no
 * scopes: a name counts as defined if the file has it anywhere but before a call or a member. Pure.
 */
final class UndefinedVariables {
    private static final Set<String> JAVASCRIPT = words("""
            async await case catch delete do else for function if import in instanceof new of return super switch this throw typeof
            void while with yield default extends let const var arguments true false null undefined globalThis module exports
            Object Function Array Number Boolean String Symbol BigInt Math Date RegExp JSON Promise Proxy Reflect Intl Iterator Temporal
            Map Set WeakMap WeakSet WeakRef FinalizationRegistry ArrayBuffer SharedArrayBuffer DataView Atomics Graal print printErr
            parseInt parseFloat isNaN isFinite encodeURI encodeURIComponent decodeURI decodeURIComponent escape unescape
            fetch Request Response Headers AbortController AbortSignal URL URLSearchParams TextEncoder TextDecoder atob btoa
            setTimeout setInterval clearTimeout clearInterval queueMicrotask performance structuredClone console""");

    private static final Set<String> PYTHON = words("""
            and assert await case del elif else except for from if in is lambda match not or raise return while with yield
            abs aiter all anext any ascii bin bool breakpoint bytearray bytes callable chr classmethod compile complex delattr dict dir
            divmod enumerate eval exit filter float format frozenset getattr hasattr hash help hex id input int isinstance issubclass
            iter len list locals map max memoryview min next object oct open ord pow print property quit range repr reversed round set
            setattr slice sorted staticmethod str sum super tuple type vars zip
            SystemExit GeneratorExit KeyboardInterrupt StopIteration StopAsyncIteration""");

    /** The built-in classes of errors and of typed arrays, and Python's special names. */
    private static final Pattern FAMILIES =
            Pattern.compile("\\w*(?:Error|Exception|ExceptionGroup|Warning|\\dArray|ClampedArray)|__\\w+__");

    private static final Pattern NAME = Pattern.compile(
            "(?<member>(?<!\\.)\\.\\s*+|#)?(?<![\\w$/%\\\\])(?<name>[\\p{L}_$][\\w$]*+)",
            Pattern.UNICODE_CHARACTER_CLASS);
    private static final Pattern DECLARES =
            Pattern.compile("(?:\\b(?:function|def|class)\\b[ *]*|^\\s*(?:import|from) .*)$");
    private static final Pattern READS = Pattern.compile("(?:[=+]|\\$\\{|\\.\\.\\.)\\s*$");
    private static final Pattern DEFINES_ANY =
            Pattern.compile("\\bimport +\\*(?! *as)|(?<![\\w$.])(?:exec|eval|globals|load)\\(");

    private UndefinedVariables() {}

    /** @param scripts the kit and its helpers, of which each may define a global */
    static List<LintFinding> findings(ScriptSource script, List<ScriptSource> scripts) {
        String code = script.code();
        if (DEFINES_ANY.matcher(code).find()) {
            return List.of();
        }
        Set<String> defined = new HashSet<>(script.isPython() ? PYTHON : JAVASCRIPT);
        List<MatchResult> uses = new ArrayList<>();
        NAME.matcher(code)
                .results()
                .filter(name -> name.group("member") == null)
                .forEach(name -> {
                    if (isUse(script, name)) {
                        uses.add(name);
                    } else {
                        defined.add(name.group());
                    }
                });
        return uses.stream()
                .filter(use -> !defined.contains(use.group())
                        && !FAMILIES.matcher(use.group()).matches()
                        && scripts.stream().noneMatch(each -> assignsMember(each, use.group())))
                .map(use -> finding(script, use))
                .toList();
    }

    private static boolean isUse(ScriptSource script, MatchResult name) {
        String code = script.code();
        if (code.startsWith(".", name.end()) || code.startsWith("(", name.end())) {
            return !DECLARES.matcher(before(code, name)).find() && (script.isPython() || !isMethod(code, name.end()));
        }
        return !script.isPython()
                && MissingGlobals.insteadOf(name.group(), "").isPresent()
                && (name.group().startsWith("__")
                        ? !code.substring(name.end()).stripLeading().startsWith("=")
                        : READS.matcher(before(code, name)).find()
                                && !code.substring(name.end()).stripLeading().startsWith("=>"));
    }

    private static String before(String code, MatchResult name) {
        return code.substring(code.lastIndexOf('\n', name.start()) + 1, name.start());
    }

    private static boolean isMethod(String code, int afterName) {
        return code.startsWith("(", afterName)
                && code.substring(Blocks.afterBrackets(code, afterName))
                        .stripLeading()
                        .startsWith("{");
    }

    /** As in {@code globalThis.name = value}. */
    private static boolean assignsMember(ScriptSource script, String name) {
        return !script.isPython()
                && Pattern.compile("\\." + Pattern.quote(name) + "\\s*(?:\\?\\?|\\|\\|)?=(?!=)")
                        .matcher(script.code())
                        .find();
    }

    private static LintFinding finding(ScriptSource script, MatchResult use) {
        String name = use.group();
        String file = script.file().toString();
        int line = script.line(use.start());
        String call = script.literals().stream()
                .filter(literal -> literal.position() == use.end() + 1)
                .map(literal -> name + "('" + literal.content() + "')")
                .findFirst()
                .orElse("");
        Optional<String> instead = script.isPython() ? Optional.empty() : MissingGlobals.insteadOf(name, call);
        if (instead.isPresent()) {
            return LintFinding.warning(file, line, "JavaScript kits have no " + name, "use " + instead.get());
        }
        String next = UnknownNames.meant(name, Set.of("ctx"))
                .map(meant -> meant.equals(name) ? "make it a parameter of the function" : "write " + meant)
                .orElse("import or define it");
        return LintFinding.warning(file, line, name + " is not defined", next);
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}
