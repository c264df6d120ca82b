package io.genericark.node.store;

import io.genericark.keys.ClusterKey;
import io.genericark.store.StoreFormat;
import io.genericark.store.StoreRecord;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The newest version of the object that this node has seen.
 *
 * @param version as the {@code SharedObject} names it
 * @param key the cluster key that has sealed it
 * @param unbrokenSince the first version since which the vote has not changed and, unless it rests, nobody else has written
 * @param confirmedAt when the write of this version was sent; empty when it was not written by this process
 * @param by the write of this process that made it
 */
record KnownVersion(
        String version,
        StoreRecord record,
        ClusterKey key,
        long unbrokenSince,
        OptionalLong confirmedAt,
        @Nullable Write by) {

    /**
     * A write that replaces exactly one version, and may be repeated.
     *
     * @param sentAt when it was sent for the first time
     */
    record Write(StoreRecord next, ClusterKey key, ByteBuffer content, long unbrokenSince, long sentAt) {}

    /**
     * The version that a read has found. Each holder gives the vote a new number, so a vote that rests as it did before has
     * had no holder since.
     */
    static KnownVersion read(String version, StoreFormat.Opened opened, @Nullable KnownVersion before) {
        var record = opened.record();
        var unbrokenSince =
                before != null && record.vote().of() == null && record.vote().equals(before.record.vote())
                        ? before.unbrokenSince
                        : record.writes();
        return new KnownVersion(version, record, opened.key(), unbrokenSince, OptionalLong.empty(), null);
    }

    static KnownVersion written(String version, Write write) {
        return new KnownVersion(
                version, write.next(), write.key(), write.unbrokenSince(), OptionalLong.of(write.sentAt()), write);
    }

    /** Whether a decision that is based on the version with this number of writes still holds. */
    boolean isUnbrokenSince(long writes) {
        return unbrokenSince <= writes && writes <= record.writes();
    }

    /** Whether this process has written it so lately that, if it has the vote, nobody else can have written since. */
    boolean isWrittenWithin(long leaseNanos, long now) {
        return confirmedAt.isPresent() && now - confirmedAt.getAsLong() < leaseNanos;
    }

    KnownVersion withoutLease() {
        return new KnownVersion(version, record, key, unbrokenSince, OptionalLong.empty(), by);
    }
}
