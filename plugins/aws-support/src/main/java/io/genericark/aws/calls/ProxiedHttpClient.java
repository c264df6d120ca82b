package io.genericark.aws.calls;

import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Sends https requests through the proxy of {@code HTTPS_PROXY} and others through that of {@code HTTP_PROXY}; without the first, the
 * second serves both. It has two clients of the SDK, because each of them knows only one proxy. Thread-safe.
 */
final class ProxiedHttpClient implements SdkHttpClient {

    private static final String HTTPS = "https";
    private static final int USUAL_PORT = 80;

    private final SdkHttpClient http;
    private final SdkHttpClient https;

    private ProxiedHttpClient(SdkHttpClient http, SdkHttpClient https) {
        this.http = http;
        this.https = https;
    }

    /** Reads the proxies from this process's system properties and environment. */
    static ProxiedHttpClient create(Duration connectTimeout) {
        ProxyConfiguration http = withPort(ProxyConfiguration.builder().build());
        return new ProxiedHttpClient(client(http, connectTimeout), client(forHttps(http), connectTimeout));
    }

    private static SdkHttpClient client(ProxyConfiguration proxy, Duration connectTimeout) {
        return UrlConnectionHttpClient.builder()
                .connectionTimeout(connectTimeout)
                .proxyConfiguration(proxy)
                .build();
    }

    /** System properties take precedence, as in the SDK; the JDK itself applies those for https. */
    private static ProxyConfiguration forHttps(ProxyConfiguration http) {
        ProxyConfiguration.Builder https =
                ProxyConfiguration.builder().scheme(HTTPS).useSystemPropertyValues(false);
        if (System.getProperty("https.proxyHost") != null) {
            return https.useEnvironmentVariablesValues(false).build();
        }
        ProxyConfiguration found = withPort(https.build());
        return found.host() == null ? http : found;
    }

    /** The SDK would fail with a URL that has no port. */
    private static ProxyConfiguration withPort(ProxyConfiguration proxy) {
        return proxy.host() == null || proxy.port() > 0
                ? proxy
                : proxy.toBuilder()
                        .endpoint(URI.create("http://" + proxy.host() + ":" + USUAL_PORT))
                        .build();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return (HTTPS.equals(request.httpRequest().protocol()) ? https : http).prepareRequest(request);
    }

    @Override
    public String clientName() {
        return http.clientName();
    }

    @Override
    public void close() {
        http.close();
        https.close();
    }
}
