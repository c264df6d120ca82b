package io.genericark.core.state;

import io.genericark.core.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The last time that an operator has set or deleted a secret on all nodes. It says nothing about the value, which nodes get from each other.
 *
 * @param index of that command
 * @param version a random name for the value
 * @param deletedOn the members at the time of a deletion, so that a node which is added later keeps a file of that name; otherwise empty
 */
public record SecretChange(long index, String version, SortedSet<NodeId> deletedOn) {
    public SecretChange {
        deletedOn = Collections.unmodifiableSortedSet(new TreeSet<>(deletedOn));
    }

    public boolean isDeletion() {
        return !deletedOn.isEmpty();
    }
}
