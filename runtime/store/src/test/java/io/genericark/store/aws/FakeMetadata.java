package io.genericark.store.aws;

import io.genericark.http.Http;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The metadata services of instances and containers, without a socket: answers by method and URL. */
final class FakeMetadata implements Http {
    static final String INSTANCE = "http://metadata.test";

    final Map<String, String> variables = new HashMap<>(Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", INSTANCE));
    final Map<String, String> answers = new HashMap<>();
    final List<Request> requests = new ArrayList<>();
    Instant now = Instant.parse("2026-12-24T12:00:00Z");
    boolean away;

    AwsEnvironment environment(Path home) {
        return new AwsEnvironment(variables, home, () -> now, this);
    }

    void role(String key, Instant expiration) {
        answers.put("PUT " + INSTANCE + "/latest/api/token", "token");
        String roles = "GET " + INSTANCE + "/latest/meta-data/iam/security-credentials/";
        answers.put(roles, "ark-role");
        answers.put(roles + "ark-role", json(key, expiration));
    }

    static String json(String key, Instant expiration) {
        return """
                {"Code":"Success","AccessKeyId":"%s","SecretAccessKey":"s","Token":"t","Expiration":"%s"}""".formatted(key, expiration);
    }

    @Override
    public Answer send(Request request) throws IOException {
        requests.add(request);
        if (away) {
            throw new IOException("timed out");
        }
        String text = answers.get(request.method() + " " + request.url());
        return new Answer(text == null ? 404 : 200, Map.of(), StandardCharsets.UTF_8.encode(text == null ? "" : text));
    }

    @Override
    public void renewConnections() {}

    @Override
    public void close() {}
}
