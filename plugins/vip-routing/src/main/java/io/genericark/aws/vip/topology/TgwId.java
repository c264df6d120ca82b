package io.genericark.aws.vip.topology;

import java.util.regex.Pattern;

/** The id of a transit gateway, {@code tgw-...}. */
public record TgwId(String value) implements Ec2Id {
    private static final Pattern OF_SOMETHING_ELSE = Pattern.compile("tgw-(attach|rtb)-.*");

    /**
     * Checks the prefix.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not such an id
     */
    public TgwId {
        if (!value.startsWith("tgw-") || OF_SOMETHING_ELSE.matcher(value).matches()) {
            throw new IllegalArgumentException("\"" + value + "\" is not a transit gateway id (tgw-...)");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
