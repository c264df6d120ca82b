package io.genericark.kithost.script;

import io.genericark.api.Health;
import io.genericark.api.KitException;
import java.util.List;
import java.util.Optional;

/** What a script's error says beyond its message. It is the cause of the {@link KitException}. */
final class ScriptError extends Exception {
    private static final long serialVersionUID = 1L;

    private final String health;
    private final boolean wasStopped;
    private final transient List<String> callStack;

    /**
     * @param health what the error says about the service: {@code failed}, {@code unanswered}, or empty for nothing
     * @param callStack innermost call first
     */
    ScriptError(String health, List<String> callStack) {
        this(health, callStack, false);
    }

    /** The script has not thrown, but was stopped in these calls. */
    static ScriptError stoppedIn(List<String> callStack) {
        return new ScriptError("", callStack, true);
    }

    private ScriptError(String health, List<String> callStack, boolean wasStopped) {
        super(null, null, false, false);
        this.wasStopped = wasStopped;
        this.health = health;
        this.callStack = List.copyOf(callStack);
    }

    boolean wasStopped() {
        return wasStopped;
    }

    /** The result of a check that has thrown this; empty if the error says nothing about the service. */
    static Optional<Health> health(KitException thrown) {
        String reason = String.valueOf(thrown.getMessage());
        return switch (thrown.getCause() instanceof ScriptError error ? error.health : "") {
            case "failed" -> Optional.of(Health.failed(reason));
            case "unanswered" -> Optional.of(Health.unanswered(reason));
            default -> Optional.empty();
        };
    }

    static List<String> callStack(Throwable thrown) {
        return thrown.getCause() instanceof ScriptError error ? error.callStack : List.of();
    }
}
