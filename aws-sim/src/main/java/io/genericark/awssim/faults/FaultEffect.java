package io.genericark.awssim.faults;

import java.time.Duration;

/** What goes wrong with a call, or with packets. */
public sealed interface FaultEffect {

    /** Answered with an error of AWS, either instead of performing the call or after it was performed. */
    record ErrorAnswer(String code, int status, When when) implements FaultEffect {}

    /** Performed later; adds to other effects. */
    record Latency(Duration delay) implements FaultEffect {}

    /** Performed, but the connection is closed without an answer. */
    record LostReply() implements FaultEffect {}

    /** The connection is closed at once, and the call is performed after the delay: when its caller has given up. */
    record Late(Duration delay) implements FaultEffect {}

    /** Performed and answered, and performed once more after the delay, as if something on the way had repeated it. */
    record Doubled(Duration delay) implements FaultEffect {}

    /** The connection is closed before anything happens. */
    record Refused() implements FaultEffect {}

    /** Nothing is performed or answered until the faults are cleared; then the connection is closed. */
    record Hang() implements FaultEffect {}

    /** Changes how EC2 answers a read; adds to other effects. */
    sealed interface OnRead extends FaultEffect {}

    /** The answer shows the region as it was this long ago, but not before the fault was added. */
    record Stale(Duration lag) implements OnRead {}

    /** The first page is empty, and the others have half of what was asked for. */
    record ShortPages() implements OnRead {}

    /** The answer takes this long for each object that it lists. */
    record SlowLists(Duration perObject) implements OnRead {}

    /** What goes wrong with packets, and with no call: without probability or number, until removed. */
    sealed interface OnTraffic extends FaultEffect {}

    /** No packet leaves the region for another one, or comes from there. */
    record Isolated() implements OnTraffic {}

    /** The peering attachment takes no packets from the region, although it says that it is available. */
    record Cut(String attachment) implements OnTraffic {}

    /** After a change, packets still follow the old route tables for this time. */
    record SlowRoutes(Duration delay) implements OnTraffic {}

    enum When {
        INSTEAD,
        AFTER
    }
}
