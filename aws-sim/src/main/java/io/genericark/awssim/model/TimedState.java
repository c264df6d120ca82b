package io.genericark.awssim.model;

import java.time.Duration;
import java.time.Instant;

/** A state that turns into another one by itself at a time of the world's clock, such as {@code pending} into {@code available}. */
public record TimedState(TransitState first, TransitState then, Instant turn) {

    /** A state that is {@code first} from now on, and {@code then} when the time is over. */
    public static TimedState of(TransitState first, TransitState then, Instant now, Duration time) {
        return new TimedState(first, then, now.plus(time));
    }

    public TransitState at(Instant now) {
        return now.isBefore(turn) ? first : then;
    }
}
