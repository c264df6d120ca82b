package io.genericark.store.s3;

import java.net.URI;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object in S3 as the configuration names it.
 *
 * @param region of the bucket; empty: that of this node
 * @param endpoint of a service other than Amazon S3, or of an interface endpoint
 * @param profile whose keys to use; empty: those that the AWS SDKs would find
 */
public record S3Address(
        String bucket, String key, Optional<String> region, Optional<URI> endpoint, Optional<String> profile) {

    /** Bucket and key. */
    public String uri() {
        return "s3://" + bucket + "/" + key;
    }

    S3Address withRegion(String changed) {
        return new S3Address(bucket, key, Optional.of(changed), endpoint, profile);
    }

    /** As it is written in the configuration. */
    @Override
    public String toString() {
        String settings = Stream.of(
                        region.map(value -> "region=" + value),
                        endpoint.map(value -> "endpoint=" + value),
                        profile.map(value -> "profile=" + value))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("&"));
        return settings.isEmpty() ? uri() : uri() + "?" + settings;
    }
}
