package io.genericark.kithost.calls;

import io.genericark.http.Addresses;
import io.genericark.http.Http;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.BasicHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.NoopHostnameVerifier;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.client5.http.ssl.TrustAllStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.ssl.SSLContexts;
import org.apache.hc.core5.util.Timeout;

/**
 * One request of a script with its response, on a connection of its own. An old connection would still work when the service accepts no
 * new client, and would occupy a server with one thread. Nothing is repeated, redirected or timed: an interrupt of the caller's virtual
 * thread ends every wait. For one thread.
 */
final class HttpExchange implements AutoCloseable {
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(64 * 1024)
            .setMaxHeaderCount(256)
            .build();

    private final CloseableHttpClient client;
    private final ClassicHttpResponse response;

    private HttpExchange(CloseableHttpClient client, ClassicHttpResponse response) {
        this.client = client;
        this.response = response;
    }

    /** Sends a request, and waits for the head of its response. */
    static HttpExchange send(HttpRequest request, SSLContext tls) throws IOException, InterruptedException {
        return send(request, new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.BUILTIN, (_, _) -> false));
    }

    /** For a request that has no secret, and whose answer is only a status. */
    static HttpExchange sendToAnyServer(HttpRequest request)
            throws IOException, InterruptedException, GeneralSecurityException {
        SSLContext tls = SSLContexts.custom()
                .loadTrustMaterial(TrustAllStrategy.INSTANCE)
                .build();
        return send(
                request,
                new DefaultClientTlsStrategy(tls, HostnameVerificationPolicy.CLIENT, NoopHostnameVerifier.INSTANCE));
    }

    private static HttpExchange send(HttpRequest request, TlsSocketStrategy tls)
            throws IOException, InterruptedException {
        HttpHost server = request.server();
        Socket socket = new Addresses()
                .open(server.getHostName(), DefaultSchemePortResolver.INSTANCE.resolve(server), Duration.ZERO);
        try {
            CloseableHttpClient client = client(socket, tls);
            return new HttpExchange(client, client.executeOpen(server, request.message(), null));
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * The library gets a connected socket. It would try the addresses of a name in turn, so that a silent one uses up the time of a check,
     * and report the error of the last one.
     */
    private static CloseableHttpClient client(Socket socket, TlsSocketStrategy secure) {
        var connections = new BasicHttpClientConnectionManager(
                new DefaultHttpClientConnectionOperator(
                        _ -> socket, null, null, scheme -> URIScheme.HTTPS.same(scheme) ? secure : null),
                ManagedHttpClientConnectionFactory.builder()
                        .http1Config(LIMITS)
                        .responseParserFactory(new DefaultHttpResponseParserFactory(LIMITS))
                        .build());
        connections.setSocketConfig(
                SocketConfig.custom().setSoTimeout(Timeout.DISABLED).build());
        return HttpClients.custom()
                .setConnectionManager(connections)
                .setConnectionReuseStrategy((_, _, _) -> true) // close() ends it; the library would send a reset
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setAuthenticationEnabled(false)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setUserAgent(Http.USER_AGENT)
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableContentCompression()
                .disableCookieManagement()
                .build();
    }

    int status() {
        return response.getCode();
    }

    String statusText() {
        return response.getReasonPhrase() == null ? "" : response.getReasonPhrase();
    }

    /** The values of each header, by its name in lower case. */
    Map<String, List<String>> headers() {
        Map<String, List<String>> headers = new TreeMap<>();
        for (Header header : response.getHeaders()) {
            headers.computeIfAbsent(header.getName().toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                    .add(header.getValue());
        }
        return headers;
    }

    boolean hasBody() {
        return response.getEntity() != null && response.getEntity().getContentLength() != 0;
    }

    /** The body as it was sent. Do not close it: that reads the rest, which may be endless. */
    InputStream body() throws IOException {
        return hasBody() ? response.getEntity().getContent() : InputStream.nullInputStream();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
