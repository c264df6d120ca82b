package io.genericark.node.store;

import io.genericark.consensus.PassiveVoter;
import io.genericark.store.voter.PeerId;
import io.genericark.store.voter.VoterState;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The shared object as a voter of the log. It follows the node that has its vote, and refuses the other one. At rest it elects nobody, and
 * follows the leader only now and then, so that a node that is left alone finds most of the log in it.
 */
final class StoreVoter implements PassiveVoter {
    private static final Duration NAP = Duration.ofSeconds(1);
    /** The longest catch-up: enough for a snapshot and the entries after it, each with a slow write. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(10);
    /** After a failure, the next catch-up comes after the usual interval divided by this number. */
    private static final int SOONER = 100;

    private final StoreSession session;
    private final StoreSettings settings;
    private final LongSupplier bootNanos;
    private final PeerId id;
    private long catchUpFrom = Long.MIN_VALUE;
    private long catchUpUntil = Long.MIN_VALUE;
    private long catchUpIndex;

    StoreVoter(StoreSession session, StoreSettings settings, LongSupplier bootNanos) {
        this.session = session;
        this.settings = settings;
        this.bootNanos = bootNanos;
        this.id = PassiveVoter.named(settings.store());
    }

    @Override
    public PeerId id() {
        return id;
    }

    @Override
    public <R> R vote(Function<VoterState, Step<R>> step) throws IOException {
        if (!session.hasVote()) {
            throw notOurs();
        }
        return session.stepInContact(session::isOwn, step);
    }

    @Override
    public <R> R follow(long committed, Function<VoterState, Step<R>> step) throws IOException {
        return follow(() -> mayCatchUp(committed), step);
    }

    @Override
    public <R> R join(Function<VoterState, Step<R>> step) throws IOException {
        catchUpSoon();
        return follow(() -> true, step);
    }

    private <R> R follow(BooleanSupplier isDueAtRest, Function<VoterState, Step<R>> step) throws IOException {
        var answer = session.stepFromMemory(step);
        if (answer.isPresent()) {
            return answer.get();
        }
        try {
            return askObject(isDueAtRest, step);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the shared object rests");
        }
    }

    private <R> R askObject(BooleanSupplier isDueAtRest, Function<VoterState, Step<R>> step)
            throws IOException, InterruptedException {
        try {
            if (!session.hasVote() && isDueAtRest.getAsBoolean()) {
                return session.step(session::mayCatchUp, step);
            }
            if (!session.awaitVote(NAP)) {
                throw notOurs();
            }
            return session.step(session::isOwn, step);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            endCatchUp();
            Thread.sleep(settings.pause());
            throw e;
        }
    }

    private static IOException notOurs() {
        return new IOException("this node does not have the vote of the shared object");
    }

    /** Makes the next entry that the object lacks a reason to write it. */
    synchronized void catchUpSoon() {
        catchUpFrom = Long.MIN_VALUE;
    }

    private synchronized boolean mayCatchUp(long committed) {
        var now = bootNanos.getAsLong();
        if (now >= catchUpFrom && committed > session.lastEntry()) {
            catchUpIndex = committed;
            catchUpFrom = now + settings.catchUpEvery().toNanos();
            catchUpUntil = now + CATCH_UP_LIMIT.toNanos();
        }
        return isCatchingUp(now);
    }

    private boolean isCatchingUp(long now) {
        return now < catchUpUntil && catchUpIndex > session.lastEntry();
    }

    private synchronized void endCatchUp() {
        var now = bootNanos.getAsLong();
        if (isCatchingUp(now)) {
            catchUpUntil = now;
            catchUpFrom = now + settings.catchUpEvery().dividedBy(SOONER).toNanos();
        }
    }
}
