package io.genericark.node.loop;

import io.genericark.core.node.NodeEvent;
import io.genericark.guard.ClockJump;
import io.genericark.node.common.Ports;
import java.util.Optional;

/** Reports to the node how long its machine was paused. Not thread-safe; does not block. */
final class ClockLead {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long jumpMillis;
    private final ClockJump clocks;

    /** @param jumpMillis more than this is a {@link NodeEvent.ClockJumped} */
    ClockLead(long jumpMillis, Ports.Clocks clocks) {
        this.jumpMillis = jumpMillis;
        this.clocks = new ClockJump(clocks::wallMillis, clocks::bootNanos);
    }

    Optional<NodeEvent> poll() {
        return clocks.poll().stream()
                .mapToObj(lead -> lead > jumpMillis
                        ? new NodeEvent.ClockJumped(lead * NANOS_PER_MILLI)
                        : (NodeEvent) new NodeEvent.LeaseAged(lead * NANOS_PER_MILLI))
                .findFirst();
    }
}
