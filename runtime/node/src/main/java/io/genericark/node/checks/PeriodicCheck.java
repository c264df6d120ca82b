package io.genericark.node.checks;

import java.time.Duration;
import java.util.Collection;

/**
 * One kind of check that the {@link CheckScheduler} runs. The scheduler never makes two calls at a time. Only {@link #run} may block.
 *
 * @param <S> what one run examines, such as the tag of a resource
 */
public interface PeriodicCheck<S> {
    /** What can be examined now. A new subject is due at once, and so is one that has been away. */
    Collection<S> subjects();

    /** Whether something has changed on which the last result rests, so that the subject is due before its time. */
    default boolean isOutdated(S subject) {
        return false;
    }

    /** Examines a subject, changes nothing, and returns the pause until the next run. With zero, that is at the next tick. */
    Duration run(S subject) throws InterruptedException;

    /** Forgets what no longer applies, and repeats reports that the cluster has missed. Called before and after each round. */
    default void settle() {}
}
