package io.genericark.kithost.child;

import io.genericark.process.Boottime;
import io.genericark.process.linux.LoginScopes;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds logins that moved processes out of their control group, while children run, and shortly after one has left processes
 * behind. Costs nothing at other times, or on a machine whose sessions have no groups. Thread-safe.
 */
final class LoginWatch {

    private static final long BETWEEN_CHECKS_NANOS = 10_000_000;
    private static final long AFTERWARDS_NANOS = 1_000_000_000;

    private final LoginScopes scopes;
    private int children; // under this
    private long endNanos; // under this
    private boolean watching; // under this
    private boolean isRescanPending; // under this

    LoginWatch(LoginScopes scopes) {
        this.scopes = scopes;
    }

    /** Call after a child was started. */
    synchronized void begin() {
        children++;
        if (!watching && LoginScopes.areUsed()) {
            watching = true;
            Thread.ofPlatform().name("logins").daemon().start(this::watch);
        }
    }

    /**
     * Call after a child has ended.
     *
     * @param groupIsEmpty then nothing is left that could log in, and one more scan finds what has logged in already
     */
    synchronized void end(boolean groupIsEmpty) {
        children--;
        isRescanPending = true;
        if (!groupIsEmpty) {
            endNanos = Boottime.nanos() + AFTERWARDS_NANOS;
        }
    }

    private void watch() {
        while (goesOn()) {
            scopes.bringBack();
            LockSupport.parkNanos(BETWEEN_CHECKS_NANOS);
        }
    }

    private synchronized boolean goesOn() {
        watching = children > 0 || isRescanPending || Boottime.nanos() < endNanos;
        isRescanPending = false;
        return watching;
    }
}
