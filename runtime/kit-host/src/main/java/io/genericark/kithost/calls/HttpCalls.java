package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLException;
import tools.jackson.databind.JsonNode;

/** Sends HTTP requests for a script. Redirects are returned and not followed; long bodies are cut. */
record HttpCalls(KitContext ctx) {
    private static final int MAX_BODY_BYTES = 64 * 1024;
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    /** Created with the first call, so that unused it costs nothing. */
    private static final class Shared {
        static final HttpClient CLIENT = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build();

        private Shared() {}
    }

    Object http(JsonNode arguments) throws KitException, NoResponseException, InterruptedException {
        String url = Arguments.text(arguments, "url");
        String method = Arguments.text(arguments, "method", "GET");
        Duration timeout = BlockingCalls.within(Arguments.millis(arguments, "timeout", ANSWER_WITHIN), ctx.timeLeft());
        HttpRequest request = request(url, method, arguments, timeout);
        String what = method + " " + url + " failed";
        String silence = what + ": no answer within " + timeout.toMillis() + " ms";
        Optional<Map<String, Object>> answer;
        try {
            answer = BlockingCalls.call(() -> send(request), timeout);
        } catch (HttpTimeoutException e) {
            throw new NoResponseException(unanswered(method), "unanswered", silence);
        } catch (ConnectException e) {
            if (origin(e) instanceof UnresolvedAddressException) {
                throw new KitException(KitException.Kind.TRANSIENT, what, "the host name is not known", "");
            }
            throw new NoResponseException(KitException.Kind.TRANSIENT, "failed", what + ": connection refused");
        } catch (SSLException e) {
            throw new KitException(KitException.Kind.DENIED, what, "TLS: " + words(e), "");
        } catch (ProtocolException e) {
            throw new KitException(unanswered(method), what, words(e), "");
        } catch (IOException e) {
            throw new NoResponseException(unanswered(method), "unanswered", what + ": " + words(e));
        }
        return answer.orElseThrow(() -> new NoResponseException(unanswered(method), "unanswered", silence));
    }

    private static Throwable origin(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return cause == null ? thrown : origin(cause);
    }

    /** Outer messages repeat the innermost one with the names of classes. */
    private static String words(IOException e) {
        return origin(e) instanceof EOFException || origin(e).getMessage() == null
                ? "the connection was closed without an answer"
                : String.valueOf(origin(e).getMessage());
    }

    private static HttpRequest request(String url, String method, JsonNode arguments, Duration timeout) {
        URI uri = URI.create(url);
        if (!"http".equals(uri.getScheme()) && !"https".equals(uri.getScheme())) {
            throw new IllegalArgumentException("url '" + url + "' must start with http:// or https://");
        }
        String body = Arguments.text(arguments, "body", "");
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri)
                .timeout(timeout)
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body));
        Arguments.map(arguments, "headers").forEach(builder::header);
        return builder.build();
    }

    private static Map<String, Object> send(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = Shared.CLIENT.send(request, HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            Map<String, String> headers = new TreeMap<>();
            response.headers().map().forEach((name, values) -> headers.put(name, String.join(", ", values)));
            return Map.of(
                    "status",
                    response.statusCode(),
                    "body",
                    new String(body.readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8),
                    "headers",
                    headers);
        }
    }

    /** Requests that only read can be repeated; others may have been processed. */
    private static KitException.Kind unanswered(String method) {
        return method.equals("GET") || method.equals("HEAD")
                ? KitException.Kind.TRANSIENT
                : KitException.Kind.INDETERMINATE;
    }
}
