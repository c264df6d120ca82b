package io.genericark.aws.calls;

import io.genericark.api.KitException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.endpoint.AwsClientEndpointProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;
import software.amazon.awssdk.protocols.jsoncore.JsonWriter;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.retries.api.RetryToken;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;

/**
 * The reads of a service that speaks AWS's JSON protocol, without the SDK's client for it. They are repeated and timed as the reads of
 * such a client are.
 */
record JsonApi(
        Service service,
        SdkHttpClient http,
        AwsCredentialsProvider credentials,
        AwsClients.Place place,
        RetryStrategy retries,
        CallBounds bounds) {

    /** The names by which the SDK and the protocol know a service. */
    enum Service {
        KMS("kms", "TrentService", "Kms"),
        DIRECT_CONNECT("directconnect", "OvertureService", "DirectConnect");

        private final String prefix;
        private final String target;
        private final String property;

        Service(String prefix, String target, String property) {
            this.prefix = prefix;
            this.target = target;
            this.property = property;
        }
    }

    /** Takes the result from an answer. */
    interface Parser<R> {
        R parse(JsonNode answer) throws IOException;
    }

    /** @param what what has failed if it fails */
    <R> R read(String operation, Map<String, String> arguments, String what, Parser<R> parser) throws KitException {
        return AwsCall.read(service.prefix + ":" + operation, place.region(), what)
                .run(bounds, () -> bounds.timed(() -> retried(() -> attempt(operation, arguments, parser))));
    }

    private <R> R attempt(String operation, Map<String, String> arguments, Parser<R> parser) {
        try {
            return parser.parse(
                    answer(http.prepareRequest(request(operation, arguments)).call()));
        } catch (IOException | UncheckedIOException e) {
            throw SdkClientException.create("no answer from " + service.prefix, e);
        }
    }

    /** The strategy decides which failures may pass, and how long to wait. */
    private <R> R retried(Supplier<R> attempt) throws InterruptedException {
        RetryToken token = retries.acquireInitialToken(AcquireInitialTokenRequest.create(service.prefix))
                .token();
        while (true) {
            try {
                return attempt.get();
            } catch (SdkException failure) {
                RefreshRetryTokenResponse next;
                try {
                    next = retries.refreshRetryToken(RefreshRetryTokenRequest.builder()
                            .token(token)
                            .failure(failure)
                            .build());
                } catch (TokenAcquisitionFailedException _) {
                    throw failure;
                }
                token = next.token();
                Thread.sleep(next.delay());
            }
        }
    }

    /** The endpoint, resolved by the same rules as for a client of the SDK. */
    @SuppressWarnings("deprecation") // its replacement needs the generated client of the service
    URI endpoint() {
        return AwsClientEndpointProvider.builder()
                .clientEndpointOverride(place.endpoint().orElse(null))
                .serviceEndpointOverrideEnvironmentVariable("AWS_ENDPOINT_URL_" + service.name())
                .serviceEndpointOverrideSystemProperty("aws.endpointUrl" + service.property)
                .serviceProfileProperty(service.name().toLowerCase(Locale.ROOT))
                .profileFile(ProfileFile::defaultProfileFile)
                .profileName(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
                .serviceEndpointPrefix(service.prefix)
                .defaultProtocol("https")
                .region(Region.of(place.region()))
                .build()
                .clientEndpoint();
    }

    private HttpExecuteRequest request(String operation, Map<String, String> arguments) {
        JsonWriter json = JsonWriter.create().writeStartObject();
        arguments.forEach((name, value) -> json.writeFieldName(name).writeValue(value));
        byte[] body = json.writeEndObject().getBytes();
        SdkHttpRequest unsigned = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(endpoint())
                .putHeader("Content-Type", "application/x-amz-json-1.1")
                .putHeader("X-Amz-Target", service.target + "." + operation)
                .build();
        SignedRequest signed = AwsV4HttpSigner.create()
                .sign(it -> it.identity(credentials.resolveCredentials())
                        .request(unsigned)
                        .payload(ContentStreamProvider.fromByteArray(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, service.prefix)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, place.region()));
        return HttpExecuteRequest.builder()
                .request(signed.request())
                .contentStreamProvider(signed.payload().orElseThrow())
                .build();
    }

    private static JsonNode answer(HttpExecuteResponse response) throws IOException {
        JsonNode answer = body(response);
        if (!response.httpResponse().isSuccessful()) {
            throw AwsServiceException.builder()
                    .statusCode(response.httpResponse().statusCode())
                    .awsErrorDetails(AwsErrorDetails.builder()
                            .errorCode(text(answer, "__type").orElse("").replaceFirst(".*#", ""))
                            .errorMessage(text(answer, "message")
                                    .or(() -> text(answer, "Message"))
                                    .orElse(null))
                            .build())
                    .build();
        }
        return answer;
    }

    private static JsonNode body(HttpExecuteResponse response) throws IOException {
        if (response.responseBody().isEmpty()) {
            return JsonNode.emptyObjectNode();
        }
        try (InputStream in = response.responseBody().get()) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return text.startsWith("{") ? JsonNode.parser().parse(text) : JsonNode.emptyObjectNode();
        }
    }

    static Optional<String> text(JsonNode object, String name) {
        return object.field(name).filter(JsonNode::isString).map(JsonNode::asString);
    }

    static List<JsonNode> list(JsonNode object, String name) {
        return object.field(name)
                .filter(JsonNode::isArray)
                .map(JsonNode::asArray)
                .orElse(List.of());
    }
}
