package io.genericark.kithost;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.genericark.process.CommandRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** The sessions, machines and power operations of vCenter's REST API, on the loopback interface. Thread-safe. */
final class VcenterStandIn implements AutoCloseable {
    static final String USER = "ark@vsphere.local";
    static final String PASSWORD = "p@ss: wörd";
    private static final String MACHINES = "/api/vcenter/vm";
    private static final char[] STORE_PASSWORD = "for-tests".toCharArray();

    record Machine(String name, String biosUuid, String power) {}

    record Answer(int status, String body) {
        static Answer error(int status, String type, String text) {
            return new Answer(status, """
                    {"error_type": "%s", "messages": [{"id": "x", "args": [], "default_message": "%s"}]}""".formatted(type, text));
        }
    }

    /** The simulated machines, by their ids. */
    final Map<String, Machine> machines = new ConcurrentHashMap<>();

    /** Answers that replace the usual ones, by method and path. The request then has no effect. */
    final Map<String, Answer> faults = new ConcurrentHashMap<>();

    final Set<String> sessions = ConcurrentHashMap.newKeySet();
    final Path certificate;
    private final HttpsServer server;

    VcenterStandIn(Path directory) throws Exception {
        var store = directory.resolve("vcenter.p12");
        var keytool =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool", "-keystore", "" + store));
        keytool.addAll(List.of(("-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -startdate -1d -validity 3"
                        + " -storepass for-tests -alias vcenter -dname CN=vcenter -ext SAN=ip:127.0.0.1")
                .split(" ", -1)));
        var made = CommandRun.of(keytool, Duration.ofMinutes(15));
        assertThat(made.succeeded()).as(made.out() + made.err()).isTrue();
        var keys = KeyStore.getInstance(store.toFile(), STORE_PASSWORD);
        var encoded = Objects.requireNonNull(keys.getCertificate("vcenter")).getEncoded();
        certificate = Files.writeString(
                directory.resolve("vcenter.pem"),
                "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(encoded)
                        + "\n-----END CERTIFICATE-----\n");
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, STORE_PASSWORD);
        var tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", this::serve);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request =
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
            var answer = Objects.requireNonNullElseGet(faults.get(request), () -> answer(request, exchange));
            var body = answer.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer answer(String request, HttpExchange exchange) {
        var headers = exchange.getRequestHeaders();
        var basic = "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(UTF_8));
        if (request.equals("POST /api/session") && basic.equals(headers.getFirst("Authorization"))) {
            var session = UUID.randomUUID().toString();
            sessions.add(session);
            return new Answer(201, "\"" + session + "\"");
        }
        var session = String.valueOf(headers.getFirst("vmware-api-session-id"));
        if (!sessions.contains(session)) {
            return Answer.error(401, "UNAUTHENTICATED", "Authentication required.");
        }
        if (request.equals("DELETE /api/session")) {
            sessions.remove(session);
            return new Answer(204, "");
        }
        var query = String.valueOf(exchange.getRequestURI().getQuery());
        return request.equals("GET " + MACHINES) ? list(query) : ofMachine(request, query);
    }

    private Answer list(String query) {
        return new Answer(
                200,
                machines.entrySet().stream()
                        .filter(each -> query.equals("names=" + each.getValue().name()))
                        .map(each -> "{\"vm\": \"%s\", \"name\": \"%s\", \"power_state\": \"%s\"}"
                                .formatted(
                                        each.getKey(),
                                        each.getValue().name(),
                                        each.getValue().power()))
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private Answer ofMachine(String request, String query) {
        for (var each : machines.entrySet()) {
            var path = MACHINES + "/" + each.getKey();
            var machine = each.getValue();
            if (request.equals("GET " + path)) {
                return new Answer(200, "{\"identity\": {\"bios_uuid\": \"" + machine.biosUuid() + "\"}}");
            }
            if (request.equals("GET " + path + "/power")) {
                return new Answer(200, "{\"state\": \"" + machine.power() + "\"}");
            }
            if (request.equals("POST " + path + "/power") && query.equals("action=stop")) {
                machines.put(each.getKey(), new Machine(machine.name(), machine.biosUuid(), "POWERED_OFF"));
                return machine.power().equals("POWERED_OFF")
                        ? Answer.error(400, "ALREADY_IN_DESIRED_STATE", "It is off.")
                        : new Answer(204, "");
            }
        }
        return Answer.error(404, "NOT_FOUND", "Not found.");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
