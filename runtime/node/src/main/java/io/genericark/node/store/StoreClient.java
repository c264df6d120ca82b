package io.genericark.node.store;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.keys.ClusterKeys;
import io.genericark.node.store.KnownVersion.Write;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.StoreException;
import io.genericark.store.StoreFormat;
import io.genericark.store.StoreRecord;
import io.genericark.store.WriteAnswer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the shared object, and replaces exactly the version that it has read. Blocks. Not thread-safe.
 *
 * <p>After a write without an answer, or with a refusal, the object is read: if its content is the write's own, an attempt has arrived. Otherwise
 * the write is repeated as it is. It replaces the same version with the same content, so it cannot be done twice.
 *
 * <p>An object that is older than one seen before, or that continues another history than this node's, is never used.
 */
final class StoreClient {
    private final SharedObject object;
    private final ClusterKeys keys;
    private final StoreFormat format;
    private final StoreSettings settings;
    private final LongSupplier bootNanos;
    private final StoreUser user;
    private final Consumer<KnownVersion> listener;
    /** Writes over the version that is known. Each of them may still arrive. */
    private final List<Write> sent = new ArrayList<>();

    private @Nullable KnownVersion known;
    /** How many writes the other node had seen before the last read was sent. That read need not show what the other node saw later. */
    private long writesSeenByPeer;

    /**
     * Begins without knowing anything.
     *
     * @param listener hears of each version that is new to this node, before the caller does
     */
    StoreClient(
            SharedObject object,
            ClusterKeys keys,
            StoreSettings settings,
            LongSupplier bootNanos,
            StoreUser user,
            Consumer<KnownVersion> listener) {
        this.object = object;
        this.keys = keys;
        this.format = new StoreFormat(object.location(), keys);
        this.settings = settings;
        this.bootNanos = bootNanos;
        this.user = user;
        this.listener = listener;
    }

    /** The version that is there now. */
    KnownVersion read() throws StoreException {
        return versionIn(ask());
    }

    private ReadAnswer ask() {
        writesSeenByPeer = user.writesSeenByPeer();
        return object.read();
    }

    private KnownVersion versionIn(ReadAnswer answer) throws StoreException {
        return switch (answer) {
            case ReadAnswer.Found found -> found(found);
            case ReadAnswer.Missing _ -> throw missing();
            case ReadAnswer.Unreachable unreachable -> throw StoreException.unavailable(unreachable.problem());
        };
    }

    /** The version that was read or written last; reads only when there is none. */
    KnownVersion known() throws StoreException {
        return known == null ? read() : known;
    }

    /** The known version of the object. Reads the store first if none is known, or the other node has seen a newer one. */
    KnownVersion newestKnown() throws StoreException {
        return known == null || known.record().writes() < user.writesSeenByPeer() ? read() : known;
    }

    /** Whether every write since then has had an answer. */
    boolean isAnswered() {
        return sent.isEmpty();
    }

    /** Whether the key that has sealed it is being replaced. */
    boolean hasOlderKey(KnownVersion version) {
        return !version.key().equals(keys.signing());
    }

    /** Makes the object. One that exists already is as good, if it is the same store. */
    KnownVersion create(StoreRecord first) throws StoreException {
        var write = write(first, first.writes());
        var _ = isDone(write, object::create);
        return known();
    }

    /** Returns false when another node was faster; then {@link #known} is what it has written. */
    boolean replace(KnownVersion over, StoreRecord next) throws StoreException {
        requireOwnHistory(over.record());
        var sameVote = next.vote().equals(over.record().vote());
        if (!settings.self().equals(next.vote().of())) {
            learn(over.withoutLease());
        }
        var write = write(next, sameVote ? over.unbrokenSince() : next.writes());
        try {
            return isReplaced(over, write);
        } catch (StoreException e) {
            user.writeFailed(e.problem());
            throw e;
        }
    }

    /**
     * Writes over a version, and returns false if another node was faster. A conflict over an unchanged object is retried:
     * a cache may explain it for a moment.
     */
    private boolean isReplaced(KnownVersion over, Write write) throws StoreException {
        var giveUpAt = bootNanos.getAsLong() + settings.patience().toNanos();
        var pause = settings.pause();
        while (!isDone(write, content -> object.replace(over.version(), content))) {
            if (!known().version().equals(over.version())) {
                return false;
            }
            pauseUnless(bootNanos.getAsLong() + pause.toNanos() >= giveUpAt, pause, refusesOwnVersion());
            pause = pause.multipliedBy(2);
        }
        return true;
    }

    private Diagnostic refusesOwnVersion() {
        return Diagnostic.error(
                Message.of("the shared object {} cannot be used", object.location()),
                Message.of("it refuses a write over the version that it has"),
                Message.of("check its server, or move it: ark cluster store renew ADDRESS"));
    }

    private Write write(StoreRecord wanted, long unbrokenSince) {
        for (var earlier : sent) {
            if (earlier.next().with(wanted.lineage()).equals(wanted)) {
                return earlier;
            }
        }
        var next = wanted.with(wanted.lineage().orLonger(user.lineage()));
        var key = keys.signing();
        var write = new Write(next, key, format.seal(next, key), unbrokenSince, bootNanos.getAsLong());
        sent.add(write);
        return write;
    }

    private boolean isDone(Write write, Function<ByteBuffer, WriteAnswer> send) throws StoreException {
        var giveUpAt = bootNanos.getAsLong() + settings.patience().toNanos();
        var before = known == null ? "" : known.version();
        while (true) {
            switch (send.apply(write.content().duplicate())) {
                case WriteAnswer.Written written -> {
                    learn(KnownVersion.written(written.version(), write));
                    return true;
                }
                case WriteAnswer.Conflict _ -> {
                    return hasArrived(write);
                }
                case WriteAnswer.Missing _ -> throw missing();
                case WriteAnswer.Denied denied -> throw StoreException.unavailable(denied.problem());
                case WriteAnswer.Unknown unknown -> {
                    pauseUnless(bootNanos.getAsLong() >= giveUpAt, settings.pause(), unknown.problem());
                    if (ask() instanceof ReadAnswer.Found found
                            && !found.version().equals(before)) {
                        return write.equals(found(found).by());
                    }
                }
            }
        }
    }

    private boolean hasArrived(Write write) throws StoreException {
        var answer = ask();
        if (answer instanceof ReadAnswer.Unreachable unreachable) {
            throw StoreException.unknown(unreachable.problem());
        }
        return write.equals(versionIn(answer).by());
    }

    private static void pauseUnless(boolean over, Duration pause, Diagnostic problem) throws StoreException {
        if (over) {
            throw StoreException.unknown(problem);
        }
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StoreException.unknown(problem);
        }
    }

    private KnownVersion found(ReadAnswer.Found found) throws StoreException {
        var before = known;
        if (before != null && before.version().equals(found.version())) {
            check(before.record());
            return before;
        }
        for (var write : sent) {
            if (write.content().equals(found.content())) {
                return learn(KnownVersion.written(found.version(), write));
            }
        }
        var opened = format.open(found.content());
        check(opened.record());
        return learn(KnownVersion.read(found.version(), opened, before));
    }

    private KnownVersion learn(KnownVersion newest) {
        if (known == null || !known.version().equals(newest.version())) {
            sent.clear();
        }
        known = newest;
        user.seen(newest.record().writes(), newest.key());
        listener.accept(newest);
        return newest;
    }

    private void check(StoreRecord record) throws StoreException {
        if (!record.store().equals(settings.store())) {
            throw StoreException.unavailable(
                    Diagnostic.error(
                            Message.of("the shared object {} cannot be used", object.location()),
                            Message.of(
                                    "it belongs to another cluster that has the same cluster key, or to an earlier one"),
                            Message.of(
                                    "configure another object for this cluster; remove this one only if no other cluster uses it")));
        }
        requireOwnHistory(record);
        var least = leastWrites(record);
        if (record.writes() < least) {
            throw StoreException.unavailable(Diagnostic.error(
                    Message.of("the shared object {} cannot be used", object.location()),
                    Message.of("it is an old copy, with {} writes instead of {} or more", record.writes(), least),
                    Message.of("put its newest version back, or, while both nodes run: ark cluster store renew")));
        }
    }

    /**
     * The fewest writes that the object must show. What the other node has seen does not count against a vote that is in
     * use: it would stop the holder's services.
     */
    private long leastWrites(StoreRecord record) {
        var own = Math.max(user.seenWrites(), known == null ? 0 : known.record().writes());
        return record.vote().of() == null ? Math.max(own, writesSeenByPeer) : own;
    }

    private void requireOwnHistory(StoreRecord record) throws StoreException {
        if (user.lineage().relationTo(record.lineage()).isDiverged()) {
            var holder = record.vote().of();
            throw StoreException.unavailable(
                    Diagnostic.error(
                            Message.of(
                                    "the shared object {} continues another history than this node's",
                                    object.location()),
                            Message.of(
                                    "{} has committed other changes with it, after it was restored from an older copy or on a clone of the machine",
                                    holder == null ? Message.of("a node") : holder),
                            Message.of(
                                    "stop any clone, start both nodes, and read ark status; if both take part: ark cluster store renew")));
        }
    }

    private StoreException missing() {
        var title = Message.of("the shared object {} does not exist", object.location());
        var why = Message.of("it was removed, or the configuration names another place than before");
        var next = Message.of("put it back, or, if it is gone for good and both nodes run: ark cluster store renew;"
                + " if the other node is gone, too: ark cluster recover");
        return StoreException.unavailable(
                object.isInFileSystem()
                        ? Diagnostic.error(
                                title,
                                Message.of("its file system is not mounted, or {}", why),
                                Message.of("mount its file system; if it is mounted: {}", next))
                        : Diagnostic.error(title, why, next));
    }
}
