/**
 * The simulated AWS itself, without any wire protocol. Depends on nothing else here.
 *
 * <p>Read {@link io.genericark.awssim.world.AwsWorld} first: the lock and the regions. {@code Sim...} records are
 * handles for building and reading ({@link io.genericark.awssim.world.SimRegion});
 * {@link io.genericark.awssim.world.Region} is the draft that operations change ({@code ...Operations});
 * {@link io.genericark.awssim.world.PacketResult} is the result of the data plane: {@code PacketWalk} follows routes, {@code ConnectionWalk}
 * adds filters and the reply. {@link io.genericark.awssim.world.Transit} is the
 * state of transit gateways, {@link io.genericark.awssim.world.Buckets} that of S3, {@link io.genericark.awssim.world.Peering} connects two regions. Resources are immutable records; a wrong
 * request throws {@link io.genericark.awssim.world.AwsError}.
 */
@NullMarked
package io.genericark.awssim.world;

import org.jspecify.annotations.NullMarked;
