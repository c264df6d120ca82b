package io.genericark.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** HTTP/1.1 by the JDK's client, through the proxies that the environment names. */
public final class JdkHttp implements Http {
    private static final Duration CONNECTED_WITHIN = Duration.ofSeconds(3);

    private final Proxies proxies;
    private HttpClient client; // guarded by this

    /** A client for a process with these environment variables. */
    public JdkHttp(Map<String, String> variables) {
        proxies = Proxies.of(variables);
        Proxies.allowPasswords();
        client = connect();
    }

    private HttpClient connect() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(CONNECTED_WITHIN)
                .executor(Thread::startVirtualThread)
                .proxy(proxies)
                .build();
    }

    @Override
    public Answer send(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder builder = HttpRequest.newBuilder(request.url())
                .timeout(request.within())
                .method(request.method(), publisher(request.body()));
        request.headers().forEach(builder::header);
        proxies.authorization(request.url()).ifPresent(value -> builder.header("Proxy-Authorization", value));
        try {
            return answer(start(builder.build()).get());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    /** Sends a request while holding the lock, so that {@link #renewConnections} knows that it was sent before the renewal. */
    private synchronized CompletableFuture<HttpResponse<byte[]>> start(HttpRequest request) {
        return client.sendAsync(request, BodyHandlers.ofByteArray());
    }

    private static BodyPublisher publisher(ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.get(body.position(), bytes);
        return bytes.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(bytes);
    }

    private static Answer answer(HttpResponse<byte[]> response) {
        Map<String, String> headers = new TreeMap<>();
        response.headers()
                .map()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        return new Answer(response.statusCode(), headers, ByteBuffer.wrap(response.body()));
    }

    @Override
    public synchronized void renewConnections() {
        client.shutdown();
        client = connect();
    }

    @Override
    public synchronized void close() {
        client.shutdown();
    }
}
