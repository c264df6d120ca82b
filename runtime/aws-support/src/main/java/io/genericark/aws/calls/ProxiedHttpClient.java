package io.genericark.aws.calls;

import io.genericark.http.Addresses;
import io.genericark.http.Connections;
import io.genericark.http.Proxies;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Sends requests through the {@link Proxies} of the environment, unless Java's system properties name one, and to one of the endpoint's
 * {@link Addresses} that answers. Thread-safe.
 */
final class ProxiedHttpClient implements SdkHttpClient {
    /** The socket's read timeout. It is only a backstop, because calls have their own limits. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, String> variables;
    private final Connections connections;
    private final Map<Boolean, Proxies> parsed = new ConcurrentHashMap<>();

    /** A request that was meant for a proxy has failed. */
    static final class ProxyFailure extends IOException {
        private static final long serialVersionUID = 1L;

        ProxyFailure(String message, Exception cause) {
            super(message, cause);
        }
    }

    ProxiedHttpClient(Map<String, String> variables, Duration connectTimeout) {
        this(variables, new Connections(new Addresses(), connectTimeout));
    }

    ProxiedHttpClient(Map<String, String> variables, Connections connections) {
        this.variables = variables;
        this.connections = connections;
    }

    /** Fails a request, not the loading of a kit, if a variable is wrong. */
    private Proxies proxies(URI url) {
        try {
            return parsed.computeIfAbsent(
                    System.getProperty(url.getScheme() + ".proxyHost") == null,
                    usesVariables -> Proxies.of(usesVariables ? variables : Map.of()));
        } catch (IllegalArgumentException e) {
            throw SdkClientException.create("not sent", new ProxyFailure("the proxy is not known", e));
        }
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI url = request.httpRequest().getUri();
        return new Request(request, url, proxies(url));
    }

    /** One attempt of a call. It chooses its address only when it is sent, because that may block. */
    private final class Request implements ExecutableHttpRequest {
        private final HttpExecuteRequest request;
        private final URI url;
        private final Proxies proxies;
        private volatile Connections.@Nullable Opened opened;
        private volatile boolean isAborted;

        Request(HttpExecuteRequest request, URI url, Proxies proxies) {
            this.request = request;
            this.url = url;
            this.proxies = proxies;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            Optional<URI> proxy = proxies.proxyOf(url);
            if (proxy.isEmpty()) {
                return send();
            }
            try {
                HttpExecuteResponse response = send();
                if (response.httpResponse().statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
                    abort();
                    throw new IOException("407: it needs a user and the right password");
                }
                return response;
            } catch (IOException | UncheckedIOException e) {
                throw new ProxyFailure(
                        "no answer through the proxy " + proxy.get().getHost(), e);
            }
        }

        private HttpExecuteResponse send() throws IOException {
            Connections.Opened now = open();
            opened = now;
            if (isAborted) { // a write must not be sent after its time
                throw new InterruptedIOException("the request was aborted");
            }
            now.connection().setReadTimeout((int) READ_TIMEOUT.toMillis());
            try (SdkHttpClient client = UrlConnectionHttpClient.create(_ -> now.connection())) {
                HttpExecuteResponse response = client.prepareRequest(request).call();
                now.answered(response.httpResponse().statusCode());
                return response;
            } catch (IOException | UncheckedIOException e) {
                now.failed();
                throw e;
            }
        }

        private Connections.Opened open() throws IOException {
            try {
                return proxies.proxyOf(url).isPresent()
                        ? connections.open(url, proxies)
                        : connections.openAsConfiguredInJava(url);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw AbortedException.create("the request was interrupted", e);
            }
        }

        @Override
        public void abort() {
            isAborted = true;
            Connections.Opened now = opened;
            if (now != null) {
                now.failed();
                now.connection().disconnect();
            }
        }
    }

    @Override
    public String clientName() {
        return "UrlConnection";
    }

    /** The JDK closes idle connections by itself after some seconds. */
    @Override
    public void close() {}
}
