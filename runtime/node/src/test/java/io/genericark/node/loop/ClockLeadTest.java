package io.genericark.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.node.NodeEvent;
import io.genericark.node.common.Ports;
import org.junit.jupiter.api.Test;

class ClockLeadTest {
    private static final long MILLI = 1_000_000;

    private final Machine machine = new Machine();
    private final ClockLead lead = new ClockLead(250, machine);

    /** A machine that runs or is paused; after a pause its wall clock is ahead. */
    private static final class Machine implements Ports.Clocks {
        private long bootNanos;
        private long wallMillis = 1_000_000;

        void runs(long millis) {
            bootNanos += millis * MILLI;
            wallMillis += millis;
        }

        void standsStill(long millis) {
            wallMillis += millis;
        }

        @Override
        public long bootNanos() {
            return bootNanos;
        }

        @Override
        public long wallMillis() {
            return wallMillis;
        }
    }

    @Test
    void aMachineThatRunsHasNothingToTell() {
        machine.runs(5_000);
        assertThat(lead.poll()).isEmpty();
    }

    @Test
    void aShortStandstillMakesTheLeaseOlder() {
        machine.runs(100);
        machine.standsStill(200);
        assertThat(lead.poll()).contains(new NodeEvent.LeaseAged(200 * MILLI));
        assertThat(lead.poll()).isEmpty();
    }

    @Test
    void standstillsThatAreTooShortToBeFoundAddUp() {
        machine.standsStill(6);
        assertThat(lead.poll()).isEmpty();
        machine.runs(50);
        machine.standsStill(6);
        assertThat(lead.poll()).contains(new NodeEvent.LeaseAged(12 * MILLI));
    }

    @Test
    void aLongStandstillIsAJump() {
        machine.standsStill(251);
        assertThat(lead.poll()).contains(new NodeEvent.ClockJumped(251 * MILLI));
    }

    @Test
    void aWallClockThatIsSetBackChangesNothingAndHidesNothingThatFollows() {
        machine.standsStill(-60_000);
        assertThat(lead.poll()).isEmpty();
        machine.standsStill(100);
        assertThat(lead.poll()).contains(new NodeEvent.LeaseAged(100 * MILLI));
    }
}
