package io.genericark.node.execution;

import io.genericark.kitclient.KitHostClient;
import io.genericark.kitclient.protocol.FromHost;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes over when the current kit-host is idle. Guarded by the lock of {@link KitHosts}.
 *
 * <p>The current one may never be idle by itself, because some resource is always being checked. New checks are therefore held back, but
 * only briefly, rarely, and not while another action is running, so that no resource stays unmonitored for long.
 */
final class StandbyKitHost {
    private static final long LONGEST_WAIT_NANOS = 2_000_000_000L;
    private static final long BETWEEN_WAITS_NANOS = 60_000_000_000L;

    private final KitHostClient client;
    private final CompletableFuture<FromHost.Ready> inPlace = new CompletableFuture<>();
    private FromHost.@Nullable Ready kits;
    private boolean waited;
    private long waitsSince;

    StandbyKitHost(KitHostClient client) {
        this.client = client;
    }

    KitHostClient client() {
        return client;
    }

    /** Its kits, once it has loaded them. */
    FromHost.@Nullable Ready kits() {
        return kits;
    }

    void ready(FromHost.Ready ready) {
        kits = ready;
    }

    /** Completes when it has taken over. */
    CompletableFuture<FromHost.Ready> inPlace() {
        return inPlace;
    }

    /** Whether new checks wait until it has taken over. */
    boolean holdsUpChecks(PendingRequests pending, long now) {
        if (kits == null || pending.isAtMoreThanChecks()) {
            return false;
        }
        if (!waited || now - waitsSince >= LONGEST_WAIT_NANOS + BETWEEN_WAITS_NANOS) {
            waited = true;
            waitsSince = now;
        }
        return now - waitsSince < LONGEST_WAIT_NANOS;
    }

    void end(String why) {
        client.end();
        inPlace.completeExceptionally(new IOException(why));
    }
}
