package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.http.Http;
import io.genericark.http.JdkHttp;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * Where a process finds its settings for AWS: environment variables, the files below the home directory, the metadata service behind
 * {@code http}.
 *
 * @param keysFile where the store's own keys are, if that file exists
 */
public record AwsEnvironment(
        Map<String, String> variables, Path home, InstantSource clock, Http http, Optional<Path> keysFile) {

    /** Creates an environment that has no access to a node's secrets. */
    public AwsEnvironment(Map<String, String> variables, Path home, InstantSource clock, Http http) {
        this(variables, home, clock, http, Optional.empty());
    }

    /** A copy that also looks for access keys in this secrets directory of a node. */
    public AwsEnvironment withSecrets(Path directory) {
        return new AwsEnvironment(variables, home, clock, http, Optional.of(directory.resolve(KeysFile.NAME)));
    }

    /** The environment of this process. Not for tests: without other settings it leads to the real metadata service and to AWS. */
    public static AwsEnvironment ofThisProcess() {
        Map<String, String> variables = System.getenv();
        Path home = Path.of(Optional.ofNullable(variables.get("HOME"))
                .orElse(String.valueOf(System.getProperty("user.home", "/"))));
        return new AwsEnvironment(variables, home, Clock.systemUTC(), new JdkHttp(variables));
    }

    /** The value of a variable; empty if it is not set, or blank. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** The http or https URL that a variable has, without a slash at its end. */
    public Optional<URI> url(String name) throws AwsAccessException {
        Optional<String> text = variable(name).map(value -> value.replaceFirst("/+$", ""));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            URI url = URI.create(text.get());
            if (url.getHost() != null && String.valueOf(url.getScheme()).matches("https?")) {
                return Optional.of(url);
            }
        } catch (IllegalArgumentException e) {
            // refused below
        }
        throw new AwsAccessException(Diagnostic.error(
                Message.of("AWS cannot be called"),
                Message.of("the environment variable {} is '{}', which is not a URL", name, text.get()),
                Message.of("set it to a URL such as https://s3.example:9000, or unset it, for the node's service")));
    }

    /** Whether a variable says {@code true}. */
    public boolean isTrue(String name) {
        return variable(name).filter("true"::equalsIgnoreCase).isPresent();
    }
}
