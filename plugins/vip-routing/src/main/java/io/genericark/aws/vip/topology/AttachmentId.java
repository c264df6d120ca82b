package io.genericark.aws.vip.topology;

/** The id of a transit gateway attachment, {@code tgw-attach-...}. */
public record AttachmentId(String value) implements Ec2Id {
    /**
     * Checks the prefix.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not such an id
     */
    public AttachmentId {
        if (!value.startsWith("tgw-attach-")) {
            throw new IllegalArgumentException("\"" + value + "\" is not an attachment id (tgw-attach-...)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
