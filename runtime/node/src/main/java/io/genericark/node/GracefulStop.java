package io.genericark.node;

import io.genericark.core.node.LocalState;
import io.genericark.core.resource.Action;
import io.genericark.core.state.QuorumEnd;
import io.genericark.systemd.ServiceManager;
import io.genericark.systemd.Systemctl;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node when its process is asked to end: its resources move to other nodes first. The guard releases what has not moved in time.
 * Blocks.
 */
record GracefulStop(ServiceManager manager, Systemctl systemctl) {
    /** The longest time that a stop takes, unless a resource is still being removed. */
    static final Duration HANDOVER = Duration.ofMinutes(2);

    private static final Logger LOG = LoggerFactory.getLogger(GracefulStop.class);

    /** The longest wait at shutdown. After it, systemd reboots the machine in any case: {@code JobTimeoutSec} of {@code reboot.target}. */
    private static final Duration LONGEST = Duration.ofMinutes(30);

    /** How long a machine waits until another one has booted. */
    private static final Duration LONGEST_TURN = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration ROUND_IS_OVER = Duration.ofSeconds(30);

    void stop(ArkNode node) {
        manager.stopping();
        try {
            if (manager.isListening() && systemctl.isRebooting()) { // others would not give it the time
                awaitTurn(node);
            }
            node.stop();
            awaitEnd(node);
        } catch (InterruptedException | ExecutionException e) {
            LOG.warn("the stop was interrupted: {}", e.toString());
        }
        node.close();
    }

    private void awaitTurn(ArkNode node) throws InterruptedException {
        var turn = node.rebootTurn();
        turn.begin(LONGEST_TURN);
        var said = "";
        for (var waitsFor = turn.waitsFor(); waitsFor.isPresent(); waitsFor = turn.waitsFor()) {
            manager.moreTime(ROUND_IS_OVER);
            if (!waitsFor.get().equals(said)) {
                said = waitsFor.get();
                LOG.info("waiting before the reboot, {} min at most: {}", LONGEST_TURN.toMinutes(), said);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void awaitEnd(ArkNode node) throws InterruptedException, ExecutionException {
        var waited = Duration.ZERO;
        while (waited.compareTo(HANDOVER) < 0 || (isBusy(node) && waited.compareTo(LONGEST) < 0)) {
            manager.moreTime(ROUND_IS_OVER);
            try {
                node.ended().get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException _) {
                waited = waited.plus(POLL_INTERVAL);
            }
        }
        LOG.warn("resources have not moved within {} s; releasing them", waited.toSeconds());
    }

    /** Whether the node removes a resource, waits until others have, or waits for its turn to reboot. Each action has a timeout of its own. */
    private static boolean isBusy(ArkNode node) {
        return node.rebootTurn().waitsFor().isPresent()
                || QuorumEnd.holdsBack(
                        node.snapshot().state(), node.snapshot().view().self())
                || node.snapshot().view().locals().values().stream()
                        .anyMatch(local -> local.state() instanceof LocalState.Stopping
                                || (local.running() != null && local.running().action() == Action.REMOVE));
    }
}
