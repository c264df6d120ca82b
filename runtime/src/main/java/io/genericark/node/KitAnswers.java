package io.genericark.node;

import io.genericark.kithost.protocol.FromHost;
import io.genericark.kithost.protocol.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the result of a check that changes nothing. */
final class KitAnswers {
    /** The kit-host enforces the timeout; this is for one that does not answer at all. */
    private static final long PATIENCE_MILLIS = 5_000;

    private KitAnswers() {}

    /** The kit's answer, or {@link Outcome#UNKNOWN} with the reason why there is none. */
    static FromHost.Finished await(CompletableFuture<FromHost.Finished> answer, long timeoutMillis)
            throws InterruptedException {
        try {
            return answer.get(timeoutMillis + PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return unknown("the kit did not answer in time");
        } catch (ExecutionException e) {
            return unknown(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }

    private static FromHost.Finished unknown(String why) {
        return new FromHost.Finished(
                0, Outcome.UNKNOWN, why, "", 0, Optional.empty(), List.of(), List.of(), List.of(), "", List.of());
    }
}
