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
 * @param incarnation the first incarnation of the process that has it; 0 while it rests or is yielded, or if the stored vote names none
 * @param offer null unless its holder cannot serve
 */
public record StoreVote(
        @Nullable NodeId of,
        long number,
        boolean fromRest,
        long votersVersion,
        long incarnation,
        @Nullable VoteOffer offer) {
    public StoreVote(@Nullable NodeId of, long number, boolean fromRest, long votersVersion, long incarnation) {
        this(of, number, fromRest, votersVersion, incarnation, null);
    }

    public static StoreVote resting(long number, long votersVersion) {
        return new StoreVote(null, number, false, votersVersion, 0);
    }

    /** True when exactly this process has the vote. Another one of the same name has ended, or runs on a clone of the machine. */
    public boolean isOf(NodeId node, long firstIncarnation) {
        return node.equals(of) && incarnation == firstIncarnation;
    }

    public StoreVote with(@Nullable VoteOffer next) {
        return new StoreVote(of, number, fromRest, votersVersion, incarnation, next);
    }

    /** Names the other node, but no process of it. So nothing acts by this vote, or commits with it, until a node takes it. */
    public StoreVote yieldedTo(NodeId other, VoteOffer.Cause cause) {
        return new StoreVote(other, number, false, votersVersion, 0, new VoteOffer(cause, VoteOffer.Stage.YIELDED));
    }

    public boolean isYielded() {
        return isAt(VoteOffer.Stage.YIELDED) || isAt(VoteOffer.Stage.RELEASED);
    }

    /** True when there is an offer, and it has come this far. */
    public boolean isAt(VoteOffer.Stage stage) {
        return offer != null && offer.stage() == stage;
    }
}
