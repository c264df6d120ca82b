package io.genericark.consensus;

/** A peer's current role in the consensus group. */
public enum RaftRole {
    /** Orders the commands; steps down when a majority has been silent for the election timeout. */
    LEADER,
    FOLLOWER,
    /** Hears no leader and asks for votes, until there is a quorum. */
    CANDIDATE,
    /** Has stopped, after {@link RatisConsensus#close} or a failure. */
    STOPPED
}
