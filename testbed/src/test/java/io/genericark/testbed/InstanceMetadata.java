package io.genericark.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The metadata service of an instance in the moto stand-in, which has none: as much as a node and its kits ask for. */
final class InstanceMetadata implements AutoCloseable {
    private static final String MAC = "02:00:00:00:00:01";
    private static final String CREDENTIALS = """
            {"Code": "Success", "AccessKeyId": "node", "SecretAccessKey": "secret", "Token": "token", "Expiration": "2999-01-01T00:00:00Z"}""";

    private final Map<String, String> values = new HashMap<>();
    private final HttpServer server;

    /** @param instance as {@code aws ec2 describe-instances} prints it */
    InstanceMetadata(JsonNode instance) throws IOException {
        var zone = instance.requiredAt("/Placement/AvailabilityZone").asString();
        var primary = "network/interfaces/macs/" + MAC;
        values.put("/latest/api/token", "token");
        put("instance-id", instance.required("InstanceId").asString());
        put("local-ipv4", instance.required("PrivateIpAddress").asString());
        put("placement/availability-zone", zone);
        put("placement/region", zone.substring(0, zone.length() - 1));
        put("mac", MAC);
        put(
                primary + "/interface-id",
                instance.requiredAt("/NetworkInterfaces/0/NetworkInterfaceId").asString());
        put(primary + "/vpc-id", instance.required("VpcId").asString());
        put("iam/security-credentials/", "node");
        put("iam/security-credentials/node", CREDENTIALS);
        put("events/maintenance/scheduled", "[]");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::answer);
        server.start();
    }

    private void put(String path, String value) {
        values.put("/latest/meta-data/" + path, value);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var value = values.get(String.valueOf(exchange.getRequestURI().getPath()));
            if (value == null) {
                exchange.sendResponseHeaders(404, -1);
            } else {
                var body = value.getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
