package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.Position;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The copy of a {@link ReplicatedDatabase} on one machine: a list of writes on its disk, and the server that may run on it. */
final class DatabaseCopy {
    /** @param epoch the term of the primary that made it */
    record Write(long epoch, long number) {}

    enum Role {
        STOPPED,
        STANDBY,
        PRIMARY
    }

    /** The identity of the copy's data; empty if it has none. */
    String identity = "";

    final List<Write> writes = new ArrayList<>();
    Role role = Role.STOPPED;

    /** For a standby, the node that it receives from; {@link #acknowledges} says whether it may acknowledge. */
    @Nullable
    NodeId source;

    boolean acknowledges;

    /** The term in which this copy is the primary. */
    long term;

    Acknowledgers waitsFor = Acknowledgers.NONE;
    int acknowledged;

    Position position() {
        return identity.isEmpty()
                ? Position.EMPTY
                : new Position(identity, writes.getLast().epoch(), writes.size());
    }

    /** How many writes both have. Each write is made once, so the same write has the same past everywhere. */
    int shared(DatabaseCopy other) {
        var count = Math.min(writes.size(), other.writes.size());
        while (count > 0 && !writes.get(count - 1).equals(other.writes.get(count - 1))) {
            count--;
        }
        return count;
    }

    boolean isPrefixOf(DatabaseCopy other) {
        return !identity.isEmpty() && shared(other) == writes.size();
    }

    void stop() {
        role = Role.STOPPED;
        source = null;
    }

    void replace(String newIdentity, List<Write> newWrites) {
        stop();
        identity = newIdentity;
        writes.clear();
        writes.addAll(newWrites);
    }
}
