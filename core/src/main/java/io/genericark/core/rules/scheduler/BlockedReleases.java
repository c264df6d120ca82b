package io.genericark.core.rules.scheduler;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Safeguard;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The way back from a release that a failed stop has blocked: the owner keeps the hierarchy, and starts what it has stopped. That is always
 * safe, because no other node has had it. Only an operator's command does this, so a restart that could not stop everything is no success.
 *
 * <p>The owner continues under a new epoch. Otherwise a late report that it has released the hierarchy could complete a later move, while
 * the service runs again.
 */
public final class BlockedReleases {
    private BlockedReleases() {}

    /** What has to end before the owner can keep the hierarchy. */
    public enum Reason {
        CLUSTER_STOP,
        DRAIN,
        MOVE
    }

    /** Why a blocked release can be called off; empty if the release is not blocked, or the owner has to give up the hierarchy in any case. */
    public static Optional<Reason> reason(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        if (placement.phase() != Phase.RELEASING
                || placement.release().blocked().isEmpty()
                || !state.has(Feature.BLOCKED_RELEASE_RETURNS)) {
            return Optional.empty();
        }
        var owner = Objects.requireNonNull(state.nodes().get(placement.owner()));
        if (owner.presence() != MembershipState.JOINED || !hierarchy.isExtendedTo(owner.id(), state.resources())) {
            return Optional.empty();
        } else if (state.isStopped()) {
            return Optional.of(Reason.CLUSTER_STOP);
        } else if (ColocationConstraints.reasonToLeave(state, hierarchy, owner.id())
                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(owner.mode() == NodeMode.STANDBY ? Reason.DRAIN : Reason.MOVE);
    }

    /** Whether the hierarchy's release is blocked, and nothing but the move itself keeps it from its owner. */
    public static boolean canBeCalledOff(ClusterState state, Hierarchy hierarchy) {
        return reason(state, hierarchy).equals(Optional.of(Reason.MOVE));
    }

    /**
     * Gives the hierarchy back to its owner. False, and without effect, unless the release {@linkplain #canBeCalledOff can be called off}
     * and something is wanted.
     */
    public static boolean maybeCallOff(ClusterTransaction tx, Hierarchy hierarchy) {
        if (!tx.keeps(Safeguard.BLOCKED_RELEASE_RETURNS)
                || !hierarchy.isAnyWanted(tx.resources)
                || !canBeCalledOff(tx.state(), hierarchy)) {
            return false;
        }
        var placement = tx.placement(hierarchy);
        var owner = Objects.requireNonNull(placement.owner());
        var epoch = tx.keeps(Safeguard.RETURN_HAS_NEW_EPOCH) ? ++tx.epoch : placement.epoch();
        var why = Message.of("its blocked stop was called off");
        tx.placement(
                hierarchy,
                placement
                        .cleared(owner)
                        .withRelease(placement.release().unconfirmed())
                        .adopted(placement.incarnation(), epoch, why, tx.atMillis));
        AutomaticSwitchback.chosen(tx, hierarchy, owner);
        Handovers.chosen(tx, hierarchy, owner);
        tx.info(hierarchy.name(), MessageId.BLOCKED_SERVICE_RETURNS, hierarchy.name(), owner, epoch, why);
        return true;
    }

    public static void callOffAll(ClusterTransaction tx, Predicate<Placement> which) {
        Hierarchies.withPlacement(tx.state(), which).forEach(hierarchy -> maybeCallOff(tx, hierarchy));
    }
}
