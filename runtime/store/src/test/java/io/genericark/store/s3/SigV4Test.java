package io.genericark.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.store.aws.Credentials;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

class SigV4Test {
    private static final Instant NOW = Instant.parse("2026-12-24T03:04:05Z");

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "GET, https://bucket.s3.eu-west-1.amazonaws.com/ark/prod,      -,             -,       ''",
                "GET, https://bucket.s3.eu-west-1.amazonaws.com/ark/prod,      if-none-match, '\"a1\"', ''",
                "PUT, https://bucket.s3.eu-west-1.amazonaws.com/a%40b%2Bc/~d,  if-match,      '\"a1\"', content",
                "PUT, http://127.0.0.1:9000/bucket/ark/prod,                   if-none-match, *,       content",
                "PUT, https://s3.example:443/my.bucket/key,                    if-none-match, *,       content",
            })
    void ourSignatureIsThatOfTheSdk(String method, URI url, String header, String value, String content) {
        Map<String, String> headers = header == null ? Map.of() : Map.of(header, value);
        for (Optional<String> token : List.of(Optional.<String>empty(), Optional.of("session/token+=="))) {
            Credentials credentials = new Credentials("AKIATEST", "secret/key", token, Optional.empty(), "a test");
            ByteBuffer body = StandardCharsets.UTF_8.encode(content);
            assertThat(SigV4.sign(method, url, headers, body, credentials, "eu-west-1", NOW))
                    .containsEntry("authorization", bySdk(method, url, headers, content, credentials));
        }
    }

    private static String bySdk(
            String method, URI url, Map<String, String> headers, String content, Credentials credentials) {
        SdkHttpRequest.Builder request =
                SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method)).uri(url);
        headers.forEach(request::putHeader);
        AwsCredentialsIdentity identity = credentials
                .sessionToken()
                .<AwsCredentialsIdentity>map(token -> AwsSessionCredentialsIdentity.create(
                        credentials.accessKeyId(), credentials.secretAccessKey(), token))
                .orElseGet(
                        () -> AwsCredentialsIdentity.create(credentials.accessKeyId(), credentials.secretAccessKey()));
        return AwsV4HttpSigner.create()
                .sign(r -> r.identity(identity)
                        .request(request.build())
                        .payload(() -> new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1")
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)
                        .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(NOW, ZoneOffset.UTC)))
                .request()
                .firstMatchingHeader("Authorization")
                .orElseThrow();
    }

    @Test
    void theSignatureIsThatOfTheExampleInTheDocumentationOfS3() {
        Credentials credentials = new Credentials(
                "AKIAIOSFODNN7EXAMPLE",
                "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
                Optional.empty(),
                Optional.empty(),
                "the documentation");
        Map<String, String> signed = SigV4.sign(
                "GET",
                URI.create("https://examplebucket.s3.amazonaws.com/test.txt"),
                Map.of("range", "bytes=0-9"),
                ByteBuffer.allocate(0),
                credentials,
                "us-east-1",
                Instant.parse("2013-05-24T00:00:00Z"));
        assertThat(signed.get("authorization"))
                .endsWith("Signature=f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41");
    }
}
