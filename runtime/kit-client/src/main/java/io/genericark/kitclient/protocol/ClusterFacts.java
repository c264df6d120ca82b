package io.genericark.kitclient.protocol;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.api.ReplicaWatcher;
import io.genericark.api.Replicable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the cluster's log says about the resource of an action.
 *
 * @param replication empty unless the resource has a replication policy
 * @param replica for {@link KitAction#WATCH_REPLICA}, this node's copy of the database that the resource depends on
 * @param target for {@link KitAction#PREPARE_MOVE} and the remove of a primary, the node that the resource is to move to
 * @param lostNodes the hosts of each lost node of the resource
 * @param timeouts those of the resource's policy; empty outside of a cluster
 * @param lastOwnerStopped when the resource was taken out of service on its last owner
 * @param move why the move that is being prepared is made
 * @param patience how long a restore waits before it gives way; empty if it must not
 * @param isUntouched whether the owner gets the resource back as it has left it
 * @param service what the definition of its service says about the resource
 * @param ownAddresses the IP addresses at which the other nodes reach this one
 * @param mark empty if the resource may start on any data
 */
public record ClusterFacts(
        Ownership ownership,
        Optional<Replicable.Context> replication,
        Optional<ReplicaWatcher.Replica> replica,
        Optional<String> target,
        CheckFacts check,
        Map<String, List<String>> lostNodes,
        Optional<ActionTimeouts> timeouts,
        Optional<Instant> lastOwnerStopped,
        MoveFacts move,
        Optional<Duration> patience,
        boolean isUntouched,
        ServiceFacts service,
        List<String> ownAddresses,
        Optional<MarkFacts> mark) {
    public static final ClusterFacts NONE = new ClusterFacts(Ownership.UNKNOWN, Optional.empty(), Optional.empty());

    /** Creates the facts of a cluster in which no move is prepared and no node is lost, with the default policy. */
    public ClusterFacts(
            Ownership ownership, Optional<Replicable.Context> replication, Optional<ReplicaWatcher.Replica> replica) {
        this(
                ownership,
                replication,
                replica,
                Optional.empty(),
                CheckFacts.NONE,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                MoveFacts.NONE,
                Optional.empty(),
                false,
                ServiceFacts.NONE,
                List.of(),
                Optional.empty());
    }

    /** The facts for a check that asks whether the resource runs at all. A service that fails its probe may still run. */
    public ClusterFacts withoutProbe() {
        return new ClusterFacts(
                ownership,
                replication,
                replica,
                target,
                new CheckFacts(check.policy(), check.whenStopped(), check.ranByProcesses()),
                lostNodes,
                timeouts,
                lastOwnerStopped,
                move,
                patience,
                isUntouched,
                service,
                ownAddresses,
                mark);
    }
}
