package io.genericark.awssim.world;

import io.genericark.awssim.model.AwsError;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The buckets of S3 and their objects. A name exists once in all regions and accounts. Thread-safe; each operation is atomic. */
public final class Buckets {
    private static final String NAME = "[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]";

    private final Map<String, Bucket> buckets = new HashMap<>();
    private final InstantSource clock;

    Buckets(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * An object as it was last written.
     *
     * @param content read-only
     */
    public record StoredObject(ByteBuffer content, Instant modified) {}

    private record Bucket(String region, String account, Map<String, StoredObject> objects) {}

    /** Creates an empty bucket in a region, owned by the world's account. */
    public void create(String name, String region) {
        create(name, region, AwsWorld.ACCOUNT);
    }

    /** Creates an empty bucket. */
    public synchronized void create(String name, String region, String account) {
        if (!name.matches(NAME)) {
            throw AwsError.badRequest("InvalidBucketName", "The specified bucket is not valid.");
        }
        Bucket existing = buckets.putIfAbsent(name, new Bucket(region, account, new HashMap<>()));
        if (existing != null) {
            throw existing.account().equals(account)
                    ? new AwsError(
                            "BucketAlreadyOwnedByYou",
                            409,
                            "Your previous request to create the named bucket succeeded and you already own it.")
                    : new AwsError("BucketAlreadyExists", 409, "The requested bucket name is not available.");
        }
    }

    /** The region of a bucket; S3's error if it does not exist, or if it belongs to another account. */
    public synchronized String regionOf(String bucket, String account) {
        Bucket found = find(bucket);
        if (!found.account().equals(account)) {
            throw new AwsError("AccessDenied", 403, "Access Denied");
        }
        return found.region();
    }

    public synchronized Optional<StoredObject> find(String bucket, String key) {
        return Optional.ofNullable(find(bucket).objects().get(key));
    }

    /** Writes an object, unless {@code condition} refuses the present one by an error. */
    public synchronized StoredObject put(
            String bucket, String key, ByteBuffer content, Consumer<Optional<StoredObject>> condition) {
        condition.accept(find(bucket, key));
        StoredObject written = new StoredObject(content.asReadOnlyBuffer(), clock.instant());
        find(bucket).objects().put(key, written);
        return written;
    }

    /** Deletes an object, as an administrator may do it at any time. */
    public synchronized void delete(String bucket, String key) {
        find(bucket).objects().remove(key);
    }

    private Bucket find(String name) {
        Bucket bucket = buckets.get(name);
        if (bucket == null) {
            throw new AwsError("NoSuchBucket", 404, "The specified bucket does not exist").with("BucketName", name);
        }
        return bucket;
    }
}
