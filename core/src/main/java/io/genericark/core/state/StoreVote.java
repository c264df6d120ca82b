package io.genericark.core.state;

import io.genericark.core.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Whom the vote of the shared object belongs to, as written in the object itself.
 *
 * @param of the node that has it; null while it rests
 * @param number grows each time that a node takes the vote
 * @param fromRest true when the present holder took it while it rested, not from the other node
 * @param votersVersion the voter set that an acknowledgement by the object counts for
 */
public record StoreVote(@Nullable NodeId of, long number, boolean fromRest, long votersVersion) {}
