package io.genericark.store;

import io.genericark.core.state.StoreVote;
import io.genericark.store.voter.VoterState;
import java.util.UUID;

/**
 * What the shared object holds.
 *
 * @param store names this store; a new object gets a new name
 * @param writes counts every write, so no two versions are alike, and an old copy that somebody has put back is recognised
 * @param vote whom its vote belongs to
 * @param raft its part in the log
 */
public record StoreRecord(UUID store, long writes, StoreVote vote, VoterState raft) {
    /** As it is made for a new cluster. */
    public static StoreRecord first(UUID store, long votersVersion) {
        return new StoreRecord(store, 1, new StoreVote(null, 0, false, votersVersion), VoterState.EMPTY);
    }

    public StoreRecord next(StoreVote newVote) {
        return new StoreRecord(store, writes + 1, newVote, raft);
    }

    public StoreRecord next(VoterState newRaft) {
        return new StoreRecord(store, writes + 1, vote, newRaft);
    }
}
