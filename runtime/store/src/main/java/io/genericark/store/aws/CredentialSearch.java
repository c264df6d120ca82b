package io.genericark.store.aws;

import java.util.List;
import java.util.Optional;

/**
 * Looks for credentials where the AWS SDKs do, in their order: environment variables, the profile, the container's role, the instance's
 * role. Blocks for some seconds at most.
 */
final class CredentialSearch {
    private static final String DEFAULT_PROFILE = "default";

    /** Settings with which the SDKs would call further services. */
    private static final List<String> NOT_READ =
            List.of("role_arn", "credential_process", "sso_session", "sso_start_url");

    private final AwsEnvironment environment;
    private final Optional<String> profile;

    /** With a profile, only that one is used. */
    CredentialSearch(AwsEnvironment environment, Optional<String> profile) {
        this.environment = environment;
        this.profile = profile;
    }

    Credentials find() throws AwsAccessException, InterruptedException {
        if (profile.isPresent()) {
            return ofProfile(profile.get());
        }
        if (environment.variable("AWS_ACCESS_KEY_ID").isPresent()) {
            return ofVariables();
        }
        if (environment.variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            throw AwsAccessException.noCredentials(
                    "the variable AWS_WEB_IDENTITY_TOKEN_FILE is set, and Generic ARK does not read it",
                    "use EKS Pod Identity, or the role of the instance without that variable");
        }
        Optional<String> named = environment.variable("AWS_PROFILE");
        if (named.isPresent() || hasDefaultProfile()) {
            return ofProfile(named.orElse(DEFAULT_PROFILE));
        }
        Optional<Credentials> container = ContainerCredentials.find(environment);
        return container.isPresent() ? container.get() : new InstanceMetadata(environment).credentials();
    }

    private Credentials ofVariables() throws AwsAccessException {
        return new Credentials(
                environment.variable("AWS_ACCESS_KEY_ID").orElseThrow(),
                environment
                        .variable("AWS_SECRET_ACCESS_KEY")
                        .orElseThrow(() -> AwsAccessException.noCredentials(
                                "AWS_ACCESS_KEY_ID is set, but not AWS_SECRET_ACCESS_KEY",
                                "set both for the node's service")),
                environment.variable("AWS_SESSION_TOKEN"),
                Optional.empty(),
                "the variable AWS_ACCESS_KEY_ID");
    }

    /** A default profile may also be there for the region only. */
    private boolean hasDefaultProfile() throws AwsAccessException {
        Profiles profiles = Profiles.read(environment);
        return profiles.find(DEFAULT_PROFILE, "aws_access_key_id").isPresent()
                || NOT_READ.stream()
                        .anyMatch(name -> profiles.find(DEFAULT_PROFILE, name).isPresent());
    }

    private Credentials ofProfile(String name) throws AwsAccessException {
        Profiles profiles = Profiles.read(environment);
        String origin = "the profile " + name + " in " + profiles.credentialsFile();
        Optional<String> key = profiles.find(name, "aws_access_key_id");
        Optional<String> secret = profiles.find(name, "aws_secret_access_key");
        if (key.isPresent() && secret.isPresent()) {
            return new Credentials(
                    key.get(), secret.get(), profiles.find(name, "aws_session_token"), Optional.empty(), origin);
        }
        Optional<String> notRead = NOT_READ.stream()
                .filter(setting -> profiles.find(name, setting).isPresent())
                .findFirst();
        throw AwsAccessException.noCredentials(
                notRead.map(setting -> "the profile " + name + " uses " + setting + ", which Generic ARK does not read")
                        .orElse("there are no keys in " + origin),
                "write aws_access_key_id and aws_secret_access_key into it, or use the role of the instance");
    }
}
