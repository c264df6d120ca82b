package io.genericark.node.membership;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.keys.ClusterKeys;
import io.genericark.node.store.StoreSession;
import io.genericark.node.store.StoreSettings;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.StoreAnswer;
import io.genericark.store.objects.ConditionCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gets a cluster of two nodes that does not exist yet its shared object.
 *
 * <p>The founder whose name comes first makes the object, and checks that it keeps the conditions of writes. The other founder
 * enters the new log when it has found this object; then the first one is invited as usual. So there is no cluster unless both see the same
 * object. An object that exists already is never used.
 *
 * <p>For one thread, which does not wait for the object.
 */
final class FoundingStore {
    /** The write count of an object that was created and not yet checked. */
    private static final long CREATED = 1;

    private static final long CHECKED = 2;
    private static final long EVERY_NANOS = Duration.ofMillis(500).toNanos();
    /** How often a ready object is checked again, because a directory that is mounted later would hide it. */
    private static final long WHEN_MADE_NANOS = Duration.ofSeconds(10).toNanos();

    /** The pause after a failed attempt to create the object. It is long, because each such attempt writes. */
    private static final long AFTER_FAILED_MAKING_NANOS = Duration.ofSeconds(5).toNanos();

    private final NodeId self;
    private final NodeId maker;
    private final NodeId finder;
    private final Supplier<SharedObject> open;
    private final ClusterKeys keys;
    private final LongSupplier bootNanos;
    private final Executor worker;
    private final AtomicBoolean working = new AtomicBoolean();
    private volatile @Nullable Attempt last;
    private long nextNanos = Long.MIN_VALUE;

    /** @param problem why the object cannot be used, or not yet; empty when it can */
    private record Attempt(UUID formation, Optional<Diagnostic> problem) {}

    /**
     * Begins nothing yet.
     *
     * @param open opens the object, for one attempt
     * @param worker for work that blocks
     */
    FoundingStore(
            NodeId self,
            SortedSet<NodeId> founders,
            Supplier<SharedObject> open,
            ClusterKeys keys,
            LongSupplier bootNanos,
            Executor worker) {
        this.self = self;
        this.maker = founders.first();
        this.finder = founders.last();
        this.open = open;
        this.keys = keys;
        this.bootNanos = bootNanos;
        this.worker = worker;
    }

    /**
     * Whether this node may enter the log of a new formation without an invitation. To be called again and again: each call may begin the next
     * attempt.
     */
    boolean isFound(UUID formation) {
        var attempt = last;
        var isReady = attempt != null
                && attempt.formation().equals(formation)
                && attempt.problem().isEmpty();
        if (isReady && self.equals(finder)) {
            return true;
        }
        var now = bootNanos.getAsLong();
        if (now >= nextNanos && working.compareAndSet(false, true)) {
            var hasFailed =
                    self.equals(maker) && attempt != null && attempt.problem().isPresent();
            nextNanos = now + (isReady ? WHEN_MADE_NANOS : hasFailed ? AFTER_FAILED_MAKING_NANOS : EVERY_NANOS);
            worker.execute(() -> attempt(formation));
        }
        return false;
    }

    private void attempt(UUID formation) {
        try (var object = open.get();
                var session = new StoreSession(
                        open.get(), keys, StoreSettings.of(formation, self), bootNanos, written -> {})) {
            last = new Attempt(formation, self.equals(maker) ? make(object, session) : find(object, session));
        } finally {
            working.set(false);
        }
    }

    private Optional<Diagnostic> make(SharedObject object, StoreSession session) {
        var made = session.create(0).join();
        if (!(made instanceof StoreAnswer.Seen seen) || seen.writes() != CREATED) {
            return problem(object, made);
        }
        var refused = ConditionCheck.problem(object);
        return refused.isPresent()
                ? refused
                : problem(object, session.write(CREATED, seen.vote()).join());
    }

    private Optional<Diagnostic> find(SharedObject object, StoreSession session) {
        return object.read() instanceof ReadAnswer.Missing
                ? Optional.of(missing(object))
                : problem(object, session.read().join());
    }

    private Optional<Diagnostic> problem(SharedObject object, StoreAnswer answer) {
        return switch (answer) {
            case StoreAnswer.Seen seen -> problem(object, seen.writes());
            case StoreAnswer.Written written -> problem(object, written.writes());
            case StoreAnswer.Overtaken _ -> Optional.of(inUse(object));
            case StoreAnswer.Unknown unknown -> Optional.of(unknown.problem());
            case StoreAnswer.Unavailable unavailable -> Optional.of(unavailable.problem());
        };
    }

    private Optional<Diagnostic> problem(SharedObject object, long writes) {
        if (writes == CHECKED) {
            return Optional.empty();
        }
        return Optional.of(
                writes > CHECKED
                        ? inUse(object)
                        : Diagnostic.warning(
                                Message.of(MessageId.NO_CLUSTER),
                                Message.of("{} is checking the store {}", maker, object.location()),
                                Message.of("ark status on {}", maker)));
    }

    private static Diagnostic inUse(SharedObject object) {
        return Diagnostic.error(
                Message.of(
                        "{}: {}",
                        Message.of(MessageId.NO_CLUSTER),
                        Message.of("the store {} is in use already", object.location())),
                Message.of("a cluster that exists, or an earlier one of these nodes, has written it"),
                Message.of(
                        "name another place in ark.store on both nodes, or remove the object if no cluster needs it"));
    }

    private Diagnostic missing(SharedObject object) {
        return Diagnostic.error(
                Message.of(
                        "{}: {}",
                        Message.of(MessageId.NO_CLUSTER),
                        Message.of("{} does not find the store {}", self, object.location())),
                Message.of("{} makes it, and both nodes must see the same place", maker),
                Message.of("check that ark.store names the same place on both nodes, and that it is mounted on both"));
    }

    /** Why there is no cluster yet, as far as this node's access to the object is the reason. */
    List<Diagnostic> problems() {
        var attempt = last;
        if (attempt == null) {
            return List.of();
        }
        var problem = attempt.problem();
        return List.of(
                problem.isPresent()
                        ? problem.get()
                        : Diagnostic.warning(
                                Message.of(MessageId.NO_CLUSTER),
                                Message.of("{} has not found the store that {} made", finder, maker),
                                Message.of("ark status on {}", finder)));
    }

    /** The other founder is about to form a cluster that has no store. */
    Diagnostic withoutStore() {
        var other = self.equals(maker) ? finder : maker;
        return Diagnostic.error(
                Message.of(
                        "{}: {}",
                        Message.of(MessageId.NO_CLUSTER),
                        Message.of("{} has no store in its configuration", other)),
                Message.of("both nodes must have the same ark.store"),
                Message.of("on {}: set ark.store, stop ark, move its state-dir away, start ark", other));
    }
}
