package io.genericark.heartbeat;

/** The result of decoding a datagram. */
sealed interface DecodeResult {
    /**
     * Genuine: sealed with a cluster key of this node, for this node.
     *
     * @param sameKeys whether the sender holds the same cluster keys in the same order; meaningful for heartbeats only
     */
    record Accepted(Datagram datagram, boolean sameKeys) implements DecodeResult {
        Accepted(Datagram datagram) {
            this(datagram, true);
        }
    }

    /** The datagram was not accepted, for this cause. */
    record Dropped(DropCause cause) implements DecodeResult {}
}
