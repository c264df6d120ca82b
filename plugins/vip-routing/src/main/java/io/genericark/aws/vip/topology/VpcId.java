package io.genericark.aws.vip.topology;

/** The id of a VPC, {@code vpc-...}. */
public record VpcId(String value) implements Ec2Id {
    /**
     * Checks the prefix.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not such an id
     */
    public VpcId {
        if (!value.startsWith("vpc-")) {
            throw new IllegalArgumentException("\"" + value + "\" is not a VPC id (vpc-...)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
