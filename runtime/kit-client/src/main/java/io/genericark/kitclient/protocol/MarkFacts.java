package io.genericark.kitclient.protocol;

import java.util.Optional;

/**
 * What the cluster knows about the data of a resource that must start only on what its last owner wrote.
 *
 * @param recorded empty before the first start
 * @param isAccepted whether an operator has chosen the data on this node, whatever its mark is
 */
public record MarkFacts(Optional<WrittenMark> recorded, boolean isAccepted) {}
