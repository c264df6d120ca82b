package io.genericark.core.node.lease;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.forecast.TakeoverForecast;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.HandoverState;
import io.genericark.core.node.Lease;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.NodeView;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import io.genericark.core.state.StoreVote;
import io.genericark.core.state.VoteOffer;
import io.genericark.core.state.VoteOffer.Cause;
import io.genericark.core.state.VoteOffer.Stage;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves the vote of the store from a node that cannot serve to one that can, while the two do not reach each other. They talk through the
 * object:
 *
 * <pre>
 * who      writes      when
 * holder   OPEN        it is cut off or runs no service, and the other node would start its services ({@link TakeoverForecast})
 * other    REQUESTED   its network checks pass, in runs that began after it saw the offer
 * holder   YIELDED     it still cannot serve; if it is cut off, by a run that began after it saw the request
 * holder   RELEASED    its lease has ended, and it has released everything
 * </pre>
 *
 * So the holder was cut off before and after the other node was well, and a fault that both share moves nothing. A step that needs a run of
 * the checks asks for one. A node that has yielded does not ask for the vote during a pause, which doubles each time; so the nodes take
 * turns with a service that fails on both.
 *
 * <p>A yielded vote belongs to no process, and {@link StoreLease} takes it like any abandoned one: after a whole promise. A released one is
 * taken at once, so {@link #released} is the only decision here that safety depends on.
 */
public final class StoreHandover {
    /** For so many leases of the store, a service that has not failed may wait for something else, such as fencing. */
    private static final int LEASES_OF_PATIENCE = 3;

    /** A network must fail for this long before services that run are given up, however quickly its checks fail. */
    private static final long LASTING_NANOS = 5_000_000_000L;

    private static final int MOST_DOUBLINGS = 6;

    private StoreHandover() {}

    public static void checked(NodeStep step, NodeEvent.NetworkChecked e) {
        remember(step, memory(step).withNetwork(memory(step).network().after(e)));
    }

    /** Ends the pause, because the other node has acknowledged this one: the next cut is another fault. */
    static void met(NodeStep step) {
        if (memory(step).yields() > 0) {
            remember(step, memory(step).withYields(0));
        }
    }

    /** Applies a vote that differs from the one that this node saw before. */
    static void changed(NodeStep step, @Nullable StoreVote before, StoreVote vote) {
        remember(step, memory(step).withChangedNanos(step.now));
        if (!StoreLease.isOwn(step, vote)) {
            remember(step, memory(step).withIdleNanos(Lease.NONE));
        }
        var offer = vote.offer();
        var wasOwn = before != null && StoreLease.isOwn(step, before) && before.number() == vote.number();
        if (wasOwn && offer != null && vote.isYielded()) {
            yielded(step, offer.cause(), vote);
        }
    }

    private static void yielded(NodeStep step, Cause cause, StoreVote vote) {
        var known = memory(step);
        remember(
                step,
                known.with()
                        .yields(known.yields() + 1)
                        .yieldedNanos(step.now)
                        .yieldedNumber(vote.number())
                        .build());
        if (step.activity == Activity.HOLDING) {
            step.releaseAll(
                    Severity.WARNING,
                    Message.of(
                            "{}: {}",
                            Message.of(MessageId.STORE_VOTE_YIELDED, step.self, vote.of()),
                            inWords(cause, step.self)));
        }
    }

    static Message inWords(Cause cause, NodeId holder) {
        return switch (cause) {
            case CUT_OFF -> Message.of("{} has lost its network", holder);
            case NO_SERVICE -> Message.of("no service runs on {}", holder);
        };
    }

    // ---- the holder -----------------------------------------------------------------------------------------------

    /** Assesses whether the holder can serve, and returns what it writes next: this renewal with its offer, or the yielded vote. */
    static StoreVote renewal(NodeStep step, ClusterStore store, StoreVote own, @Nullable VoteOffer before) {
        // A peer that has fallen silent may be the first sign of a pulled cable.
        step.peers
                .values()
                .forEach(peer -> askForRunAfter(step, peer.answeredNanos() + StoreLease.gapNanos(step.timing)));
        var other = absentPeer(step).orElse(null);
        var isIdle = other != null && !mayServe(step) && outages(step).findAny().isPresent();
        if (isIdle == (memory(step).idleNanos() == Lease.NONE)) {
            remember(step, memory(step).withIdleNanos(isIdle ? step.now : Lease.NONE));
        }
        var isCutOff = memory(step).network().hasFailure() && (isIdle || step.ownsAnyHierarchy());
        var hasGivenUp = other != null && isIdle && hasGivenUp(step, store, other);
        if (other == null || !(isCutOff || hasGivenUp)) {
            return own;
        }
        var offer = new VoteOffer(isCutOff ? Cause.CUT_OFF : Cause.NO_SERVICE, Stage.OPEN);
        if (forecast(step, other).stranded() != null) {
            return own.with(offer.at(Stage.WITHHELD));
        }
        if (!offer.at(Stage.REQUESTED).equals(before)) {
            return own.with(offer);
        }
        var failedSince = memory(step).network().failedSinceNanos().orElse(step.now);
        var from = Math.max(memory(step).changedNanos(), failedSince + LASTING_NANOS);
        askForRunAfter(step, from);
        return hasGivenUp || memory(step).network().hasFailedAfter(from)
                ? own.yieldedTo(other, offer.cause())
                : own.with(before);
    }

    /**
     * The vote that lets the other node take over at once, if this process has yielded it and nothing of it acts or can begin to. Another
     * process of this node could be a clone, whose original still acts.
     */
    static Optional<StoreVote> released(NodeStep step, StoreVote vote) {
        var offer = vote.offer();
        var hasYielded = vote.number() == memory(step).yieldedNumber() && !step.self.equals(vote.of());
        if (offer == null || offer.stage() != Stage.YIELDED || !hasYielded) {
            return Optional.empty();
        }
        var hasEnded = step.activity == Activity.EMPTY_HANDED && step.left.isEmpty() && !step.lease.runs(step.now);
        return hasEnded || !step.keeps(Safeguard.RELEASED_AFTER_RELEASE)
                ? Optional.of(vote.with(offer.at(Stage.RELEASED)))
                : Optional.empty();
    }

    /** The other node, if this one acts without it and does not reach it. Otherwise the log moves the services, one by one. */
    private static Optional<NodeId> absentPeer(NodeStep step) {
        if (step.activity != Activity.HOLDING
                || step.wish != NodeView.Wish.RUN
                || !step.keeps(Safeguard.VOTE_GOES_WHERE_SERVICE_CAN_RUN)) {
            return Optional.empty();
        }
        return step.cluster.nodes().values().stream()
                .filter(node -> !node.id().equals(step.self) && !node.presence().mayAct())
                .map(ClusterNode::id)
                .filter(id -> !step.peer(id).answeredWithin(step.timing.leaseNanos(), step.now))
                .findFirst();
    }

    /**
     * Whether a holder that runs nothing has had its turn: a service has failed here, or has waited for long. A first failure counts only
     * soon after the other node has fallen silent, when one pulled cable explains both. A later one is retried here first, because the
     * other node may be the one that no client reaches, and would keep a service that starts there.
     */
    private static boolean hasGivenUp(NodeStep step, ClusterStore store, NodeId other) {
        var patience = LEASES_OF_PATIENCE * store.timing().leaseNanos();
        var isOneFault = step.peer(other).answeredWithin(patience, step.now);
        return step.now - memory(step).idleNanos() >= patience
                || outages(step)
                        .anyMatch(placement ->
                                placement.failedOn().containsKey(step.self) && (isOneFault || placement.wasRetried()));
    }

    /**
     * Whether this node has a service that runs, or starts for the first time. A retry does not count: those of several services can overlap
     * for many minutes. Nor does a service that lacks a critical part, such as its address after a pulled cable.
     */
    private static boolean mayServe(NodeStep step) {
        var state = step.cluster;
        return Hierarchies.withPlacement(state, placement -> step.self.equals(placement.owner())).stream()
                .filter(hierarchy -> !PausedParts.lacksCriticalPart(state, hierarchy))
                .anyMatch(hierarchy -> state.placementOf(hierarchy.key()).retries() == 0
                        || hierarchy.members().stream()
                                .anyMatch(tag ->
                                        state.statusOf(tag, step.self).state().inService()));
    }

    /** The placements of the wanted services that no node has, or that lack a critical part. */
    private static Stream<Placement> outages(NodeStep step) {
        return Hierarchies.withPlacement(
                        step.cluster,
                        placement -> placement.phase() == Phase.OUT
                                || !placement.parts().pauses().isEmpty())
                .stream()
                .filter(hierarchy -> step.cluster.placementOf(hierarchy.key()).phase() == Phase.OUT
                        ? step.cluster.anyWanted(hierarchy)
                        : PausedParts.lacksCriticalPart(step.cluster, hierarchy))
                .map(hierarchy -> step.cluster.placementOf(hierarchy.key()));
    }

    private static HandoverState.Forecast forecast(NodeStep step, NodeId other) {
        var forecast = memory(step).forecast();
        if (forecast == null || forecast.index() != step.cluster.index()) {
            var stranded = TakeoverForecast.stranded(step.cluster, step.self, other);
            forecast = new HandoverState.Forecast(step.cluster.index(), stranded.orElse(null));
            remember(step, memory(step).withForecast(forecast));
        }
        return forecast;
    }

    // ---- the other node -------------------------------------------------------------------------------------------

    /** The other node's vote with this node's request, or without it again; the same vote if there is nothing to say. */
    static StoreVote answer(NodeStep step, ClusterStore store, StoreVote vote) {
        var offer = vote.offer();
        if (offer == null || step.self.equals(vote.of())) {
            return vote;
        }
        if (offer.stage() == Stage.OPEN) {
            askForRunAfter(step, memory(step).changedNanos());
        }
        var isAble = isAble(step, store, offer.cause());
        return switch (offer.stage()) {
            case OPEN -> isAble && hasChecked(step) ? vote.with(offer.at(Stage.REQUESTED)) : vote;
            case REQUESTED -> isAble ? vote : vote.with(offer.at(Stage.OPEN));
            case WITHHELD, YIELDED, RELEASED -> vote;
        };
    }

    private static boolean isAble(NodeStep step, ClusterStore store, Cause cause) {
        var known = memory(step);
        var isBetter = switch (cause) {
            case CUT_OFF -> known.network().arePassing();
            case NO_SERVICE -> !known.network().hasFailure();
        };
        return step.activity != Activity.LETTING_GO
                && step.wish == NodeView.Wish.RUN
                && !StalledNodes.hasHangingDisk(step)
                && !isHeldBack(step, store)
                && (isBetter || !step.keeps(Safeguard.VOTE_GOES_ONLY_TO_BETTER_NODE));
    }

    private static boolean hasChecked(NodeStep step) {
        return memory(step).network().haveRunAfter(memory(step).changedNanos());
    }

    private static boolean isHeldBack(NodeStep step, ClusterStore store) {
        var known = memory(step);
        var pause = store.timing().leaseNanos() << Math.clamp(known.yields() - 1, 0, MOST_DOUBLINGS);
        return known.yields() > 0
                && step.now - known.yieldedNanos() < pause
                && step.keeps(Safeguard.YIELDED_VOTE_RETURNS_SLOWLY);
    }

    // ---- both -----------------------------------------------------------------------------------------------------

    /** Asks once for a run of the checks that begins after this time. If that run is lost, the next regular one serves. */
    private static void askForRunAfter(NodeStep step, long nanos) {
        var known = memory(step);
        if (step.now > nanos && known.askedNanos() <= nanos && !known.network().haveRunAfter(nanos)) {
            remember(step, known.withAskedNanos(step.now));
            step.emit(new Effect.CheckNetwork());
        }
    }

    private static HandoverState memory(NodeStep step) {
        return step.store.handover();
    }

    private static void remember(NodeStep step, HandoverState next) {
        step.store = step.store.withHandover(next);
    }
}
