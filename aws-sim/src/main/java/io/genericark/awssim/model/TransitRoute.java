package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a transit gateway's route table. Its state is not stored: {@code Transit.stateOf} computes it.
 *
 * @param attachment its target; null drops the packets
 * @param list the prefix list that it is an entry of, if any
 */
public record TransitRoute(
        Cidr destination,
        @Nullable TransitAttachmentId attachment,
        Type type,
        @Nullable PrefixListId list) {

    public TransitRoute(Cidr destination, @Nullable TransitAttachmentId attachment, Type type) {
        this(destination, attachment, type, null);
    }

    /** How the route came to be, in AWS's words. */
    public enum Type {
        STATIC("static"),
        PROPAGATED("propagated");

        private final String wireName;

        Type(String wireName) {
            this.wireName = wireName;
        }

        public String wireName() {
            return wireName;
        }
    }
}
