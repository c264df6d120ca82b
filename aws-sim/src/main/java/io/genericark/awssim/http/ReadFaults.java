package io.genericark.awssim.http;

import io.genericark.awssim.faults.FaultEffect;
import java.time.Duration;

/** The faults of one read. Its service applies them, and counts what it lists. For one thread. */
public final class ReadFaults {
    private Duration lag = Duration.ZERO;
    private Duration perObject = Duration.ZERO;
    private boolean shortPages;
    private int listed;

    void add(FaultEffect.OnRead effect) {
        switch (effect) {
            case FaultEffect.Stale stale -> lag = stale.lag();
            case FaultEffect.SlowLists slow -> perObject = slow.perObject();
            case FaultEffect.ShortPages _ -> shortPages = true;
        }
    }

    /** How old the answer is. */
    public Duration lag() {
        return lag;
    }

    public boolean hasShortPages() {
        return shortPages;
    }

    /** Records that the answer lists this many objects. */
    public void count(int objects) {
        listed += objects;
    }

    Duration delay() {
        return perObject.multipliedBy(listed);
    }
}
