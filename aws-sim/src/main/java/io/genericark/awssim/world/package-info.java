/**
 * The simulated AWS itself, without any wire protocol.
 *
 * <p>Read {@link AwsWorld} first: the lock and the regions. {@code Sim...} records are handles for building and
 * reading. {@link Region} is the draft that the package {@code operations} changes. {@code PacketWalk} follows routes,
 * and {@code ConnectionWalk} adds filters and the reply.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.awssim.world;
