package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.Parallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Independent calls to one place, made concurrently in one round trip. For one thread. */
final class CallBatch {

    /** Below EC2's burst of 100 reading calls of a kind. */
    private static final int WIDTH = 64;

    private final List<Callable<@Nullable Void>> calls = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    /** The result of a call; available after the round trip. */
    static final class Reply<R> {
        private volatile @Nullable R value;

        R get() {
            R received = value;
            if (received == null) {
                throw new IllegalStateException("the calls have not finished");
            }
            return received;
        }
    }

    /** Adds a call; error messages use the noun for what it reads. */
    <R> Reply<R> add(String name, Callable<R> call) {
        Reply<R> reply = new Reply<>();
        names.add(name);
        calls.add(() -> {
            reply.value = call.call();
            return null;
        });
        return reply;
    }

    /** Whether one more call would have to wait for one of the others. */
    boolean isFull() {
        return calls.size() >= WIDTH;
    }

    /**
     * Makes the calls; blocks until all have finished, or for this time at most.
     *
     * @throws KitException of the first call that failed; TRANSIENT if one did not finish in time
     */
    void make(Duration atMost) throws KitException {
        if (calls.isEmpty()) {
            return;
        }
        List<Future<@Nullable Void>> finished = Parallel.all(atMost, Math.min(WIDTH, calls.size()), calls);
        for (int i = 0; i < finished.size(); i++) {
            if (finished.get(i).state() == Future.State.CANCELLED) {
                throw new KitException(
                        Kind.TRANSIENT,
                        names.get(i) + " were not read",
                        "no answer within " + atMost.toMillis() + " ms",
                        "");
            }
            var _ = Parallel.result(finished.get(i), names.get(i));
        }
    }
}
