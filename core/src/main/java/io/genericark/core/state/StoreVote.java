package io.genericark.core.state;

import io.genericark.core.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The vote of the store as it is written in the shared object itself: which process holds it, or that it rests.
 *
 * @param of the node that has it; null while it rests
 * @param number grows each time that a node takes the vote
 * @param fromRest true when the present holder took it while it rested, not from another holder
 * @param votersVersion the voter set that an acknowledgement by the object counts for
 * @param incarnation the first incarnation of the process that has it; 0 while it rests, and when version 0.2.0 wrote it
 */
public record StoreVote(@Nullable NodeId of, long number, boolean fromRest, long votersVersion, long incarnation) {
    public static StoreVote resting(long number, long votersVersion) {
        return new StoreVote(null, number, false, votersVersion, 0);
    }

    /** True when exactly this process has the vote. Another one of the same name has ended, or runs on a clone of the machine. */
    public boolean isOf(NodeId node, long firstIncarnation) {
        return node.equals(of) && incarnation == firstIncarnation;
    }
}
