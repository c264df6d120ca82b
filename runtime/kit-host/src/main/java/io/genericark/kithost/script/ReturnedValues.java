package io.genericark.kithost.script;

import io.genericark.api.Health;
import io.genericark.kithost.calls.CallHistory;
import io.genericark.kithost.child.ChildResult;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What the value means that a script's function has returned. Pure.
 *
 * <pre>
 *                                  an action, such as restore     a check
 * nothing                          success                        unknown
 * true, a successful program       success                        healthy
 * false, a failed program          failure                        failed
 * an HTTP response below 400     success                        healthy
 * another HTTP response          failure                        failed
 * 0                                success                        healthy, if the last program succeeded
 * another exit code                failure                        failed, if the last program failed
 * another number, such as a pid    accident                       unknown
 * </pre>
 */
final class ReturnedValues {

    private static final int EXIT_CODES = 256;
    private static final int FIRST_HTTP_STATUS = 100;
    private static final int FIRST_HTTP_ERROR = 400;

    /** What an action has reported. */
    sealed interface Report {
        record Success() implements Report {}

        /** A value that the author did not mean as a result; {@code what} follows the word "returned". */
        record Accident(String what) implements Report {}

        /** {@code what} follows the word "returned". */
        record Failure(String what) implements Report {}
    }

    private ReturnedValues() {}

    static Report report(JsonNode value, CallHistory calls) {
        String cause = calls.timeoutHint().isEmpty()
                ? calls.lastProgramFailure().map(why -> " after " + why).orElse("")
                : calls.timeoutHint();
        if (value.isBoolean() && !value.asBoolean()) {
            return calls.wasAlreadyGone() && calls.lastProgramFailure().isEmpty()
                    ? new Report.Success()
                    : new Report.Failure("false" + cause);
        }
        if (value.isNumber() && value.asDouble() != 0) {
            return isExitCode(value) && !calls.hasSpawned(value.asLong())
                    ? new Report.Failure(value + cause)
                    : new Report.Accident(value.toString());
        }
        Optional<String> failure = failure(value);
        return failure.isPresent() ? new Report.Failure(failure.get() + calls.timeoutHint()) : new Report.Success();
    }

    /** Negative after a signal; {@code os.system} returns the code times 256. */
    private static boolean isExitCode(JsonNode number) {
        return number.isInt()
                && (number.asInt() < EXIT_CODES
                        || (number.asInt() % EXIT_CODES == 0 && number.asInt() < EXIT_CODES * EXIT_CODES));
    }

    private static Optional<String> failure(JsonNode value) {
        if (value.isArray()) {
            return isFalse(value.path(0)) && value.path(1).isString()
                    ? Optional.of(value.toString())
                    : value.valueStream()
                            .flatMap(each -> failure(each).stream())
                            .findFirst();
        }
        if (isProgram(value)) {
            return Optional.of("the result of a program that " + CallHistory.ending(value))
                    .filter(_ -> isFalse(value.path("ok")));
        }
        if (isResponse(value)) { // a redirect is not ok, but no failure
            return Optional.of("a response with the status " + value.path("status"))
                    .filter(_ -> value.path("status").asInt() >= FIRST_HTTP_ERROR);
        }
        boolean saysSo = isFalse(value.path("ok"))
                || isFalse(value.path("success"))
                || value.path("health").asString("").equalsIgnoreCase("failed");
        return saysSo ? Optional.of(value.toString()) : Optional.empty();
    }

    private static boolean isFalse(JsonNode value) {
        return value.isBoolean() && !value.asBoolean();
    }

    private static boolean isResponse(JsonNode value) {
        return value.has("headers") && value.path("status").asInt(0) >= FIRST_HTTP_STATUS;
    }

    private static boolean isProgram(JsonNode value) {
        return value.path("ok").isBoolean() && value.has("exitCode");
    }

    /** Whether the value is this exit code, or the result of a program that has ended with it. */
    static boolean hasExitCode(JsonNode value, int code) {
        JsonNode number = isProgram(value) ? value.path("exitCode") : value;
        return number.isInt() && number.asInt() == code;
    }

    static Health health(JsonNode value, CallHistory calls) {
        if (value.isBoolean()) {
            return value.asBoolean()
                    ? Health.healthy()
                    : Health.failed("quickCheck returned false" + calls.timeoutHint());
        }
        if (isProgram(value)) {
            return ofProgram(value, calls);
        }
        if (isResponse(value) && !value.has("health")) {
            return failure(value)
                    .map(response -> Health.failed("quickCheck returned " + response))
                    .orElse(Health.healthy());
        }
        if (value.isInt()) { // by itself, 0 may as well be a count of processes
            return calls.lastProgram()
                    .filter(program -> program.path("exitCode").asInt() == value.asInt())
                    .map(program -> ofProgram(program, calls))
                    .orElse(Health.unknown("quickCheck returned " + value
                            + "; it must return true or false. Next: compare the number, as in: return code == 0"));
        }
        String reason = value.path("reason").asString("");
        String warning = value.path("warning").asString("");
        return switch (value.path("health").asString("").toLowerCase(Locale.ROOT)) {
            case "healthy" -> warning.isEmpty() ? Health.healthy() : Health.healthy(warning);
            case "drifted" -> Health.drifted(reason.isEmpty() ? "quickCheck returned drifted, no reason" : reason);
            case "failed" -> Health.failed(reason.isEmpty() ? "quickCheck returned failed, no reason" : reason);
            case "stopped" -> Health.stopped(reason);
            case "unanswered" ->
                Health.unanswered(reason.isEmpty() ? "quickCheck returned unanswered, no reason" : reason);
            case "unknown" -> Health.unknown(reason.isEmpty() ? "quickCheck returned unknown, no reason" : reason);
            default ->
                Health.unknown("quickCheck returned " + (value.isMissingNode() ? "nothing" : value)
                        + "; it must return true, false or {health: 'healthy' | 'drifted' | 'failed' |"
                        + " 'stopped' | 'unanswered' | 'unknown', reason}");
        };
    }

    private static Health ofProgram(JsonNode result, CallHistory calls) {
        if (result.path("ok").asBoolean()) {
            return Health.healthy();
        }
        String reason = "the program of quickCheck " + CallHistory.ending(result) + calls.timeoutHint();
        return result.path("timedOut").asBoolean(false)
                        || ChildResult.isCrash(result.path("exitCode").asInt(0))
                ? Health.unanswered(reason)
                : Health.failed(reason);
    }
}
