package io.genericark.node.alert;

import io.genericark.alert.NoticeId;
import io.genericark.core.state.ClusterState;

/**
 * The moment after a command of the log.
 *
 * @param atMillis when the command was submitted, which is the same on every node
 * @param now by this node's boot clock
 * @param resumedIndex the log index before which this node has missed commands
 */
record LogPoint(ClusterState state, long atMillis, long now, long resumedIndex) {
    /** The clocks of two nodes may differ a little. */
    private static final long TOLERANCE_MILLIS = 1_000;

    NoticeId notice(String about) {
        return NoticeId.of(state.index(), about);
    }

    /** Whether any node may have seen so much time pass since this time of the log. */
    boolean mayBeAfter(long sinceMillis, long millis) {
        return atMillis - sinceMillis >= millis - TOLERANCE_MILLIS;
    }

    /** How certain an incident id is that is made from this log index: it is a guess if this node has missed that command. */
    Incident.Certainty certainty(long index) {
        return index <= resumedIndex ? Incident.Certainty.GUESSED : Incident.Certainty.DERIVED;
    }
}
