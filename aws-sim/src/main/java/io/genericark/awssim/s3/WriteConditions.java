package io.genericark.awssim.s3;

import io.genericark.awssim.http.ApiRequest;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.Buckets.StoredObject;
import java.util.Optional;

/**
 * The conditions of PutObject: {@code If-Match} with an ETag replaces only that version, {@code If-None-Match: *} only creates. An object that
 * is gone does not match: 404.
 */
record WriteConditions(Optional<String> ifMatch, Optional<String> ifNoneMatch, String key) {

    static WriteConditions of(ApiRequest request, String key) {
        Optional<String> ifNoneMatch = request.header("if-none-match");
        if (ifNoneMatch.filter(value -> !value.equals("*")).isPresent()) {
            throw new AwsError(
                            "NotImplemented",
                            501,
                            "A header you provided implies functionality that is not implemented")
                    .with("Header", "If-None-Match");
        }
        return new WriteConditions(request.header("if-match"), ifNoneMatch, key);
    }

    /** S3's error if the present object does not fit. */
    void require(Optional<StoredObject> now) {
        if (ifNoneMatch.isPresent() && now.isPresent()) {
            throw failed("If-None-Match");
        }
        if (ifMatch.isPresent()) {
            StoredObject object = now.orElseThrow(() -> S3Service.missing(key));
            if (!EntityTag.isSame(ifMatch.get(), EntityTag.of(object))) {
                throw failed("If-Match");
            }
        }
    }

    static AwsError failed(String condition) {
        return new AwsError("PreconditionFailed", 412, "At least one of the pre-conditions you specified did not hold")
                .with("Condition", condition);
    }
}
