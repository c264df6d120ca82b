package io.genericark.authoring.lint;

import io.genericark.kitclient.scripts.ScriptSource;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds times in calls of {@code ctx} that are so short that their author probably meant seconds. Pure. */
final class ShortTimes {
    private static final BigDecimal SHORTEST_TIMEOUT = BigDecimal.valueOf(100);
    private static final BigDecimal SHORTEST_PAUSE = BigDecimal.valueOf(5);

    private static final String NUMBER = "(?<number>\\d{1,9}(?:\\.\\d{0,9})?|\\.\\d{1,9})(?=\\s*(?:[,}]|$))";
    private static final Pattern CALL = Pattern.compile("\\b(?:ctx|context)\\.(\\w+)\\s*\\(");
    private static final Pattern OPTION = Pattern.compile("\\b(?<name>timeout|interval)\\s*[=:]\\s*" + NUMBER);
    private static final Pattern FIRST = Pattern.compile("^\\s*" + NUMBER);
    private static final Pattern THIRD = Pattern.compile("^[^,]*,[^,]*,\\s*" + NUMBER);

    private ShortTimes() {}

    static List<LintFinding> findings(ScriptSource script) {
        List<LintFinding> findings = new ArrayList<>();
        for (Matcher call = CALL.matcher(script.code()); call.find(); ) {
            String function = String.valueOf(call.group(1));
            String arguments = arguments(script.code(), call.end());
            Matcher time = switch (function) {
                case "sleep" -> FIRST.matcher(arguments);
                case "tcpConnect", "tcp_connect" ->
                    (THIRD.matcher(arguments).find() ? THIRD : OPTION).matcher(arguments);
                case "exec", "http", "tcpRequest", "tcp_request", "dns", "waitUntil", "wait_until" ->
                    OPTION.matcher(arguments);
                default -> OPTION.matcher("");
            };
            while (time.find()) {
                boolean isOption = time.pattern().equals(OPTION);
                boolean isPause = isOption ? "interval".equals(time.group("name")) : function.equals("sleep");
                BigDecimal millis = new BigDecimal(Objects.requireNonNull(time.group("number")));
                if (millis.signum() > 0 && millis.compareTo(isPause ? SHORTEST_PAUSE : SHORTEST_TIMEOUT) < 0) {
                    String written = isOption
                            ? Objects.requireNonNull(time.group())
                            : time.group("number") + " in ctx." + function;
                    findings.add(finding(script, call.end() + time.start("number"), written, millis));
                }
            }
        }
        return findings;
    }

    private static LintFinding finding(ScriptSource script, int position, String written, BigDecimal millis) {
        String number = millis.stripTrailingZeros().toPlainString();
        String plural = number.equals("1") ? "" : "s";
        return LintFinding.warning(
                script.file().toString(),
                script.line(position),
                written + " means " + number + " millisecond" + plural,
                "for " + number + " second" + plural + ", write "
                        + (number.contains(".") ? millis.movePointRight(3).toPlainString() : "'" + number + "s'"));
    }

    /** The arguments that begin here, with spaces for those of inner calls and for lists: other functions may take seconds. */
    private static String arguments(String code, int start) {
        StringBuilder arguments = new StringBuilder();
        int depth = 0;
        for (int i = start; i < code.length() && (depth > 0 || code.charAt(i) != ')'); i++) {
            char each = code.charAt(i);
            depth -= each == ')' || each == ']' ? 1 : 0;
            arguments.append(depth > 0 ? ' ' : each);
            depth += each == '(' || each == '[' ? 1 : 0;
        }
        return arguments.toString();
    }
}
