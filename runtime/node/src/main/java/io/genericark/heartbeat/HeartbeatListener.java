package io.genericark.heartbeat;

import java.net.InetSocketAddress;

/** Receives genuine datagrams. */
@FunctionalInterface
public interface HeartbeatListener {
    /**
     * A datagram has arrived. Called on a receiving thread, concurrently for different paths; must only pass the value on. A heartbeat
     * comes once per round, over whichever path was first; an acknowledgement may come once per path.
     *
     * @param receivedBoottimeNanos when it was taken from the socket, by this node's boottime clock
     */
    void heard(Datagram datagram, long receivedBoottimeNanos);

    /**
     * Whether a datagram under the name of a peer counts. One that does not leaves no trace. Called on a receiving thread, before
     * {@link #heard}; must not block.
     *
     * @param sender where it came from, which address translation may have changed
     * @param expected where this path sends to that peer
     */
    default boolean admits(
            Datagram datagram, InetSocketAddress sender, InetSocketAddress expected, long receivedBoottimeNanos) {
        return true;
    }

    /**
     * Whether to answer a node that is not among the peers. Then it is heard like a peer, and reached at the address that it greets from.
     */
    default boolean answers(Datagram.Hello stranger) {
        return false;
    }
}
