package io.genericark.guard;

import io.genericark.process.Mark;
import java.util.Optional;

/** What the guard would release now, and how. */
record Held(Optional<Mark> mark, LossAction action, long fenceMillis) {
    private static final long FENCE_BEFORE_IT_IS_TOLD_MILLIS = 500;

    static Held nothing() {
        return new Held(Optional.empty(), LossAction.KILL, FENCE_BEFORE_IT_IS_TOLD_MILLIS);
    }

    Held with(Order order) {
        return switch (order) {
            case Order.Marker(Mark other) -> new Held(Optional.of(other), action, fenceMillis);
            case Order.Action(LossAction other) -> new Held(mark, other, fenceMillis);
            case Order.FenceMillis(long millis) -> new Held(mark, action, millis);
            case Order.Lease lease -> this;
            case Order.Will will -> this;
            case Order.RemoveTag remove -> this;
            case Order.ForgetTag forget -> this;
            case Order.LetGoNow letGo -> this;
            case Order.LeaveRunning leave -> this;
            case Order.Quit quit -> this;
            case Order.InputEnded ended -> this;
        };
    }
}
