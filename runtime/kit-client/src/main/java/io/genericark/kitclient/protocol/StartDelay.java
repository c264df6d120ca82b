package io.genericark.kitclient.protocol;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The parameter {@code start-delay} of OCF kits. The timeouts of restore and recover include it. */
public final class StartDelay {
    public static final ParameterSpec SPEC = ParameterSpec.optional(
            "start-delay",
            ParameterType.DURATION,
            "0s",
            "how long the service may need after the agent's start until its monitor succeeds");

    private StartDelay() {}

    /** Parses the delay; zero for a text that is not a duration, such as the name of a secret. */
    public static Duration of(String text) {
        try {
            return Parameters.of(List.of(SPEC), Map.of(SPEC.name(), text)).duration(SPEC.name());
        } catch (KitException noDuration) {
            return Duration.ZERO;
        }
    }
}
