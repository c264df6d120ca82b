package io.genericark.shell.ui;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.genericark.admin.Permission;
import io.genericark.codec.Codec;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.EventRow;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

/** Serves the page. Its files are public; everything about the cluster needs a session. Each request has a thread of its own. */
public final class PageServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PageServer.class);
    private static final String API = "/api/";
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    /**
     * Where the page is served.
     *
     * @param name the host in links; on loopback, the usual names of that are accepted, too
     */
    public record Address(InetSocketAddress socket, String name, Optional<SSLContext> tls) {}

    private record Refusal(Message error, boolean isUnfinished) {}

    private record Key(String key) {}

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final PageApi api;
    private final Time time;
    private final SameOrigin origin;
    private final URI page;
    private final Links links;
    private final Sessions sessions;
    private final String cookieName;
    private final Map<Language, JsonMapper> mappers = new EnumMap<>(Language.class);

    private PageServer(HttpServer server, Address address, PageApi api, Time time, Links links) {
        this.server = server;
        this.links = links;
        this.api = api;
        this.time = time;
        var name = address.name().toLowerCase(Locale.ROOT);
        var names = new HashSet<>(Set.of(name));
        if (Objects.requireNonNull(address.socket().getAddress()).isLoopbackAddress()) {
            names.addAll(Set.of("localhost", "127.0.0.1", "[::1]"));
        }
        origin = new SameOrigin(scheme(address), names);
        page = page(server, address);
        sessions = new Sessions(time, links.longestSession());
        cookieName = "ark-session-" + randomSuffix();
        for (var language : Language.values()) {
            mappers.put(language, mapper(language));
        }
    }

    /**
     * A suffix for the session cookie's name. Tunnels to several nodes end at the same host, and may have the same port at
     * their other end.
     */
    private static String randomSuffix() {
        return Integer.toHexString(ThreadLocalRandom.current().nextInt());
    }

    private static String scheme(Address address) {
        return address.tls().isPresent() ? "https" : "http";
    }

    private static URI page(HttpServer server, Address address) {
        return URI.create(scheme(address) + "://" + address.name().toLowerCase(Locale.ROOT) + ":"
                + server.getAddress().getPort() + "/");
    }

    /** The login link. The token is in the fragment, which no proxy logs and no preview of a link uses up. */
    public static URI link(URI page, String token) {
        return URI.create(page + "#" + token);
    }

    /**
     * Starts a server for a single user.
     *
     * @param announcer gets each one-time link, the first before this returns
     */
    public static PageServer start(Address address, PageApi api, Time time, PageUser user, Consumer<URI> announcer)
            throws IOException {
        var server = bind(address);
        var links = new PrintedLinks(user, time, token -> announcer.accept(link(page(server, address), token)));
        var started = new PageServer(server, address, api, time, links).serve();
        links.issue();
        return started;
    }

    /**
     * Starts a server for all users of a node, who get their links from that node.
     *
     * @param limit the page offers no user more than this
     */
    public static PageServer startService(Address address, PageApi api, Time time, NodeAccess node, Permission limit)
            throws IOException {
        return new PageServer(bind(address), address, api, time, new NodeLinks(node, limit)).serve();
    }

    private PageServer serve() {
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
        return this;
    }

    /** The address of the page, without a token. */
    public URI page() {
        return page;
    }

    private static HttpServer bind(Address address) throws IOException {
        // read once by the JDK: a client that stalls must not keep a connection for ever
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "500");
        if (address.tls().isEmpty()) {
            return HttpServer.create(address.socket(), 0);
        }
        var secure = HttpsServer.create(address.socket(), 0);
        secure.setHttpsConfigurator(new HttpsConfigurator(address.tls().get()));
        return secure;
    }

    private static JsonMapper mapper(Language language) {
        var translating = new ToStringSerializerBase(Message.class) {
            @Override
            public String valueToString(Object message) {
                return language.text((Message) message);
            }
        };
        return Codec.mapper()
                .rebuild()
                .addModule(new SimpleModule("ark-page")
                        .addSerializer(Message.class, translating)
                        .addSerializer(ClusterEvent.class, new EventRow.Serializer()))
                .build();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            HEADERS.forEach(exchange.getResponseHeaders()::set);
            try {
                respond(exchange);
            } catch (CommandFailure e) {
                refuse(exchange, status(e.exit()), e.message());
            } catch (UnfinishedChange e) {
                send(
                        exchange,
                        status(e.failure().exit()),
                        new Refusal(e.failure().message(), true));
            } catch (RuntimeException e) {
                LOG.error("a request of the page failed unexpectedly; please report it", e);
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_INTERNAL_ERROR,
                        Message.of("ark ui failed unexpectedly; its output says why"));
            }
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        var headers = exchange.getRequestHeaders();
        var host = headers.getFirst("Host");
        var method = exchange.getRequestMethod();
        var path = String.valueOf(exchange.getRequestURI().getRawPath());
        if (host == null || !origin.isOwnHost(host)) {
            throw Exit.NOT_PERMITTED.failure(
                    "this page is not served under that name. Next: use the printed link, or ark ui --name HOST");
        }
        if (!origin.isOwnOrigin(method, host, headers.getFirst("Origin"))) {
            throw Exit.NOT_PERMITTED.failure("only this page itself may send requests");
        }
        if (method.equals("GET") && !path.startsWith(API)) {
            var file = PageFiles.find(path).orElseThrow(PageServer::notFound);
            send(exchange, HttpURLConnection.HTTP_OK, file.type(), file.bytes());
        } else if (method.equals("POST") && path.equals(API + "session")) {
            logIn(exchange);
        } else {
            var session = new Sessions.Session(cookie(headers), Objects.toString(headers.getFirst("X-Ark-Key"), ""));
            var user = sessions.use(session);
            if (user.isPresent()) {
                send(exchange, HttpURLConnection.HTTP_OK, answer(exchange, method + " " + path, session, user.get()));
            } else {
                var ended = Message.of(
                        "Your session has ended: it was too old, or ark ui has restarted. {}", links.advice());
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_UNAUTHORIZED,
                        session.key().isEmpty() ? links.advice() : ended);
            }
        }
    }

    private Object answer(HttpExchange exchange, String request, Sessions.Session session, PageUser user)
            throws IOException {
        var body = RequestBody.read(exchange.getRequestBody());
        return switch (request) {
            case "GET /api/overview" -> api.overview(user, query(exchange, "filter"), language(exchange));
            case "GET /api/history" -> api.history(user, query(exchange, "operation"), time.nowMillis());
            case "GET /api/logs" -> api.logs(user, query(exchange, "node"), level(exchange), query(exchange, "tag"));
            case "GET /api/protection" -> api.protection(user, query(exchange, "tag"));
            case "GET /api/kits" -> api.kits(user);
            case "POST /api/form" -> body.has("tag") ? api.form(user, body.tag()) : api.form(user, body.text("kit"));
            case "POST /api/plan" -> api.plan(user, body.change(), language(exchange));
            case "POST /api/apply" -> api.apply(user, body.change(), body.text("plan"), language(exchange));
            case "POST /api/doctor" -> api.doctor(user);
            case "POST /api/demo" -> api.press(body.text("command"));
            case "POST /api/logout" -> {
                sessions.close(session);
                yield new PageApi.Done("");
            }
            default -> throw notFound();
        };
    }

    private void logIn(HttpExchange exchange) throws IOException {
        var session = links.redeem(RequestBody.read(exchange.getRequestBody()).text("token"))
                .map(sessions::open)
                .orElseThrow(() -> Exit.NOT_PERMITTED.failure(links.advice()));
        exchange.getResponseHeaders()
                .set(
                        "Set-Cookie",
                        cookieName + "=" + session.cookie() + "; Path=/api; HttpOnly; SameSite=Strict"
                                + (origin.scheme().equals("https") ? "; Secure" : ""));
        send(exchange, HttpURLConnection.HTTP_OK, new Key(session.key()));
    }

    private String cookie(Headers headers) {
        return headers.getOrDefault("Cookie", List.of()).stream()
                .flatMap(line -> Stream.of(line.split(";\\s*", -1)))
                .filter(pair -> pair.startsWith(cookieName + "="))
                .map(pair -> pair.substring(cookieName.length() + 1))
                .findFirst()
                .orElse("");
    }

    /** The lowest log level that the request asks for; without one, all lines are wanted. */
    private static Level level(HttpExchange exchange) {
        return Stream.of(Level.values())
                .filter(each -> each.name().equalsIgnoreCase(query(exchange, "level")))
                .findFirst()
                .orElse(Level.TRACE);
    }

    private static String query(HttpExchange exchange, String name) {
        return Stream.of(Objects.toString(exchange.getRequestURI().getRawQuery(), "")
                        .split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    private static Language language(HttpExchange exchange) {
        return query(exchange, "language").equals("ja") ? Language.JAPANESE : Language.ENGLISH;
    }

    private static CommandFailure notFound() {
        return Exit.NOT_FOUND.failure("there is nothing at this address");
    }

    private static int status(Exit exit) {
        return switch (exit) {
            case USAGE -> HttpURLConnection.HTTP_BAD_REQUEST;
            case NOT_PERMITTED -> HttpURLConnection.HTTP_FORBIDDEN;
            case NOT_FOUND -> HttpURLConnection.HTTP_NOT_FOUND;
            case UNREACHABLE, WAITED_TOO_LONG, INTERRUPTED -> HttpURLConnection.HTTP_UNAVAILABLE;
            case OK, FAILED, DEGRADED, REFUSED, HAS_CHANGES -> HttpURLConnection.HTTP_CONFLICT;
        };
    }

    private void refuse(HttpExchange exchange, int status, Message why) throws IOException {
        send(exchange, status, new Refusal(why, false));
    }

    private void send(HttpExchange exchange, int status, Object answer) throws IOException {
        send(
                exchange,
                status,
                "application/json",
                Objects.requireNonNull(mappers.get(language(exchange))).writeValueAsBytes(answer));
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] bytes) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
        var isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, isHead ? -1 : bytes.length);
        if (!isHead) {
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
