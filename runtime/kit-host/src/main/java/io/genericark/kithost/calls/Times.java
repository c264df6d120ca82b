package io.genericark.kithost.calls;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The times that scripts give: a number of milliseconds, or a text with a unit, such as {@code 5s}. Pure. */
final class Times {
    private static final Pattern WITH_UNIT = Pattern.compile("\\s*(\\d{1,12}(?:\\.\\d{1,9})?) ?(ms|s|m|h)\\s*");

    /** A smaller number was probably meant as seconds. */
    private static final int LIKELY_MILLISECONDS = 100;

    private Times() {}

    /** The time of an argument. One that is left out, or the number 0, gives {@code otherwise}. */
    static Duration of(JsonNode arguments, String name, Duration otherwise) {
        JsonNode value = arguments.path(name);
        if (!Arguments.given(arguments, name) || (value.isNumber() && value.asDouble() == 0)) {
            return otherwise;
        }
        return Duration.ofMillis(Math.max(1, millis(name, value)));
    }

    /** The time of a pause, which is never negative. Its number may also be written as a text. */
    static long pause(String name, JsonNode value) {
        return Math.max(
                0,
                value.isString() && value.asString().matches(".*[a-zA-Z]\\s*") ? millis(name, value) : value.asLong(0));
    }

    private static long millis(String name, JsonNode value) {
        if (value.isNumber() && value.asDouble() >= 0) {
            return (long) value.asDouble();
        }
        Matcher text = WITH_UNIT.matcher(value.isString() ? value.asString() : "");
        if (!text.matches()) {
            throw new IllegalArgumentException(
                    name + " must be a number of milliseconds, or a time such as '500ms', '5s' or '2m', not " + value);
        }
        Duration unit = switch (String.valueOf(text.group(2))) {
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            default -> Duration.ofHours(1);
        };
        return new BigDecimal(Objects.requireNonNull(text.group(1)))
                .multiply(BigDecimal.valueOf(unit.toMillis()))
                .longValue();
    }

    /** What to add to the message of a timeout if the argument {@code timeout} was probably meant as seconds; else nothing. */
    static String hint(JsonNode arguments) {
        JsonNode value = arguments.path("timeout");
        return value.isNumber() && value.asDouble() > 0 && value.asDouble() < LIKELY_MILLISECONDS
                ? " (a timeout of " + value + " means " + value + " milliseconds; for seconds, write '" + value + "s')"
                : "";
    }
}
