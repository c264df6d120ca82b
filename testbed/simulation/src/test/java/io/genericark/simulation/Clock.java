package io.genericark.simulation;

/** A machine's boot-time clock: it runs a little faster or slower than true time, and stops with the whole machine. */
final class Clock {
    private static final long MILLION = 1_000_000;
    private final long rateMillionths;
    private long sinceTrue;
    private long sinceLocal;
    private boolean stopped;

    Clock(long trueNanos, long startNanos, long driftPpm) {
        rateMillionths = MILLION + driftPpm;
        sinceTrue = trueNanos;
        sinceLocal = startNanos;
    }

    long read(long trueNanos) {
        // Divided first, here and below, because the product would overflow after 2.5 hours.
        var elapsed = trueNanos - sinceTrue;
        return stopped
                ? sinceLocal
                : sinceLocal + elapsed / MILLION * rateMillionths + elapsed % MILLION * rateMillionths / MILLION;
    }

    /** The first true time at which the clock shows this time, if it does not stop before. */
    long whenItShows(long localNanos) {
        var ahead = Math.max(0, localNanos - sinceLocal);
        return sinceTrue
                + ahead / rateMillionths * MILLION
                + Math.ceilDiv(ahead % rateMillionths * MILLION, rateMillionths);
    }

    void stop(long trueNanos) {
        sinceLocal = read(trueNanos);
        stopped = true;
    }

    void resume(long trueNanos) {
        sinceTrue = trueNanos;
        stopped = false;
    }
}
