package io.genericark.authoring.lint;

import io.genericark.kitclient.scripts.ScriptSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the habits from other libraries that leave a check without a result. Pure. */
final class ResultMistakes {
    private static final Map<String, String> OF_OTHER_CLIENTS = Map.of(
            "status_code", "its status",
            "statusCode", "its status",
            "code", "its status",
            "getcode", "its status",
            "raise_for_status", "its ok",
            "text", "its body",
            "content", "its body",
            "data", "its body",
            "read", "its body",
            "json", "JSON.parse on its body");

    private static final String MEMBER = "\\.(" + String.join("|", OF_OTHER_CLIENTS.keySet()) + ")\\b(?!\\s*=[^=])";
    private static final Pattern REQUEST =
            Pattern.compile("(?:(?<![\\w$.])(\\w++)\\s*=\\s*(?:await +)?)?\\bctx\\.http(?=\\()");

    private static final Pattern CHECK = Pattern.compile(
            "(?m)^(?:export +)?(?:const +(?=quickCheck *=))?(?:async +)?(?:(?:function|def) +)?(quickCheck|quick_check) *(?:= *(?:async *)?(?:function *)?)?(?=\\()");
    private static final Pattern BODY = Pattern.compile("\\s*(?:=>\\s*)?(?=\\{)");
    private static final Pattern RETURNS = Pattern.compile("\\breturn\\b *+[^\\s;}]");

    private ResultMistakes() {}

    /** Members that the result of {@code ctx.http} does not have. */
    static List<LintFinding> ofRequests(ScriptSource script) {
        String code = script.code();
        List<LintFinding> findings = new ArrayList<>();
        for (Matcher request = REQUEST.matcher(code); request.find(); ) {
            int end = Blocks.afterBrackets(code, request.end());
            Matcher direct = Pattern.compile(MEMBER).matcher(code).region(end, code.length());
            if (direct.lookingAt()) {
                findings.add(unknownMember(script, direct));
            } else if (request.group(1) != null && !code.startsWith(".", end) && !code.startsWith("[", end)) {
                // Any other mention of the variable may give it a new value.
                Matcher use = Pattern.compile("(?<![\\w$.])" + request.group(1) + "(?:" + MEMBER + "|\\b(?![.\\[]))")
                        .matcher(code)
                        .region(end, Blocks.endOfOutermost(code, end));
                while (use.find() && use.group(1) != null) {
                    findings.add(unknownMember(script, use));
                }
            }
        }
        return findings;
    }

    private static LintFinding unknownMember(ScriptSource script, Matcher use) {
        String instead = String.valueOf(OF_OTHER_CLIENTS.get(use.group(1)));
        return LintFinding.warning(
                script.file().toString(),
                script.line(use.start()),
                "the result of ctx.http has no " + use.group(1),
                "use " + (script.isPython() ? instead.replace("JSON.parse", "json.loads") : instead));
    }

    /** A check without any {@code return} of a value. */
    static List<LintFinding> ofCheck(ScriptSource kit) {
        String code = kit.code();
        Matcher check = CHECK.matcher(code);
        if (!check.find()) {
            return List.of();
        }
        int start = Blocks.afterBrackets(code, check.end());
        Matcher body = BODY.matcher(code).region(start, code.length());
        boolean isPlain = kit.isPython()
                ? Objects.requireNonNull(check.group()).contains("def ")
                        && !code.startsWith("@", Blocks.startOfOutermost(code, check.start()))
                : body.lookingAt();
        if (!isPlain) {
            return List.of();
        }
        int end = kit.isPython() ? Blocks.endOfOutermost(code, start) : Blocks.afterBrackets(code, body.end());
        return RETURNS.matcher(code).region(start, end).find()
                ? List.of()
                : List.of(LintFinding.warning(
                        kit.file().toString(),
                        kit.line(check.start()),
                        check.group(1) + " returns nothing, so its result is unknown",
                        kit.isPython()
                                ? "return True if the service works, and False if not"
                                : "return true if the service works, and false if not"));
    }
}
