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
 * @param encryption what each write asks for; empty: the bucket's default applies
 */
public record S3Address(
        String bucket,
        String key,
        Optional<String> region,
        Optional<URI> endpoint,
        Optional<String> profile,
        Optional<Encryption> encryption) {

    /**
     * Server-side encryption, for a bucket whose policy demands that writes name it.
     *
     * @param algorithm such as {@code AES256} or {@code aws:kms}
     * @param kmsKey empty: the key that AWS manages
     */
    public record Encryption(String algorithm, Optional<String> kmsKey) {}

    /** An object that is encrypted as its bucket says. */
    public S3Address(
            String bucket, String key, Optional<String> region, Optional<URI> endpoint, Optional<String> profile) {
        this(bucket, key, region, endpoint, profile, Optional.empty());
    }

    /** The bucket and the key as {@code s3://BUCKET/KEY}, without further settings. */
    public String uri() {
        return "s3://" + bucket + "/" + key;
    }

    S3Address withRegion(String changed) {
        return new S3Address(bucket, key, Optional.of(changed), endpoint, profile, encryption);
    }

    /** The address as it is written in the configuration. */
    @Override
    public String toString() {
        String settings = Stream.of(
                        region.map(value -> "region=" + value),
                        endpoint.map(value -> "endpoint=" + value),
                        profile.map(value -> "profile=" + value),
                        encryption.map(value -> "sse=" + value.algorithm()),
                        encryption.flatMap(Encryption::kmsKey).map(value -> "kms-key=" + value))
                .flatMap(Optional::stream)
                .collect(Collectors.joining("&"));
        return settings.isEmpty() ? uri() : uri() + "?" + settings;
    }
}
