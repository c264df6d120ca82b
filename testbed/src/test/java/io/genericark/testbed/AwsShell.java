package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.testing.ChildEnvironment;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs commands of the {@code aws} program in bash, against one simulated AWS and nothing else. */
record AwsShell(URI endpoint, Path directory) {

    /** Passes the endpoint to the AWS CLI explicitly. Older versions, such as that of Debian 12, ignore the variable and would call AWS. */
    static final String WITH_ENDPOINT = "aws() { command aws --endpoint-url \"$AWS_ENDPOINT_URL\" \"$@\"; }\n";

    /** Returns the standard output. Fails at the first command that does. */
    String run(String script, Map<String, String> variables) throws IOException, InterruptedException {
        var output = Files.createTempFile(directory, "aws", ".out");
        var errors = Files.createTempFile(directory, "aws", ".err");
        var builder = new ProcessBuilder("bash", "-eux", "-c", WITH_ENDPOINT + script)
                .directory(directory.toFile())
                .redirectError(errors.toFile())
                .redirectOutput(output.toFile());
        var environment = ChildEnvironment.clean(builder);
        environment.putAll(Map.of(
                "AWS_ENDPOINT_URL", endpoint.toString(),
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_ACCESS_KEY_ID", "operator",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_CONFIG_FILE", directory.resolve("config").toString(),
                "AWS_PAGER", ""));
        environment.putAll(variables);
        var code = builder.start().waitFor();
        var text = Files.readString(output);
        assertThat(code).as(text + Files.readString(errors)).isZero();
        return text;
    }
}
