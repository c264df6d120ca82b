package io.genericark.http;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.SocketTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTPS requests through a proxy that has a password. {@link Connections} send one only after a challenge, which some proxies never
 * make, or make for another scheme. Only the JDK's newer client can send it unasked, but that one cannot choose a server's address. Behind a
 * proxy it need not. Thread-safe.
 */
final class LoginTunnels {
    private final Addresses addresses;
    private final Duration connectTimeout;
    private @Nullable Current current; // guarded by this

    private record Current(InetSocketAddress proxy, HttpClient client) {}

    LoginTunnels(Addresses addresses, Duration connectTimeout) {
        this.addresses = addresses;
        this.connectTimeout = connectTimeout;
    }

    /** @param authorization the value of the header Proxy-Authorization */
    Http.Answer send(Http.Request request, InetSocketAddress proxy, String authorization)
            throws IOException, InterruptedException {
        var body = new byte[request.body().remaining()];
        request.body().get(request.body().position(), body);
        var builder = HttpRequest.newBuilder(request.url())
                .timeout(request.within())
                .method(request.method(), body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body))
                .header("Proxy-Authorization", authorization);
        request.headers().forEach(builder::header);
        var choice = addresses.choose(proxy.getHostString(), proxy.getPort(), connectTimeout);
        var chosen = choice.isEmpty()
                ? proxy
                : new InetSocketAddress(
                        InetAddress.getByAddress(choice.get().address().getAddress()), proxy.getPort());
        try {
            var response = start(builder.build(), chosen).get();
            choice.ifPresent(
                    response.statusCode() < HttpURLConnection.HTTP_INTERNAL_ERROR
                            ? Addresses.Choice::answered
                            : Addresses.Choice::failed);
            return answer(response);
        } catch (ExecutionException e) {
            choice.ifPresent(Addresses.Choice::failed);
            throw switch (e.getCause()) {
                case HttpTimeoutException late -> new SocketTimeoutException(late.getMessage());
                case IOException cause -> cause;
                case null, default -> new IOException(e.getCause());
            };
        }
    }

    /** Sends a request while holding the lock, so that {@link #close} knows that it was sent before. */
    private synchronized CompletableFuture<HttpResponse<byte[]>> start(HttpRequest request, InetSocketAddress proxy) {
        var now = current;
        if (now == null || !now.proxy().equals(proxy)) {
            close();
            now = new Current(
                    proxy,
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .connectTimeout(connectTimeout)
                            .executor(Thread::startVirtualThread)
                            .proxy(ProxySelector.of(proxy))
                            .build());
            current = now;
        }
        return now.client().sendAsync(request, BodyHandlers.ofByteArray());
    }

    private static Http.Answer answer(HttpResponse<byte[]> response) {
        Map<String, String> headers = new TreeMap<>();
        response.headers()
                .map()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        return new Http.Answer(response.statusCode(), headers, ByteBuffer.wrap(response.body()));
    }

    /** Closes the tunnels as soon as their requests have ended. A later request opens a new one. */
    synchronized void close() {
        if (current != null) {
            current.client().shutdown();
            current = null;
        }
    }
}
