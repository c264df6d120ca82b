package io.genericark.aws.calls;

import io.genericark.api.KitException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.endpoint.AwsClientEndpointProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkClientException;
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

/** The calls to KMS, without the SDK's client for it. Each is sent once, and blocks until it is answered or its virtual thread is interrupted. */
record KmsApi(SdkHttpClient http, AwsCredentialsProvider credentials, AwsClients.Place place) {

    /** @param state as KMS writes it, such as {@code PendingDeletion} */
    record Key(boolean isManagedByAws, String state) {
        /** Whether the key can be used. A multi-Region key is {@code Updating} while its primary region changes, and works meanwhile. */
        boolean isEnabled() {
            return state.equals("Enabled") || state.equals("Updating");
        }
    }

    /** Takes the result from an answer. */
    private interface Parser<R> {
        R parse(JsonNode answer) throws IOException;
    }

    Key describe(String arn) throws KitException {
        return call("DescribeKey", arn, "KMS key " + arn, KmsApi::key);
    }

    /** Works only for a key of the caller's account. */
    KeyPolicy policy(String arn) throws KitException {
        return call(
                "GetKeyPolicy",
                arn,
                "the policy of KMS key " + arn,
                answer -> KeyPolicy.parse(
                        text(answer, "Policy").orElseThrow(() -> new IOException("the answer has no policy"))));
    }

    private <R> R call(String operation, String arn, String what, Parser<R> parser) throws KitException {
        return AwsCall.read("kms:" + operation, place.region(), what + " was not read")
                .run(() -> {
                    try {
                        return parser.parse(answer(
                                http.prepareRequest(request(operation, arn)).call()));
                    } catch (IOException | UncheckedIOException e) {
                        throw SdkClientException.create("no answer from KMS", e);
                    }
                });
    }

    /** The KMS endpoint, resolved by the same rules as for a client of the SDK. */
    URI endpoint() {
        return AwsClientEndpointProvider.builder()
                .clientEndpointOverride(place.endpoint().orElse(null))
                .serviceEndpointOverrideEnvironmentVariable("AWS_ENDPOINT_URL_KMS")
                .serviceEndpointOverrideSystemProperty("aws.endpointUrlKms")
                .serviceProfileProperty("kms")
                .profileFile(ProfileFile::defaultProfileFile)
                .profileName(ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow())
                .serviceEndpointPrefix("kms")
                .defaultProtocol("https")
                .region(Region.of(place.region()))
                .build()
                .clientEndpoint();
    }

    private HttpExecuteRequest request(String operation, String arn) {
        byte[] body = JsonWriter.create()
                .writeStartObject()
                .writeFieldName("KeyId")
                .writeValue(arn)
                .writeEndObject()
                .getBytes();
        SdkHttpRequest unsigned = SdkHttpRequest.builder()
                .method(SdkHttpMethod.POST)
                .uri(endpoint())
                .putHeader("Content-Type", "application/x-amz-json-1.1")
                .putHeader("X-Amz-Target", "TrentService." + operation)
                .build();
        SignedRequest signed = AwsV4HttpSigner.create()
                .sign(it -> it.identity(credentials.resolveCredentials())
                        .request(unsigned)
                        .payload(ContentStreamProvider.fromByteArray(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "kms")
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

    private static Key key(JsonNode answer) throws IOException {
        JsonNode key = answer.field("KeyMetadata").orElse(answer);
        return new Key(
                text(key, "KeyManager").equals(Optional.of("AWS")),
                text(key, "KeyState").orElseThrow(() -> new IOException("the answer has no state of a key")));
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

    private static Optional<String> text(JsonNode object, String name) {
        return object.field(name).filter(JsonNode::isString).map(JsonNode::asString);
    }
}
