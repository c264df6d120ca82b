package io.genericark.aws.calls;

import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IAM role to assume for some calls, in this or another account.
 *
 * @param arn such as {@code arn:aws:iam::123456789012:role/tables}
 * @param externalId the external id, if its trust policy requires one
 * @param endpoints of STS
 */
public record Role(String arn, Optional<String> externalId, Endpoints endpoints) {

    private static final Pattern ARN = Pattern.compile("arn:aws[a-z-]*:iam::([0-9]{12}):role/\\S+");

    /**
     * Validates the ARN.
     *
     * @throws IllegalArgumentException with a message for the operator if it is not the ARN of a role
     */
    public Role {
        if (!ARN.matcher(arn).matches()) {
            throw new IllegalArgumentException(
                    "\"" + arn + "\" is not the ARN of a role (arn:aws:iam::ACCOUNT:role/NAME)");
        }
    }

    /** The parameter {@code role-external-id} of a kit that has the parameter {@code role}. */
    public static ParameterSpec externalIdParameter() {
        return ParameterSpec.optional(
                "role-external-id", ParameterType.TEXT, "external id that the role's trust policy requires");
    }

    /**
     * The role that the parameters {@code role}, {@code role-external-id} and {@code sts-endpoint} name, if any.
     *
     * @throws IllegalArgumentException with a message for the operator if one of them is invalid
     */
    public static Optional<Role> of(Parameters given) {
        Optional<String> arn = given.find("role");
        if (arn.isEmpty() && given.find("role-external-id").isPresent()) {
            throw new IllegalArgumentException(
                    "parameter role-external-id: it has no effect without the parameter role");
        }
        Endpoints endpoints = Endpoints.of(given, "sts-endpoint");
        return arn.map(it -> new Role(it, given.find("role-external-id"), endpoints));
    }

    /** The account that owns the role. */
    public String account() {
        Matcher matcher = ARN.matcher(arn);
        return matcher.matches() ? String.valueOf(matcher.group(1)) : "";
    }

    @Override
    public String toString() {
        return arn;
    }
}
