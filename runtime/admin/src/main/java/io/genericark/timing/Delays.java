package io.genericark.timing;

/**
 * The worst delays that one node has seen in some period. All times in milliseconds.
 *
 * @param measuredMillis for how long a majority answered its heartbeats in this period
 * @param delayMillis by how much more than a heartbeat interval the answer of a majority came after the last answered round was sent. A lease
 *     has to last that long, and the interval; it includes round trips, lost heartbeats and pauses of any node
 * @param delayAtMillis when that was, by the wall clock
 * @param roundTripMillis from sending a round until a majority had answered it
 * @param pauseMillis by how much the node was late in sending a round
 * @param guardLateMillis by how much its guard woke late; 0 below 50 ms
 * @param outages how often no majority answered for longer than {@link #OUTAGE_MILLIS}; these are no delays
 */
public record Delays(
        long measuredMillis,
        long delayMillis,
        long delayAtMillis,
        long roundTripMillis,
        long pauseMillis,
        long guardLateMillis,
        long outages) {
    /** A silence longer than this counts as an outage, after which services should move, and not as a delay. */
    public static final long OUTAGE_MILLIS = 10_000;

    public static final Delays NONE = new Delays(0, 0, 0, 0, 0, 0, 0);

    /** Combines two periods: times and outages add up, and the worse of each maximum is kept. */
    public Delays plus(Delays other) {
        var worse = other.delayMillis > delayMillis ? other : this;
        return new Delays(
                measuredMillis + other.measuredMillis,
                worse.delayMillis,
                worse.delayAtMillis,
                Math.max(roundTripMillis, other.roundTripMillis),
                Math.max(pauseMillis, other.pauseMillis),
                Math.max(guardLateMillis, other.guardLateMillis),
                outages + other.outages);
    }
}
