package io.genericark.node.store;

import io.genericark.consensus.PassiveVoter;
import io.genericark.consensus.PassiveVoter.Step;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.state.StoreVote;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.SharedObject;
import io.genericark.store.StoreAnswer;
import io.genericark.store.StoreException;
import io.genericark.store.StoreRecord;
import io.genericark.store.voter.VoterState;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's access to the shared object, for its vote and for its part in the log. One thread does everything, one after the other.
 *
 * <p>Thread-safe. Futures complete on the session's thread, with an answer and never with an exception; callbacks must not block there.
 */
public final class StoreSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreSession.class);
    private static final int MAX_OVERTAKEN = 10;
    private static final Duration SEAL_RETRY = Duration.ofSeconds(10);
    private static final Diagnostic STOPPING = Diagnostic.warning(
            Message.of("the shared object is not used any more"), Message.of("this node is stopping"), Message.EMPTY);

    private final SharedObject object;
    private final ClusterKeys keys;
    private final StoreSettings settings;
    private final LongSupplier bootNanos;
    private final StoreUser user;
    private final StoreClient client;
    private final StoreVoter voter;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("ark-store").factory());
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile @Nullable KnownVersion known;
    /** Names this process in the vote; null until it has tried to take the vote. */
    private volatile @Nullable Long incarnation;

    private volatile boolean closed;
    private List<ClusterKey> followedKeys;
    private long sealRetryAt = Long.MIN_VALUE;

    /**
     * Begins to use the object, which it closes in the end.
     *
     * @param bootNanos the machine's clock that leases are measured by
     */
    public StoreSession(
            SharedObject object, ClusterKeys keys, StoreSettings settings, LongSupplier bootNanos, StoreUser user) {
        this.object = object;
        this.keys = keys;
        this.followedKeys = keys.inForce();
        this.settings = settings;
        this.bootNanos = bootNanos;
        this.user = user;
        this.client = new StoreClient(object, keys, settings, bootNanos, user, this::learn);
        this.voter = new StoreVoter(this, settings, bootNanos);
    }

    /** The store as a passive voter, for this node's consensus settings. */
    public PassiveVoter voter() {
        return voter;
    }

    /** Makes the object for a new cluster, at rest. If it exists already as the same store, it stays as it is. */
    public CompletableFuture<StoreAnswer> create(long votersVersion) {
        return ask(() -> {
            var askedAt = bootNanos.getAsLong();
            var made = client.create(StoreRecord.first(settings.store(), votersVersion));
            voter.catchUpSoon();
            return seen(askedAt, made);
        });
    }

    /** Answers with {@link StoreAnswer.Seen} or {@link StoreAnswer.Unavailable}. */
    public CompletableFuture<StoreAnswer> read() {
        return ask(() -> {
            var askedAt = bootNanos.getAsLong();
            return seen(askedAt, sealedAgain(client.read()));
        });
    }

    /**
     * Writes the vote, also the same one again, which renews the lease by it.
     *
     * @param over the number of writes of the version that the decision is based on. What this node itself has written since then
     *     does no harm, nor does what the other node has written while the vote rested.
     */
    public CompletableFuture<StoreAnswer> write(long over, StoreVote vote) {
        return ask(() -> {
            if (settings.self().equals(vote.of())) {
                incarnation = vote.incarnation();
            }
            var now = client.newestKnown();
            while (now.isUnbrokenSince(over)) {
                if (client.replace(now, now.record().next(vote))) {
                    return written(client.known());
                }
                now = client.known();
            }
            return new StoreAnswer.Overtaken();
        });
    }

    /** Reads the object, and writes it if its vote rests: only that shows whether this node could take the vote. */
    public CompletableFuture<StoreAnswer> tryWrite() {
        return read().thenCompose(read ->
                read instanceof StoreAnswer.Seen ? rewriteAtRest() : CompletableFuture.completedFuture(read));
    }

    /** Writes the object as it was last seen, if its vote rests. Otherwise answers with {@link StoreAnswer.Seen}. */
    CompletableFuture<StoreAnswer> rewriteAtRest() {
        return ask(() -> {
            var askedAt = bootNanos.getAsLong();
            var now = client.known();
            for (var i = 0; i < MAX_OVERTAKEN && now.record().vote().of() == null; i++) {
                if (client.replace(now, now.record().next(now.record().vote()))) {
                    return written(client.known());
                }
                now = client.known();
            }
            return seen(askedAt, now);
        });
    }

    private static StoreAnswer seen(long askedAt, KnownVersion version) {
        return new StoreAnswer.Seen(version.record().vote(), version.record().writes(), askedAt);
    }

    private static StoreAnswer.Written written(KnownVersion version) {
        return new StoreAnswer.Written(
                version.record().vote(),
                version.record().writes(),
                version.confirmedAt().orElseThrow());
    }

    /**
     * Seals the store's object with the signing key when the cluster keys change, and retries until that succeeds. Call it
     * about every second, from one thread. Does not block.
     */
    public void followKeys() {
        var inForce = keys.inForce();
        var now = bootNanos.getAsLong();
        if (!inForce.equals(followedKeys) || (hasOtherKey() && now >= sealRetryAt)) {
            followedKeys = inForce;
            sealRetryAt = now + SEAL_RETRY.toNanos();
            var _ = read(); // a failure shows in keyProblem
        }
    }

    /** A warning while the object, as this node last saw it, needs a key other than the signing one. Does not block. */
    public Optional<Diagnostic> keyProblem() {
        return hasOtherKey()
                ? Optional.of(Diagnostic.warning(
                        Message.of(MessageId.STORE_NOT_RESEALED, object.location()),
                        Message.of("without the key that sealed it, a restarted node cannot read the store"),
                        Message.of("keep both keys in the key file of both nodes until this warning ends")))
                : Optional.empty();
    }

    private boolean hasOtherKey() {
        var now = known;
        return now != null && client.hasOlderKey(now);
    }

    /** Seals the object with the signing key if an older one has sealed it, because that may be removed soon. */
    private KnownVersion sealedAgain(KnownVersion version) throws StoreException {
        if (client.hasOlderKey(version) && mayCatchUp(version.record().vote())) {
            try {
                var _ = client.replace(
                        version, version.record().next(version.record().vote()));
            } catch (StoreException e) {
                LOG.warn("The shared object is still sealed with an older cluster key; retrying at its next check", e);
            }
        }
        return client.known();
    }

    /** Does a step for the log; blocks. Reads the object first, unless nobody else can have written since this node has. */
    <R> R step(Predicate<StoreVote> mayUse, Function<VoterState, Step<R>> step) throws IOException {
        return await(submit(() -> {
            requireOpen();
            return stepFrom(isLeased() ? client.known() : client.read(), mayUse, step);
        }));
    }

    /**
     * The same for steps that are only useful if the object can be reached. The last write has shown that if it was answered: an election has
     * no time for two requests to a slow object.
     */
    <R> R stepInContact(Predicate<StoreVote> mayUse, Function<VoterState, Step<R>> step) throws IOException {
        return await(submit(() -> {
            requireOpen();
            var isReached = isLeased() && client.isAnswered();
            return stepFrom(isReached ? client.known() : client.read(), mayUse, step);
        }));
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException(STOPPING.text());
        }
    }

    private static <R> R await(Future<R> task) throws IOException {
        try {
            return task.get();
        } catch (InterruptedException e) {
            task.cancel(false);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the shared object");
        } catch (ExecutionException e) {
            throw new IOException(
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()), e);
        }
    }

    private <R> R stepFrom(KnownVersion first, Predicate<StoreVote> mayUse, Function<VoterState, Step<R>> step)
            throws IOException {
        var now = first;
        for (var i = 0; i < MAX_OVERTAKEN; i++) {
            var record = now.record();
            if (!mayUse.test(record.vote())) {
                throw new IOException("the vote of " + object.location() + " is not this node's");
            }
            var next = step.apply(record.raft());
            if (next.next().equals(record.raft()) || client.replace(now, record.next(next.next()))) {
                return next.answer();
            }
            now = client.known();
        }
        throw new IOException("the other node writes " + object.location() + " all the time");
    }

    /** The answer, if the step changes nothing and nobody else can have written since this node has. Does not block. */
    <R> Optional<R> stepFromMemory(Function<VoterState, Step<R>> step) {
        var now = known;
        if (now == null || !isLeased()) {
            return Optional.empty();
        }
        var next = step.apply(now.record().raft());
        return next.next().equals(now.record().raft()) ? Optional.of(next.answer()) : Optional.empty();
    }

    private boolean isLeased() {
        var now = known;
        return now != null
                && isOwn(now.record().vote())
                && now.isWrittenWithin(settings.lease().toNanos(), bootNanos.getAsLong());
    }

    boolean hasVote() {
        var now = known;
        return now != null && isOwn(now.record().vote());
    }

    /** Whether this very process holds the vote. A vote under this node's name may be that of an earlier process, or of a clone. */
    boolean isOwn(StoreVote vote) {
        var own = incarnation;
        return own != null && vote.isOf(settings.self(), own);
    }

    /** Whether this node may write what the store's object lacks: it holds the vote, or no node does. */
    boolean mayCatchUp(StoreVote vote) {
        return vote.of() == null || isOwn(vote);
    }

    /** The newest entry of the log that is known to be in the object; -1 when none is. */
    long lastEntry() {
        var now = known;
        return now == null ? -1 : now.record().raft().last().getIndex();
    }

    /** Waits until this node has the vote; returns false when it still has not after {@code limit}. */
    boolean awaitVote(Duration limit) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            var left = limit.toNanos();
            while (!hasVote() && left > 0) {
                left = changed.awaitNanos(left);
            }
            return hasVote();
        } finally {
            lock.unlock();
        }
    }

    private void learn(KnownVersion newest) {
        lock.lock();
        try {
            known = newest;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (isOwn(newest.record().vote()) && newest.confirmedAt().isPresent()) {
            user.renewed(written(newest));
        }
    }

    private CompletableFuture<StoreAnswer> ask(Callable<StoreAnswer> question) {
        var answer = new CompletableFuture<StoreAnswer>();
        var _ = submit(() -> answer.complete(answerTo(question)));
        return answer;
    }

    private StoreAnswer answerTo(Callable<StoreAnswer> question) {
        if (closed) {
            return new StoreAnswer.Unavailable(STOPPING);
        }
        try {
            return question.call();
        } catch (StoreException e) {
            return e.answer();
        } catch (Exception e) {
            LOG.error("The shared object {} could not be used", object.location(), e);
            return new StoreAnswer.Unavailable(Diagnostic.error(
                    Message.of("the shared object {} could not be used", object.location()),
                    Message.literal(String.valueOf(e)),
                    Message.of("see the log of this node")));
        }
    }

    private <T> Future<T> submit(Callable<T> work) {
        try {
            return thread.submit(work);
        } catch (RejectedExecutionException e) {
            var late = new FutureTask<>(work);
            late.run();
            return late;
        }
    }

    /** Everything that waits is answered; returns at once, even if the object hangs. */
    @Override
    public void close() {
        closed = true;
        thread.shutdownNow().forEach(Runnable::run);
        object.close();
    }
}
