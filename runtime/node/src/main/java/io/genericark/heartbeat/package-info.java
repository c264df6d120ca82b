/**
 * Heartbeats and their acknowledgements as UDP datagrams over all communication paths.
 *
 * <ul>
 *   <li>{@link io.genericark.heartbeat.Datagram}: the messages between nodes. Read this first.
 *   <li>{@link io.genericark.heartbeat.HeartbeatPaths}: sends on all paths, passes what arrives to a
 *       {@link io.genericark.heartbeat.HeartbeatListener}, keeps statistics for views ({@link io.genericark.heartbeat.PathStatistics}).
 *   <li>{@link io.genericark.heartbeat.PeerNews}: a short text that a part of a node shares with the same part of all others.
 *   <li>{@link io.genericark.heartbeat.DatagramCodec}: the bytes, sealed with a {@link io.genericark.keys.ClusterKey}.
 * </ul>
 *
 * <p><b>What an attacker on the network can do.</b> Without the key: only cause noise; whatever fails the MAC check is dropped and counted.
 * With a recording of genuine datagrams, replayed later or elsewhere:
 *
 * <ul>
 *   <li>A heartbeat of a round already heard, or far below the highest one, is dropped. An attacker can only delay it; the acknowledgement
 *       then names that old round, and the sender counts its lease from when it sent that round. After a restart, the receiver no longer
 *       knows what it has heard, but a recorded heartbeat names its previous incarnation: it counts as one from a node that does not hear
 *       its receiver, and is not acknowledged.
 *   <li>An acknowledgement names the sender's incarnation, the receiver's incarnation and the round. Counted twice it is the same member of
 *       the same set; for an old round it gives a lease that has already passed; for another incarnation it is ignored.
 *   <li>A nack that says that an incarnation is over names that incarnation, and an incarnation that is over never comes
 *       back: it is true whenever it is read. Any other nack only shows that the path works both ways.
 *   <li>A last will is on the network only after its incarnation has ended, so it is true whenever it is read, too.
 *   <li>A hello names its sender's incarnation and a number that grows: one that is older than the newest heard is ignored. A welcome in
 *       it is valid for one nonce of the receiver's state directory only.
 *   <li>A node that is not a peer is answered at the address that its last hello came from. A replayed one can send a few hellos
 *       elsewhere, and delay a node that is being added, until the next genuine hello arrives.
 *   <li>A datagram for another receiver or another cluster is dropped: the MAC covers both.
 * </ul>
 *
 * <p>Contents are not secret. May depend on the JDK, slf4j and the cluster keys only; independent of leases, voters and the core.
 */
@NullMarked
package io.genericark.heartbeat;

import org.jspecify.annotations.NullMarked;
