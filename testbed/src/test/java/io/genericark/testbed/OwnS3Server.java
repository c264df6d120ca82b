package io.genericark.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.genericark.core.NodeId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** An S3 server that compares {@code If-Match} with the ETag without its quotes, and has a bucket for each further fault. */
final class OwnS3Server implements AutoCloseable {
    /** The bucket that has no further fault. */
    static final String WORKING = "working";

    /** Refuses every replacement of an object. */
    static final String REFUSING = "refusing";

    /** node-b may only read it. */
    static final String READ_ONLY_FOR_B = "read-only";

    private final Map<String, byte[]> objects = new HashMap<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    OwnS3Server() throws IOException {
        server.createContext("/", this::answer);
        server.start();
    }

    String address(String bucket) {
        return "s3://" + bucket + "/vote?region=eu-west-1&endpoint=" + endpoint();
    }

    private String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** The AWS variables of a node, whose endpoints all lead to this server. */
    Map<String, String> awsVariables(NodeId node) {
        return Map.of(
                "AWS_ENDPOINT_URL", endpoint(),
                "AWS_EC2_METADATA_SERVICE_ENDPOINT", endpoint(),
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_ACCESS_KEY_ID", node.value(),
                "AWS_SECRET_ACCESS_KEY", "simulated");
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().toString();
            var headers = exchange.getRequestHeaders();
            var sent = exchange.getRequestBody().readAllBytes();
            var present = objects.get(path);
            var reads = exchange.getRequestMethod().equals("GET");
            if (present == null && (reads || headers.containsKey("If-Match"))) {
                refuse(exchange, 404, "NoSuchKey");
            } else if (present != null && reads) {
                exchange.getResponseHeaders().set("ETag", '"' + tag(present) + '"');
                send(exchange, 200, present);
            } else if (path.contains(READ_ONLY_FOR_B)
                    && headers.getFirst("Authorization").contains("node-b")) {
                refuse(exchange, 403, "AccessDenied");
            } else if (present != null
                    && (path.contains(REFUSING) || !tag(present).equals(headers.getFirst("If-Match")))) {
                refuse(exchange, 412, "PreconditionFailed");
            } else {
                objects.put(path, sent);
                exchange.getResponseHeaders().set("ETag", '"' + tag(sent) + '"');
                exchange.sendResponseHeaders(200, -1);
            }
        }
    }

    private static String tag(byte[] content) {
        return UUID.nameUUIDFromBytes(content).toString();
    }

    private static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        send(exchange, status, ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
