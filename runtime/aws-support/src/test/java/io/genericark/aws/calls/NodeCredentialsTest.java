package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Severity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** A write of a node whose only source of credentials is its metadata service. */
@Isolated("the SDK reads that service's settings from system properties")
class NodeCredentialsTest {
    private static final String ENDPOINT = SdkSystemSetting.AWS_EC2_METADATA_SERVICE_ENDPOINT.property();
    private static final String DISABLED = SdkSystemSetting.AWS_EC2_METADATA_DISABLED.property();

    @AfterEach
    void reset() {
        System.clearProperty(ENDPOINT);
        System.clearProperty(DISABLED);
    }

    private static KitException failure(HttpHandler metadata) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", metadata);
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        System.setProperty(ENDPOINT, endpoint.toString());
        try (var clients = new AwsClients()) {
            Ec2Client ec2 = clients.writer(
                    Ec2Client.class, Ec2Client::builder, new AwsClients.Place("ap-northeast-1", Optional.of(endpoint)));
            return catchThrowableOfType(
                    KitException.class,
                    () -> AwsCall.write("ec2:ReplaceRoute", "ap-northeast-1", "nothing was written")
                            .run(() -> ec2.replaceRoute(route -> route.routeTableId("rtb-1"))));
        } finally {
            var _ = Thread.interrupted();
            server.stop(0);
        }
    }

    private static HttpHandler answering(int status) {
        return exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        };
    }

    private static void assertPasses(KitException failure) {
        assertThat(failure.kind()).as(failure.why()).isEqualTo(Kind.TRANSIENT);
        assertThat(PreflightFindings.unseen(failure).severity()).isEqualTo(Severity.UNKNOWN);
        assertThat(failure.next()).doesNotContain("attach");
    }

    @Test
    @DisplayName("an interrupted fetch is retried, and unknown in a preflight")
    void interrupted() throws IOException {
        Thread caller = Thread.currentThread();

        assertPasses(failure(exchange -> {
            caller.interrupt();
            answering(404).handle(exchange);
        }));
    }

    @Test
    @DisplayName("a fetch that times out is retried, and unknown in a preflight")
    void timedOut() throws IOException {
        assertPasses(failure(_ -> {}));
    }

    @Test
    @DisplayName("a throttled fetch is retried, and unknown in a preflight")
    void throttled() throws IOException {
        assertPasses(failure(answering(429)));
    }

    @Test
    @DisplayName("a missing instance profile is an error of a preflight, and a restore waits for one")
    void noProfile() throws IOException {
        KitException failure = failure(answering(404));

        assertThat(failure.kind()).isEqualTo(Kind.TRANSIENT);
        assertThat(PreflightFindings.unseen(failure).severity()).isEqualTo(Severity.ERROR);
        assertThat(failure.next()).contains("attach an instance profile");
    }

    @Test
    @DisplayName("without the metadata service, missing credentials are final")
    void disabled() throws IOException {
        System.setProperty(DISABLED, "true");
        KitException failure = failure(answering(404));

        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
        assertThat(failure.why()).startsWith("this node has no AWS credentials");
    }
}
