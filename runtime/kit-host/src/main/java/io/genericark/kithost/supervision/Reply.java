package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Outcome;

/**
 * How a kit has answered a start, a stop or a check.
 *
 * @param hasAskedElsewhere whether it has asked AWS
 */
public record Reply(Outcome outcome, String reason, String warning, Detail detail, boolean hasAskedElsewhere) {
    public static final Reply OK = of(Outcome.OK, "");

    public static Reply of(Outcome outcome, String reason) {
        return new Reply(outcome, reason, "", Detail.NONE, false);
    }

    public Reply with(Outcome next, String why) {
        return new Reply(next, why, warning, detail, hasAskedElsewhere);
    }

    public boolean isOk() {
        return outcome == Outcome.OK;
    }
}
