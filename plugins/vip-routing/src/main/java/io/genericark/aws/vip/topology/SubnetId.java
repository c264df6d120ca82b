package io.genericark.aws.vip.topology;

/** The id of a subnet, {@code subnet-...}. */
public record SubnetId(String value) implements Ec2Id {
    /**
     * Checks the prefix.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not such an id
     */
    public SubnetId {
        if (!value.startsWith("subnet-")) {
            throw new IllegalArgumentException("\"" + value + "\" is not a subnet id (subnet-...)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
