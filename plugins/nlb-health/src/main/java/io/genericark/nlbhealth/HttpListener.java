package io.genericark.nlbhealth;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.genericark.nlbhealth.NlbHealthSettings.Protocol;
import io.genericark.nlbhealth.NlbHealthSettings.Reply;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Answers HTTP and HTTPS probes with the JDK's server. Each connection has its own virtual thread and serves one request, so that a
 * slow client does not delay others.
 *
 * <p>The JDK limits clients through system properties that apply to the whole process. The kit-host starts with them; see {@code HttpServerLimits}.
 */
final class HttpListener implements ProbeListener {

    private static final int BACKLOG = 1024;
    private static final int AT_MOST_SECONDS = 1;

    private final Reply reply;
    private final Supplier<Role> role;
    private final HttpServer server;
    private final ExecutorService threads;
    private final CountDownLatch probed = new CountDownLatch(1);

    HttpListener(Reply reply, Optional<Tls> tls, Supplier<Role> role) throws IOException {
        this.reply = reply;
        this.role = role;
        this.server = reply.protocol() == Protocol.HTTPS ? HttpsServer.create() : HttpServer.create();
        try {
            server.bind(reply.place(), BACKLOG);
        } catch (IOException e) {
            server.stop(0);
            throw e;
        }
        if (server instanceof HttpsServer https) {
            https.setHttpsConfigurator(new HttpsConfigurator(tls.orElseThrow().context()));
        }
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("nlb-health-" + reply.port() + "-", 0).factory());
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Role.Answer answer = answerTo(exchange.getRequestMethod(), exchange.getRequestURI());
            int status = answer.status();
            byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
            boolean hasBody = body.length > 0
                    && status != 204
                    && status != 304
                    && exchange.getRequestMethod().equals("GET");
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(status, hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
        probed.countDown();
    }

    /** The answer to a probe. With roles it also accepts OPTIONS, which HAProxy uses by default. */
    private Role.Answer answerTo(String method, URI uri) {
        if (!method.equals("GET") && !method.equals("HEAD") && !(reply.roles() && method.equals("OPTIONS"))) {
            return new Role.Answer(405, "");
        }
        String path = String.valueOf(uri.getPath());
        Optional<Role.Answer> ofRole = reply.roles() ? role.get().answer(path, uri.getQuery()) : Optional.empty();
        return ofRole.orElse(
                reply.path().orElse(path).equals(path)
                        ? new Role.Answer(reply.status(), reply.body())
                        : new Role.Answer(404, ""));
    }

    @Override
    public boolean awaitProbe(Duration atMost) throws InterruptedException {
        return probed.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        server.stop(
                AT_MOST_SECONDS); // accepts no new clients; with 0, a client that connects right now would stay open
        threads.shutdownNow();
    }
}
