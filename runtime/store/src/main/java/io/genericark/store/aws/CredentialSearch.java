package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Looks for credentials in the {@link KeysFile}, and then where the AWS SDKs do, in their order: environment variables, the profile, the
 * container's role, the instance's role. Thread-safe.
 */
final class CredentialSearch {
    private static final String DEFAULT_PROFILE = "default";
    private static final String KEY = "aws_access_key_id";
    private static final String PROCESS = "credential_process";

    /** Settings with which the SDKs would call further services. */
    private static final List<String> NOT_READ = List.of("role_arn", "sso_session", "sso_start_url");

    private final AwsEnvironment environment;
    private final Optional<String> profile;
    private final CredentialProcess process;

    /** @param profile if present, the only source of credentials that is used */
    CredentialSearch(AwsEnvironment environment, Optional<String> profile) {
        this.environment = environment;
        this.profile = profile;
        this.process = new CredentialProcess(environment.clock(), CredentialProcess.LIMIT);
    }

    /** Blocks for some seconds at most, or for {@code patience} if a program gives the credentials. */
    Credentials find(Duration patience) throws AwsAccessException, InterruptedException {
        if (profile.isPresent()) {
            return ofProfile(profile.get(), patience);
        }
        Optional<Credentials> own = ofKeysFile(patience);
        if (own.isPresent()) {
            return own.get();
        }
        if (environment.variable("AWS_ACCESS_KEY_ID").isPresent()) {
            return ofVariables();
        }
        if (environment.variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            throw AwsAccessException.noCredentials(
                    Message.of("the variable AWS_WEB_IDENTITY_TOKEN_FILE is set, and Generic ARK does not read it"),
                    Message.of("use EKS Pod Identity, or the role of the instance without that variable"));
        }
        Optional<String> named = environment.variable("AWS_PROFILE");
        if (named.isPresent() || hasDefaultProfile()) {
            return ofProfile(named.orElse(DEFAULT_PROFILE), patience);
        }
        Optional<Credentials> container = ContainerCredentials.find(environment);
        return container.isPresent() ? container.get() : ofInstance();
    }

    private Optional<Credentials> ofKeysFile(Duration patience) throws AwsAccessException, InterruptedException {
        if (environment.keysFile().isEmpty()) {
            return Optional.empty();
        }
        Path file = environment.keysFile().get();
        Optional<Map<String, String>> settings = KeysFile.read(file);
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        Function<String, Optional<String>> setting =
                name -> Optional.ofNullable(settings.get().get(name)).filter(value -> !value.isEmpty());
        return Optional.of(of(setting, file.toString(), patience)
                .orElseThrow(() -> AwsAccessException.noCredentials(
                        Message.of("there are no keys in {}", file),
                        Message.of(
                                "write the lines aws_access_key_id=KEY and aws_secret_access_key=SECRET into {}, with mode 0600",
                                file))));
    }

    /** The credentials of the instance's role. This is the last source, so its failure also says where keys belong. */
    private Credentials ofInstance() throws AwsAccessException, InterruptedException {
        try {
            return new InstanceMetadata(environment).credentials();
        } catch (AwsAccessException e) {
            Path file = environment.keysFile().orElseThrow(() -> e);
            throw new AwsAccessException(
                    Diagnostic.error(
                            Message.of("the store has no keys in {}, and none from an EC2 instance role", file),
                            e.problem().reason(),
                            Message.of(
                                    "write the lines aws_access_key_id=KEY and aws_secret_access_key=SECRET into {}, with mode 0600; on EC2,"
                                            + " attach a role and enable IMDSv2 instead",
                                    file)),
                    e);
        }
    }

    private Credentials ofVariables() throws AwsAccessException {
        return new Credentials(
                environment.variable("AWS_ACCESS_KEY_ID").orElseThrow(),
                environment
                        .variable("AWS_SECRET_ACCESS_KEY")
                        .orElseThrow(() -> AwsAccessException.noCredentials(
                                Message.of("AWS_ACCESS_KEY_ID is set, but not AWS_SECRET_ACCESS_KEY"),
                                Message.of("set both for the node's service"))),
                environment.variable("AWS_SESSION_TOKEN"),
                Optional.empty(),
                "the variable AWS_ACCESS_KEY_ID");
    }

    /** Whether the default profile has a source of credentials. It may also exist for the region only. */
    private boolean hasDefaultProfile() throws AwsAccessException {
        Profiles profiles = Profiles.read(environment);
        return profiles.find(DEFAULT_PROFILE, KEY).isPresent()
                || profiles.find(DEFAULT_PROFILE, PROCESS).isPresent()
                || NOT_READ.stream()
                        .anyMatch(name -> profiles.find(DEFAULT_PROFILE, name).isPresent());
    }

    private Credentials ofProfile(String name, Duration patience) throws AwsAccessException, InterruptedException {
        Profiles profiles = Profiles.read(environment);
        Function<String, Optional<String>> setting = key -> profiles.find(name, key);
        String origin = "the profile " + name + " in " + profiles.fileWith(name, KEY, PROCESS);
        return of(setting, origin, patience)
                .orElseThrow(
                        () -> AwsAccessException.noCredentials(
                                notRead(setting)
                                        .map(key -> Message.of(
                                                "the profile {} uses {}, which Generic ARK does not read", name, key))
                                        .orElse(Message.of("there are no keys in {}", origin)),
                                Message.of(
                                        "write aws_access_key_id and aws_secret_access_key into it, or use the role of the instance")));
    }

    /** The credentials that a profile's settings give. Empty if they name no keys and no program, or need more than the program's keys. */
    private Optional<Credentials> of(Function<String, Optional<String>> setting, String origin, Duration patience)
            throws AwsAccessException, InterruptedException {
        Optional<String> key = setting.apply(KEY);
        Optional<String> secret = setting.apply("aws_secret_access_key");
        if (key.isPresent() && secret.isPresent()) {
            return Optional.of(new Credentials(
                            key.get(), secret.get(), setting.apply("aws_session_token"), Optional.empty(), origin))
                    .filter(Credentials::fitInHeaders);
        }
        Optional<String> command = setting.apply(PROCESS);
        return command.isPresent() && setting.apply("role_arn").isEmpty()
                ? Optional.of(process.credentials(command.get(), origin, patience))
                : Optional.empty();
    }

    private static Optional<String> notRead(Function<String, Optional<String>> setting) {
        return NOT_READ.stream().filter(name -> setting.apply(name).isPresent()).findFirst();
    }
}
