package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import org.jspecify.annotations.Nullable;

/**
 * Why a node does not get a hierarchy.
 *
 * @param why a clause in which "it" is that node
 */
public record Obstacle(Kind kind, Message why) {
    /** The kinds of obstacles, in the order in which {@link Candidates} looks for them. */
    public enum Kind {
        /** The node is a witness, or does not exist. */
        RUNS_NO_SERVICES,
        CLUSTER_STOPPED,
        /** The node has not joined, is stopping, has stopped or is lost, or its quorum is ending. */
        AWAY,
        /** The node is drained or in maintenance. */
        WITHDRAWN,
        NOT_EXTENDED,
        DATA,
        /** The node starts nothing until it has released what an earlier incarnation has left. */
        OWN_LEFTOVERS,
        /** A part of the hierarchy may still run on another node. */
        MAY_RUN_ELSEWHERE,
        COLOCATION,
        /** The hierarchy is in maintenance, and waits for another node. */
        MAINTENANCE,
        KIT,
        FAILOVER_POLICY
    }

    /** Returns null if there is no reason. */
    static @Nullable Obstacle of(Kind kind, @Nullable Message why) {
        return why == null ? null : new Obstacle(kind, why);
    }

    static @Nullable Message inWords(@Nullable Obstacle obstacle) {
        return obstacle == null ? null : obstacle.why;
    }
}
