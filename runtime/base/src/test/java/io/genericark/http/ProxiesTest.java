package io.genericark.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests only choose proxies; they connect to none. */
class ProxiesTest {
    private static final Map<String, String> VARIABLES = Map.of(
            "HTTPS_PROXY", "http://user:pass@127.0.0.1:1",
            "http_proxy", "127.0.0.1:2",
            "no_proxy", "minio.example, *.internal,.corp");

    @ParameterizedTest
    @CsvSource({
        "https://bucket.s3.eu-west-1.amazonaws.com/key, 127.0.0.1:1",
        "http://objects.example/key,                    127.0.0.1:2",
        "https://minio.example/key,                     DIRECT",
        "https://s3.minio.example/key,                  DIRECT",
        "https://notminio.example/key,                  127.0.0.1:1",
        "https://a.internal/key,                        DIRECT",
        "https://a.corp/key,                            DIRECT",
        "http://169.254.169.254/latest/api/token,       DIRECT",
        "http://[fd00:ec2::254]/latest/api/token,       DIRECT",
        "http://127.0.0.1:9000/key,                     DIRECT",
    })
    void theVariablesNameTheProxy(URI url, String proxy) {
        Proxy chosen = Proxies.of(VARIABLES).select(url).getFirst();
        assertThat(chosen.type() == Proxy.Type.DIRECT ? "DIRECT" : String.valueOf(chosen.address()))
                .endsWith(proxy);
    }

    @Test
    void withoutAProxyForHttpsThatForHttpIsUsed() {
        Proxies proxies = Proxies.of(Map.of("HTTP_PROXY", "http://127.0.0.1:3"));
        assertThat(String.valueOf(proxies.select(URI.create("https://a.example"))
                        .getFirst()
                        .address()))
                .endsWith("127.0.0.1:3");
        assertThat(proxies.authorization(URI.create("https://example.invalid"))).isEmpty();
    }

    @Test
    void thePasswordIsSentToTheProxyOnly() {
        Proxies proxies = Proxies.of(VARIABLES);
        assertThat(proxies.authorization(URI.create("https://a.example"))).hasValue("Basic dXNlcjpwYXNz");
        assertThat(proxies.authorization(URI.create("http://a.example"))).isEmpty();
    }

    @Test
    void anUnusableProxyIsNamedWithoutItsPassword() {
        assertThatThrownBy(() -> Proxies.of(Map.of("https_proxy", "http://user:secret word@")))
                .hasMessageContaining("https_proxy")
                .hasMessageNotContaining("secret");
    }
}
