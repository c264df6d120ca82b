package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import org.jspecify.annotations.Nullable;

/**
 * A transit gateway table's route to all entries of a prefix list.
 *
 * @param attachment its target; null drops the packets
 */
public record TransitReference(PrefixListId list, @Nullable TransitAttachmentId attachment, TimedState course) {}
