package io.genericark.shell.command;

import io.genericark.core.Failover;
import io.genericark.core.FailoverAnswer;
import io.genericark.core.FailoverPolicy;
import io.genericark.core.Policy;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.TypeConversionException;

/** Failover policies as they are written: {@code failover=site}. They are typed like all other policies of a resource. Pure. */
final class FailoverWords {
    static final String KNOWN = "failover=automatic|site|ask|notify failover-timeout=off|10m"
            + " failover-default=approve|reject switchback-delay=off|10m reboot-after=off|3";

    private static final String OFF = "off";
    private static final Set<String> NAMES = of(FailoverPolicy.DEFAULT).keySet();

    private FailoverWords() {}

    /** Takes those words out of the policies of a resource that belong to its failover policy. */
    static Map<String, String> takeFrom(Map<String, String> policies) {
        return PolicyWords.take(policies, NAMES);
    }

    /** The policy with these settings changed. */
    static FailoverPolicy change(FailoverPolicy from, Map<String, String> words) {
        var policy = from;
        for (var word : words.entrySet()) {
            try {
                policy = change(policy, word.getKey(), word.getValue());
            } catch (TypeConversionException | IllegalArgumentException e) {
                throw new CommandFailure(Exit.USAGE, problem(word.getKey(), word.getValue()));
            }
        }
        return policy;
    }

    private static FailoverPolicy change(FailoverPolicy policy, String name, String value) {
        return switch (name) {
            case "failover" -> policy.with(Failover.valueOf(value.toUpperCase(Locale.ROOT)));
            case "failover-timeout" -> policy.withAnswerMillis(millis(value));
            case "failover-default" -> policy.with(FailoverAnswer.valueOf(value.toUpperCase(Locale.ROOT)));
            case "switchback-delay" -> policy.withSwitchbackDelayMillis(millis(value));
            case "reboot-after" -> policy.withRebootAfter(value.equals(OFF) ? 0 : retries(value));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static String problem(String name, String value) {
        var wanted = switch (name) {
            case "failover" -> "automatic, site, ask or notify";
            case "failover-default" -> "approve or reject";
            case "reboot-after" -> "off or a number of restarts from 1 to " + FailoverPolicy.MOST_RETRIES;
            default -> "off or a duration up to " + Policy.LONGEST_MILLIS / 86_400_000 + "d, such as 10m";
        };
        return "policy " + name + " must be " + wanted + ", not " + value;
    }

    private static int retries(String text) {
        var retries = Integer.parseInt(text);
        if (retries < 1 || retries > FailoverPolicy.MOST_RETRIES) {
            throw new IllegalArgumentException(text);
        }
        return retries;
    }

    private static long millis(String text) {
        var millis = text.equals(OFF) ? 0 : Durations.parse(text).toMillis();
        if (millis > Policy.LONGEST_MILLIS) {
            throw new IllegalArgumentException(text);
        }
        return millis;
    }

    private static String text(long millis) {
        return millis == 0 ? OFF : Durations.text(millis);
    }

    /** All settings of a policy, as {@link #change} takes them. */
    static Map<String, String> of(FailoverPolicy policy) {
        var words = new LinkedHashMap<String, String>();
        words.put("failover", policy.failover().name().toLowerCase(Locale.ROOT));
        words.put("failover-timeout", text(policy.answerMillis()));
        words.put("failover-default", policy.unanswered().name().toLowerCase(Locale.ROOT));
        words.put("switchback-delay", text(policy.switchbackDelayMillis()));
        words.put("reboot-after", policy.rebootAfter() == 0 ? OFF : Integer.toString(policy.rebootAfter()));
        return words;
    }
}
