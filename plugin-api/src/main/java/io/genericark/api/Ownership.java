package io.genericark.api;

import java.time.Instant;
import java.util.Optional;

/**
 * What the cluster's log says about the owners of a resource, when an action begins.
 *
 * @param owner the node that owns the resource; empty while no node does
 * @param lastOwner the last node on which it was in service; empty if that is not known
 * @param lastOwnerLost when that node was lost, or the resource failed there, by the clock of the node that reported it; otherwise empty
 * @param cause why the owner restores it
 */
public record Ownership(
        Optional<String> owner, Optional<String> lastOwner, Optional<Instant> lastOwnerLost, Cause cause) {
    /** The ownership of a resource outside of a cluster, where nothing is known about owners. */
    public static final Ownership UNKNOWN =
            new Ownership(Optional.empty(), Optional.empty(), Optional.empty(), Cause.START);

    /** Why a resource is restored. */
    public enum Cause {
        /** The resource was out of service. */
        START,
        /** The resource was last in service on the same node. */
        RESTART,
        /** The last owner released it in good order. */
        SWITCHOVER,
        /** The last owner was lost, or the resource failed there. */
        FAILOVER
    }
}
