package io.genericark.aws.vip.topology;

/** The id of a route table: of a VPC, {@code rtb-...}, or of a transit gateway, {@code tgw-rtb-...}. */
public record TableId(String value) implements Ec2Id {
    /**
     * Checks the prefix.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not such an id
     */
    public TableId {
        if (!value.startsWith("rtb-") && !value.startsWith("tgw-rtb-")) {
            throw new IllegalArgumentException("\"" + value + "\" is not a route table id (rtb-... or tgw-rtb-...)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
