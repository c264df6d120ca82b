package io.genericark.core.replica;

import io.genericark.core.replication.Position;
import io.genericark.core.replication.PrimaryReport;

/** How the kit's action for a {@link Duty} has ended. */
public sealed interface ReplicaResult {
    /** Of follow and unfollow. */
    record Done(String warning) implements ReplicaResult {}

    /** Of position; {@link Position#EMPTY} if the node has no data. */
    record At(Position position) implements ReplicaResult {}

    /** Of lead. It names only the standbys that the kit knows of. */
    record Leading(PrimaryReport report, String warning) implements ReplicaResult {}

    record Failed(String reason) implements ReplicaResult {}

    /** It did not begin or gave way to another action, and is repeated. */
    record Interrupted() implements ReplicaResult {}
}
