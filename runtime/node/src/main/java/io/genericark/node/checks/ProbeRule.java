package io.genericark.node.checks;

import io.genericark.api.Ability;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.KitTraits;
import io.genericark.core.stop.StopContracts;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Observation;
import java.util.List;
import java.util.Optional;

/**
 * Which check may be asked whether a resource runs on a node that does not own it, and what its answer is worth. Pure.
 *
 * @param tracking what the last owner has observed
 * @param kit empty if it is made on demand, or not loaded
 */
record ProbeRule(Resource resource, Tracking tracking, Optional<KitInfo> kit, boolean mounts) {
    static ProbeRule of(ClusterState state, Resource resource, List<KitInfo> kits) {
        var name = KitCompatibility.baseName(resource.kit());
        return new ProbeRule(
                resource,
                state.trackingOf(resource.tag()),
                kits.stream()
                        .filter(each -> each.descriptor().name().equals(name))
                        .findFirst(),
                KitTraits.has(state, resource, KitTrait.MOUNT));
    }

    /** Kits that are made on demand decide that themselves. */
    boolean hasStandbyCheck() {
        return !isBlind() && (isAdapter() || has(Ability.STANDBY_CHECK));
    }

    /** A shipped kit is loaded only when it is first asked. */
    boolean mayHaveStandbyCheck() {
        return kit.isEmpty() ? !isBlind() : hasStandbyCheck();
    }

    /** The standby check of an agent or an init script is its quickCheck, which may pass for a stopped service, or start it. */
    private boolean isBlind() {
        return tracking.isKnown()
                && (tracking.check() == Tracking.Check.PROMISED || isAgent())
                && !mounts
                && !contract().isCheckTrusted();
    }

    /** Whether an error of the standby check needs no other node for comparison. Before the first start, an init script looks like any kit. */
    boolean trustsStandbyCheck() {
        return tracking.isKnown() ? !isBlind() : isDeclared() || mounts || (isAdapter() && !isAgent());
    }

    boolean trustsQuickCheck() {
        return tracking.isKnown() ? contract().isCheckTrusted() : isDeclared();
    }

    /** Whether its standby check also has errors for a replica that is down or damaged, as that of DRBD has. */
    boolean checksReplica() {
        return has(Ability.DATA_CHECK);
    }

    /** Whether a stopped service lets the check time out. */
    boolean isSilentWhenStopped() {
        return tracking.isSilentWhenStopped();
    }

    private boolean isDeclared() {
        return policy() == CheckAfterRemove.AUTO
                ? kit.filter(info -> Observation.Check.declaredBy(info.abilities()) == Observation.Check.DECLARED_ON)
                        .isPresent()
                : policy() == CheckAfterRemove.ON;
    }

    private StopContract contract() {
        return StopContracts.of(resource, tracking);
    }

    private boolean isAdapter() {
        return KitCompatibility.baseName(resource.kit()).indexOf(':') >= 0;
    }

    private boolean isAgent() {
        return resource.kit().startsWith("ocf:");
    }

    private boolean has(Ability ability) {
        return kit.filter(info -> info.abilities().contains(ability)).isPresent();
    }

    private CheckAfterRemove policy() {
        return resource.policy().checkAfterRemove();
    }
}
