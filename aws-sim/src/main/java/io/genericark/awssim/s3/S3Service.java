package io.genericark.awssim.s3;

import io.genericark.awssim.http.Answer;
import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.http.ApiRequest;
import io.genericark.awssim.http.AwsService;
import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Buckets;
import io.genericark.awssim.world.Buckets.StoredObject;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * S3 with CreateBucket, HeadBucket, GetObject, HeadObject and PutObject, and with the conditions of reads and writes. The bucket is the first
 * part of the path.
 */
public final class S3Service implements AwsService {
    private static final String REGION_HEADER = "x-amz-bucket-region";
    private static final String HTTP_HEADER = "x-amz-";

    private final AwsWorld world;

    public S3Service(AwsWorld world) {
        this.world = world;
    }

    /** What the path names; the key is empty for a bucket. */
    private record Place(String bucket, String key) {
        static Place of(ApiRequest request) {
            String[] parts = request.path().substring(1).split("/", 2);
            return new Place(parts[0], parts.length < 2 ? "" : parts[1]);
        }
    }

    @Override
    public String actionOf(ApiRequest request) {
        boolean isObject = !Place.of(request).key().isEmpty();
        return switch (request.method()) {
            case "GET" -> isObject ? "GetObject" : "ListObjects";
            case "HEAD" -> isObject ? "HeadObject" : "HeadBucket";
            case "PUT" -> isObject ? "PutObject" : "CreateBucket";
            case "DELETE" -> isObject ? "DeleteObject" : "DeleteBucket";
            default -> request.method();
        };
    }

    @Override
    public Answer perform(ApiCall call) {
        Buckets buckets = world.buckets();
        Place place = Place.of(call.request());
        String account =
                world.accounts().of(call.scope().accessKeyId(), world.clock().instant());
        if (call.action().equals("CreateBucket")) {
            buckets.create(place.bucket(), call.scope().region(), account);
            return new Answer(200, Map.of("Location", "/" + place.bucket()), "");
        }
        requireRegion(call, place, buckets.regionOf(place.bucket(), account));
        return switch (call.action()) {
            case "HeadBucket" ->
                new Answer(200, Map.of(REGION_HEADER, call.scope().region()), "");
            case "GetObject", "HeadObject" -> read(call.request(), buckets.find(place.bucket(), place.key()), place);
            case "PutObject" -> {
                WriteConditions conditions = WriteConditions.of(call.request(), place.key());
                StoredObject written =
                        buckets.put(place.bucket(), place.key(), AwsChunks.bodyOf(call.request()), conditions::require);
                yield new Answer(200, Map.of("ETag", EntityTag.of(written)), "");
            }
            default ->
                throw new AwsError(
                        "NotImplemented", 501, "aws-sim does not simulate " + call.action() + " of S3; see its README");
        };
    }

    private static void requireRegion(ApiCall call, Place place, String region) {
        if (!region.equals(call.scope().region())) {
            throw new AwsError(
                            "PermanentRedirect",
                            301,
                            "The bucket you are attempting to access must be addressed using the specified endpoint."
                                    + " Please send all future requests to this endpoint.")
                    .with("Endpoint", place.bucket() + ".s3." + region + ".amazonaws.com")
                    .with("Bucket", place.bucket())
                    .with(REGION_HEADER, region);
        }
    }

    private static Answer read(ApiRequest request, Optional<StoredObject> found, Place place) {
        StoredObject object = found.orElseThrow(() -> missing(place.key()));
        String tag = EntityTag.of(object);
        if (request.header("if-match")
                .filter(wanted -> !EntityTag.isSame(wanted, tag))
                .isPresent()) {
            throw WriteConditions.failed("If-Match");
        }
        if (request.header("if-none-match")
                .filter(known -> EntityTag.isSame(known, tag))
                .isPresent()) {
            return new Answer(304, Map.of("ETag", tag), "");
        }
        Map<String, String> headers = new HashMap<>();
        headers.put("ETag", tag);
        headers.put("Content-Type", "binary/octet-stream");
        headers.put(
                "Last-Modified",
                DateTimeFormatter.RFC_1123_DATE_TIME.format(object.modified().atOffset(ZoneOffset.UTC)));
        return new Answer(200, headers, object.content());
    }

    static AwsError missing(String key) {
        return new AwsError("NoSuchKey", 404, "The specified key does not exist.").with("Key", key);
    }

    /** S3's own document; details whose names begin with {@code x-amz-} are headers. */
    @Override
    public Answer error(AwsError error, String requestId) {
        AwsError own = inOwnWords(error);
        Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/xml"));
        Xml xml = Xml.document("Error", "").text("Code", own.code()).text("Message", own.text());
        own.details().forEach((name, value) -> {
            if (name.startsWith(HTTP_HEADER)) {
                headers.put(name, value);
            } else {
                xml.text(name, value);
            }
        });
        return new Answer(
                own.status(),
                headers,
                xml.text("RequestId", requestId).text("HostId", "aws-sim").finish());
    }

    @Override
    public AwsError inOwnWords(AwsError error) {
        return switch (error.code()) {
            case "RequestLimitExceeded" -> new AwsError("SlowDown", 503, "Please reduce your request rate.");
            case "UnauthorizedOperation" -> new AwsError("AccessDenied", 403, "Access Denied");
            case "RequestExpired" -> AwsError.badRequest("ExpiredToken", "The provided token has expired.");
            default -> error;
        };
    }
}
