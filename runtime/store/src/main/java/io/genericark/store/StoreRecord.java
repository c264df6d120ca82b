package io.genericark.store;

import io.genericark.core.state.Lineage;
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
 * @param lineage the longest history that a writer had applied
 */
public record StoreRecord(UUID store, long writes, StoreVote vote, VoterState raft, Lineage lineage) {
    /** The record with which the store of a new cluster begins. */
    public static StoreRecord first(UUID store, long votersVersion) {
        return new StoreRecord(store, 1, StoreVote.resting(0, votersVersion), VoterState.EMPTY, Lineage.NONE);
    }

    public StoreRecord next(StoreVote newVote) {
        return new StoreRecord(store, writes + 1, newVote, raft, lineage);
    }

    public StoreRecord next(VoterState newRaft) {
        return new StoreRecord(store, writes + 1, vote, newRaft, lineage);
    }

    public StoreRecord with(Lineage other) {
        return new StoreRecord(store, writes, vote, raft, other);
    }
}
