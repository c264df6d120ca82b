package io.genericark.awssim.model;

/**
 * A KMS key that encrypts volumes. It treats all callers alike.
 *
 * @param arn such as {@code arn:aws:kms:eu-west-1:123456789012:key/1}
 */
public record KmsKey(String arn, Access access) {

    /** What decides whether EC2 may use the key for a caller. */
    public enum Access {
        /** The key that AWS manages: it needs no permission. */
        AWS_MANAGED,
        /** The caller's own policies allow {@code kms:CreateGrant}. */
        BY_IAM,
        /** The key's policy allows it, which IAM's simulator does not see. */
        BY_KEY_POLICY,
        /** The caller may only read it and its policy. */
        NONE,
        /** The caller's policies allow it, but the key is disabled. */
        DISABLED
    }

    public boolean isUsable() {
        return access != Access.NONE && access != Access.DISABLED;
    }

    /** Whether the caller's own policies allow an action on it, such as {@code CreateGrant}. */
    public boolean iamAllows(String action) {
        return switch (access) {
            case BY_IAM, DISABLED -> true;
            case AWS_MANAGED, NONE, BY_KEY_POLICY -> action.equals("DescribeKey") || action.equals("GetKeyPolicy");
        };
    }
}
