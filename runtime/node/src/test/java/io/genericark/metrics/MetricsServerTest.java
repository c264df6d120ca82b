package io.genericark.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.admin.NodeReport.Quorum;
import io.genericark.config.HostPort;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MetricsServerTest {
    /** What Prometheus sends. */
    private static final String PROMETHEUS = "application/openmetrics-text;version=1.0.0,"
            + "application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

    private final SmallCluster cluster = new SmallCluster();
    private final AtomicInteger made = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final MetricsServer server = at(0);
    private final HttpClient client = HttpClient.newHttpClient();

    private MetricsServer at(int port) {
        return new MetricsServer(new HostPort("127.0.0.1", port), this::metrics, nanos::get);
    }

    private MetricSnapshots metrics() {
        made.incrementAndGet();
        return cluster.metrics(SmallCluster.A, Quorum.YES);
    }

    @BeforeEach
    void open() throws IOException {
        server.renew();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
    }

    private HttpResponse<String> answer(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Test
    void prometheusGetsOpenMetricsAndEverybodyElseTheOlderFormat() throws Exception {
        var toPrometheus = answer(get("/metrics").header("Accept", PROMETHEUS));
        assertThat(header(toPrometheus, "Content-Type"))
                .isEqualTo("application/openmetrics-text; version=1.0.0; charset=utf-8");
        assertThat(toPrometheus.body())
                .contains("# TYPE ark_lease_renewals counter\n", "ark_lease_renewals_total{")
                .endsWith("# EOF\n");
        var toPeople = answer(get("/metrics"));
        assertThat(header(toPeople, "Content-Type")).startsWith("text/plain; version=0.0.4");
        assertThat(toPeople.body()).contains("# TYPE ark_lease_renewals_total counter\n");
    }

    @Test
    void theTextIsCompressedOnRequest() throws Exception {
        var request = get("/metrics").header("Accept-Encoding", "deflate, gzip").build();
        var response = client.send(request, BodyHandlers.ofByteArray());
        assertThat(header(response, "Content-Encoding")).isEqualTo("gzip");
        try (var text = new GZIPInputStream(new ByteArrayInputStream(response.body()))) {
            assertThat(new String(text.readAllBytes(), UTF_8)).contains("ark_quorum{");
        }
    }

    @Test
    void anythingElseNamesThePath() throws Exception {
        assertThat(answer(get("/")))
                .returns(404, HttpResponse::statusCode)
                .returns("There is nothing here. Next: GET /metrics\n", HttpResponse::body);
        assertThat(answer(get("/metrics").DELETE()).statusCode()).isEqualTo(405);
        assertThat(answer(get("/metrics").HEAD()).statusCode()).isEqualTo(200);
    }

    @Test
    void aSilentClientDelaysNobodyAndManyClientsGetTheSameText() throws Exception {
        try (var silent = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            silent.getOutputStream().write("GET /metr".getBytes(UTF_8));
            for (var i = 0; i < 3; i++) {
                assertThat(answer(get("/metrics")).statusCode()).isEqualTo(200);
            }
            assertThat(made).hasValue(1);
            nanos.addAndGet(1_000_000_000);
            answer(get("/metrics"));
            assertThat(made).hasValue(2);
        }
    }

    @Test
    void aPortThatIsTakenIsTriedAgain() throws Exception {
        MetricsServer late;
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            late = at(other.getLocalPort());
            assertThatThrownBy(late::renew)
                    .isInstanceOfSatisfying(
                            IOException.class,
                            why -> assertThat(late.problem(why).text())
                                    .isEqualTo("metrics are not available at 127.0.0.1:" + other.getLocalPort()
                                            + ": Address already in use"));
        }
        late.renew();
        assertThat(late.port()).isPositive();
        late.close();
        late.renew();
        assertThat(late.port()).isZero();
    }
}
