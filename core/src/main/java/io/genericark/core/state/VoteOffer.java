package io.genericark.core.state;

/**
 * What two nodes that do not reach each other tell each other through the store, while the holder of its vote cannot serve. The store's
 * object keeps the constants by their position, so add new ones at the end.
 */
public record VoteOffer(Cause cause, Stage stage) {
    /** Why the holder cannot serve. */
    public enum Cause {
        /** A check of its network fails. */
        CUT_OFF,
        /** Services are wanted, and none runs there. */
        NO_SERVICE
    }

    /** How far the handover has come. */
    public enum Stage {
        /** The holder keeps the vote all the same. */
        WITHHELD,
        /** The other node may ask for the vote. */
        OPEN,
        /** The other node has asked for it. */
        REQUESTED,
        /** The vote names the other node, but no process of it yet. */
        YIELDED,
        /** The same, and the last holder has released everything. */
        RELEASED
    }

    public VoteOffer at(Stage next) {
        return new VoteOffer(cause, next);
    }
}
