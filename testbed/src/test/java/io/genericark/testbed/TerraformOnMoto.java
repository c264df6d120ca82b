package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.require;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.demo.cluster.FreePorts;
import io.genericark.testing.ChildEnvironment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * Runs {@code terraform} with the real AWS provider, and {@code aws}, against a moto stand-in of its own and nothing else. The test is
 * skipped unless {@code ARK_TERRAFORM_PROVIDER} names the directory of the provider's executable.
 */
final class TerraformOnMoto implements AutoCloseable {
    private static final Path ROOT = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));

    private final Path directory;
    private final int port = new FreePorts().next();
    private final Process moto;

    /** Scripts run in this directory. */
    TerraformOnMoto(Path directory) throws IOException {
        this.directory = directory;
        var provider = System.getenv().getOrDefault("ARK_TERRAFORM_PROVIDER", "");
        require(!provider.isEmpty(), "ARK_TERRAFORM_PROVIDER is not set; see testbed/aws-live/README.md");
        requireProgram("aws", "awscli");
        // With an override, Terraform needs no registry and does not hash a gigabyte in each command.
        Files.writeString(directory.resolve("terraformrc"), """
                provider_installation {
                  dev_overrides { "hashicorp/aws" = "%s" }
                }
                """.formatted(provider));
        Files.createFile(directory.resolve("empty"));
        moto = new ProcessBuilder(
                        "python3",
                        "-B",
                        ROOT.resolve("testbed/moto/moto_plus.py").toString(),
                        "-p",
                        "" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("moto.log").toFile())
                .start();
    }

    /** Waits until the stand-in accepts connections. */
    void awaitStandIn() throws IOException {
        await().atMost(Duration.ofMinutes(3)).ignoreExceptions().until(() -> !moto.isAlive() || accepts());
        assertThat(moto.isAlive())
                .as(Files.readString(directory.resolve("moto.log")))
                .isTrue();
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + port);
    }

    private boolean accepts() throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    /** Runs a script in bash, with this checkout in {@code $ROOT}, and returns its output. Fails at the first command that does. */
    String run(String script) throws IOException, InterruptedException {
        var output = Files.createTempFile(directory, "script", ".out");
        var errors = Files.createTempFile(directory, "script", ".err");
        var builder = new ProcessBuilder("bash", "-eux", "-o", "pipefail", "-c", AwsShell.WITH_ENDPOINT + script)
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        confine(ChildEnvironment.clean(builder));
        var code = builder.start().waitFor();
        var text = Files.readString(output).strip();
        assertThat(code).as(text + "\n" + Files.readString(errors)).isZero();
        return text;
    }

    private void confine(Map<String, String> environment) {
        var endpoint = endpoint().toString();
        var empty = directory.resolve("empty").toString();
        environment.keySet().removeIf(name -> name.startsWith("TF_"));
        environment.putAll(Map.of(
                "AWS_ENDPOINT_URL", endpoint,
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_ACCESS_KEY_ID", "operator",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "AWS_CONFIG_FILE", empty,
                "AWS_SHARED_CREDENTIALS_FILE", empty,
                "AWS_DEFAULT_REGION", "eu-west-1",
                "AWS_DEFAULT_OUTPUT", "text",
                "AWS_MAX_ATTEMPTS", "2",
                "AWS_PAGER", ""));
        // S3 Control puts the account in front of the endpoint's host. As the proxy, the stand-in gets those requests,
        // too.
        environment.putAll(Map.of("HTTP_PROXY", endpoint, "HTTPS_PROXY", endpoint, "NO_PROXY", "127.0.0.1"));
        environment.putAll(Map.of(
                "ROOT", ROOT.toString(),
                "CHECKPOINT_DISABLE", "1",
                "TF_CLI_CONFIG_FILE", directory.resolve("terraformrc").toString(),
                "TF_CLI_ARGS", "-no-color",
                "TF_INPUT", "0",
                "TF_VAR_region", "eu-west-1"));
    }

    @Override
    public void close() {
        moto.destroy();
        moto.onExit().join();
    }
}
