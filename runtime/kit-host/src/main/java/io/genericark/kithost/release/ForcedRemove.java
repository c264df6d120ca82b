package io.genericark.kithost.release;

import io.genericark.kitclient.protocol.FromHost.Finished;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.release.DefaultStep;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * One {@link DefaultStep}: calls the kit's remove, and decides whether the service has stopped. The guard has killed its processes before.
 *
 * <pre>
 * remove               the service ran by its processes          any other service
 * succeeds             stopped                                   stopped once the check no longer passes
 * fails                stopped: it has found nothing to stop     stopped if the check answers "stopped"
 * times out            stopped once the check no longer passes   the same
 * </pre>
 *
 * The check is called only if it confirms stops. After the kill, that of a pid file or a heartbeat still passes, so it must not turn
 * the usual failure of a remove into a reset. Blocks.
 *
 * @param millisLeft until the guard stops waiting
 */
record ForcedRemove(DefaultStep step, Kit kit, LongSupplier millisLeft) {
    private static final long PAUSE_MILLIS = 100;

    /** The kit of the resource. */
    interface Kit {
        Finished call(KitAction action, long timeoutMillis);
    }

    /** Returns why the service may still run; empty if it has stopped. */
    Optional<String> perform() throws InterruptedException {
        Finished removed = call(KitAction.REMOVE);
        while (removed.outcome() == Outcome.NOT_LOADED && millisLeft.getAsLong() > 0) {
            removed = call(KitAction.REMOVE);
        }
        if (removed.outcome() == Outcome.OK) {
            return step.hasProcesses() || !keepsPassing()
                    ? Optional.empty()
                    : Optional.of("remove reported success, but quickCheck still finds the service running");
        }
        boolean hasStopped = step.hasProcesses()
                ? removed.outcome() != Outcome.TIMED_OUT || !keepsPassing()
                : step.isChecked() && isStopped(call(KitAction.QUICK_CHECK));
        return hasStopped ? Optional.empty() : Optional.of("remove failed: " + removed.reason());
    }

    /** Repeats the check, which may notice a stop late. It ends while a check can still answer, because one that is cut short passes no more. */
    private boolean keepsPassing() throws InterruptedException {
        while (step.isChecked()) {
            Finished checked = call(KitAction.QUICK_CHECK);
            if (!checked.outcome().isInService()) {
                return false;
            } else if (millisLeft.getAsLong() <= 10 * PAUSE_MILLIS + 2 * checked.durationMillis()) {
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    /** A check also fails for a running service, as when the steps of other resources have taken away its address. */
    private static boolean isStopped(Finished checked) {
        return checked.observation()
                .filter(seen -> seen.detail() == Detail.STOPPED)
                .isPresent();
    }

    /** A third of the time is kept for what follows. */
    private Finished call(KitAction action) {
        return kit.call(action, Math.max(1, millisLeft.getAsLong() * 2 / 3));
    }
}
