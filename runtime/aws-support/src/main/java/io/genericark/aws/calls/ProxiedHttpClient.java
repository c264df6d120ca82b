package io.genericark.aws.calls;

import io.genericark.http.Proxies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** Sends requests through the {@link Proxies} of the environment, unless Java's system properties name one. Thread-safe. */
final class ProxiedHttpClient implements SdkHttpClient {
    /** The socket's read timeout. It is only a backstop, because calls have their own limits. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, String> variables;
    private final Duration connectTimeout;
    private final SdkHttpClient client;
    private final Map<Boolean, Proxies> parsed = new ConcurrentHashMap<>();

    /** One authenticator for each proxy login, because the JDK reuses a connection only for the same authenticator. */
    private final Map<String, Authenticator> logins = new ConcurrentHashMap<>();

    /** A request that was meant for a proxy has failed. */
    static final class ProxyFailure extends IOException {
        private static final long serialVersionUID = 1L;

        ProxyFailure(String message, Exception cause) {
            super(message, cause);
        }
    }

    ProxiedHttpClient(Map<String, String> variables, Duration connectTimeout) {
        Proxies.allowPasswords();
        this.variables = variables;
        this.connectTimeout = connectTimeout;
        this.client = UrlConnectionHttpClient.create(this::open);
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

    private HttpURLConnection open(URI url) {
        Proxies proxies = proxies(url);
        try {
            var connection = (HttpURLConnection)
                    (proxies.proxyOf(url).isPresent()
                            ? url.toURL().openConnection(proxies.select(url).getFirst())
                            : url.toURL().openConnection());
            connection.setConnectTimeout((int) connectTimeout.toMillis());
            connection.setReadTimeout((int) READ_TIMEOUT.toMillis());
            if ("https".equals(url.getScheme())) {
                proxies.proxyOf(url)
                        .map(URI::getUserInfo)
                        .ifPresent(login -> connection.setAuthenticator(
                                logins.computeIfAbsent(login, ProxiedHttpClient::authenticator)));
            } else {
                proxies.authorization(url)
                        .ifPresent(value -> connection.setRequestProperty("Proxy-Authorization", value));
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Authenticator authenticator(String login) {
        String[] parts = login.split(":", 2);
        return new Authenticator() {
            @Override
            protected @Nullable PasswordAuthentication getPasswordAuthentication() {
                return getRequestorType() == RequestorType.PROXY
                        ? new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray())
                        : null;
            }
        };
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        URI url = request.httpRequest().getUri();
        ExecutableHttpRequest prepared = client.prepareRequest(request);
        return proxies(url)
                .proxyOf(url)
                .<ExecutableHttpRequest>map(proxy -> new ProxiedRequest(prepared, String.valueOf(proxy.getHost())))
                .orElse(prepared);
    }

    private record ProxiedRequest(ExecutableHttpRequest request, String proxy) implements ExecutableHttpRequest {
        @Override
        public HttpExecuteResponse call() throws IOException {
            try {
                HttpExecuteResponse response = request.call();
                if (response.httpResponse().statusCode() == HttpURLConnection.HTTP_PROXY_AUTH) {
                    request.abort();
                    throw new IOException("407: it needs a user and the right password");
                }
                return response;
            } catch (IOException | UncheckedIOException e) {
                throw new ProxyFailure("no answer through the proxy " + proxy, e);
            }
        }

        @Override
        public void abort() {
            request.abort();
        }
    }

    @Override
    public String clientName() {
        return client.clientName();
    }

    @Override
    public void close() {
        client.close();
    }
}
