package io.genericark.store.aws;

import io.genericark.core.Message;
import io.genericark.http.Http;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The credentials of a container's role: a task of ECS, or a pod of EKS with Pod Identity. */
final class ContainerCredentials {
    private static final Duration WITHIN = Duration.ofSeconds(1);
    private static final String OF_ECS = "http://169.254.170.2";

    /** Where credentials may come from without TLS: this machine, and the agents of ECS and EKS. */
    private static final Set<String> TRUSTED =
            Set.of("localhost", "127.0.0.1", "[::1]", "169.254.170.2", "169.254.170.23", "[fd00:ec2::23]");

    private ContainerCredentials() {}

    /** Fetches the credentials of the container's role; empty if this is not a container with a role. */
    static Optional<Credentials> find(AwsEnvironment environment) throws AwsAccessException, InterruptedException {
        Optional<String> path = environment.variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
        Optional<URI> url = path.isPresent()
                ? path.map(it -> URI.create(OF_ECS + it))
                : environment.url("AWS_CONTAINER_CREDENTIALS_FULL_URI");
        return url.isEmpty() ? Optional.empty() : Optional.of(ask(environment, url.get()));
    }

    private static Credentials ask(AwsEnvironment environment, URI url)
            throws AwsAccessException, InterruptedException {
        if (!"https".equals(url.getScheme()) && !TRUSTED.contains(url.getHost())) {
            throw AwsAccessException.noCredentials(
                    Message.of(
                            "AWS_CONTAINER_CREDENTIALS_FULL_URI is {}, and only {} are asked without TLS",
                            url,
                            TRUSTED),
                    Message.of("use an https URL"));
        }
        try {
            Http.Answer answer =
                    environment.http().send(Http.Request.bodiless("GET", url, authorization(environment), WITHIN));
            if (answer.status() == 200) {
                return CredentialsJson.read(answer.text(), "the role of this container");
            }
            throw AwsAccessException.noCredentials(
                    Message.of("{} answers {}", url, answer.status()), Message.of("check the role of the task or pod"));
        } catch (IOException e) {
            throw AwsAccessException.noCredentials(
                    Message.of("no answer from {} ({})", url, e),
                    Message.of("check the ECS agent, or the EKS Pod Identity agent"));
        }
    }

    /** The authorization header, if a token is set. Its file is read each time, because EKS replaces it. */
    private static Map<String, String> authorization(AwsEnvironment environment) throws IOException {
        Optional<String> file = environment.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE");
        Optional<String> token = file.isPresent()
                ? Optional.of(Files.readString(Path.of(file.get())).strip())
                : environment.variable("AWS_CONTAINER_AUTHORIZATION_TOKEN");
        return token.map(value -> Map.of("authorization", value)).orElse(Map.of());
    }
}
