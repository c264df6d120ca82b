package io.genericark.kithost.calls;

import io.genericark.api.Health;
import io.genericark.api.KitException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The failure of a call, as a script gets it. It may say something about the service, so that a check need not catch it. */
final class CallError extends IOException {
    private static final long serialVersionUID = 1L;

    private final KitException.Kind kind;
    private final @Nullable String health;
    private final @Nullable String code;

    /**
     * @param health what it means in a check: {@code failed} or {@code unanswered}
     * @param code the system's name for it, such as {@code ECONNREFUSED}
     */
    CallError(KitException.Kind kind, String message, @Nullable String health, @Nullable String code) {
        super(message);
        this.kind = kind;
        this.health = health;
        this.code = code;
    }

    static CallError of(KitException thrown) {
        return new CallError(thrown.kind(), String.valueOf(thrown.getMessage()), null, null);
    }

    /** What it means in a check that does not catch it. */
    Health asHealth() {
        String why = String.valueOf(getMessage());
        if (health == null) {
            return Health.unknown(why);
        }
        return health.equals("failed") ? Health.failed(why) : Health.unanswered(why);
    }

    /** The members of the JSON object for the script. */
    Map<String, String> members() {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("kind", kind.name());
        members.put("message", String.valueOf(getMessage()));
        if (health != null) {
            members.put("health", health);
        }
        if (code != null) {
            members.put("code", code);
        }
        return members;
    }

    /** How a trace shows it. */
    String traced() {
        return "threw " + kind + ": " + getMessage();
    }
}
