package io.genericark.aws;

import io.genericark.api.KitContext;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the warning about each resource's pending changes steady. Each new text is an event, so repairs and checks repeat a text until the
 * changes or their cause differ. In memory only. Thread-safe.
 */
final class PendingWarnings {

    /** The warning promises retries. If this many checks were not followed by a repair, the policy forbids repairs. */
    private static final int MOST_CHECKS = 3;

    /** Why changes are pending, the most telling cause first. */
    enum Cause {
        REFUSED,
        THROTTLED,
        FAILED,
        OUT_OF_TIME
    }

    /**
     * A warning, and the state that it describes.
     *
     * @param targets of the pending changes
     * @param planned the targets of all changes of the action
     * @param next the advice in the text
     */
    record Warning(Set<String> targets, Set<String> planned, Cause cause, String next, String text) {
        /** A check may still show what the action has written as missing, and what it has abandoned as done. */
        private boolean describes(Set<String> missing) {
            return planned.containsAll(missing) && !Collections.disjoint(targets, missing);
        }

        /** An attempt for which the time ran out does not show that the cause has changed. */
        private boolean covers(Warning later) {
            return targets.equals(later.targets)
                    && (later.cause == Cause.OUT_OF_TIME || (cause == later.cause && next.equals(later.next)));
        }
    }

    private record Shown(long epoch, Warning warning, int checks) {}

    private final Map<String, Shown> byTag = new HashMap<>();

    /** Records what a restore or repair has left pending, and returns the text to show. */
    synchronized String record(KitContext ctx, Warning now) {
        Warning steady =
                shown(ctx).map(Shown::warning).filter(it -> it.covers(now)).orElse(now);
        byTag.put(ctx.tag(), new Shown(ctx.epoch(), steady, 0));
        return steady.text();
    }

    /** The text for a check that finds these changes missing; empty unless the last restore or repair has warned of them. */
    synchronized Optional<String> repeat(KitContext ctx, Collection<? extends Change> missing) {
        if (missing.isEmpty()) {
            forget(ctx);
        }
        Optional<Shown> same = shown(ctx)
                .filter(it -> it.checks() < MOST_CHECKS && it.warning().describes(targets(missing)));
        same.ifPresent(it -> byTag.put(ctx.tag(), new Shown(it.epoch(), it.warning(), it.checks() + 1)));
        return same.map(it -> it.warning().text());
    }

    synchronized void forget(KitContext ctx) {
        byTag.remove(ctx.tag());
    }

    private Optional<Shown> shown(KitContext ctx) {
        return Optional.ofNullable(byTag.get(ctx.tag())).filter(it -> it.epoch() == ctx.epoch());
    }

    static Set<String> targets(Collection<? extends Change> changes) {
        return changes.stream().map(change -> change.step().target()).collect(Collectors.toSet());
    }
}
