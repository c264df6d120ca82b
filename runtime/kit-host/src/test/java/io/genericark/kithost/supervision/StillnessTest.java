package io.genericark.kithost.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.supervision.Stillness.Interval;
import io.genericark.process.ProcessWork;
import io.genericark.process.ProcessWork.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StillnessTest {
    private static Stillness after(long bytes, long cpuMillis, long wakeUps) {
        return new Stillness(new Interval(1_000, new ProcessWork(bytes, cpuMillis, wakeUps, State.ASLEEP)));
    }

    private static void pass(Stillness stillness, int tenths, ProcessWork each) {
        for (int i = 0; i < tenths; i++) {
            stillness.add(new Interval(100, each));
        }
    }

    /** The first three columns are for each second of the silence, and the next four for each tenth of a second of the stop. */
    @ParameterizedTest(name = "{8}")
    @CsvSource(textBlock = """
                0,    0,  0,    0,   0, 0, ASLEEP,    30, a deadlock
                0,    3, 25,    0,   1, 3, ASLEEP,    30, a deadlocked JVM
              100,    0,  1,   10,   0, 0, ASLEEP,    30, a log line each second
                0, 1000,  0,    0, 100, 0, RUNNABLE,  30, a busy loop
                0,  100,  0,    0,  10, 0, RUNNABLE, 300, a busy loop on a starved machine
                0,    0,  0,    0,   0, 0, RUNNABLE,  -1, a server that gets no CPU
                0,    0,  0,    0,  10, 0, RUNNABLE,  -1, a save that computes on a starved machine
                0,    0,  0,    1,   0, 0, ASLEEP,    -1, a slow save
            20000,    0,  0, 2000,   0, 0, ASLEEP,    -1, a save that has begun before the stop
                0,    0,  0,    0,   0, 5, ASLEEP,    -1, a save over the network
                0,    0,  0,    0,   0, 0, ON_DISK,   -1, a long flush
                0,    0,  0,    0,   0, 0, UNKNOWN,   -1, a process that cannot be read
            """)
    void onlyAServiceThatGoesOnAsBeforeIsStill(
            long bytesBefore,
            long cpuBefore,
            long wakeUpsBefore,
            long bytes,
            long cpu,
            long wakeUps,
            State state,
            int stillAfterTenths,
            String what) {
        var stillness = after(bytesBefore, cpuBefore, wakeUpsBefore);
        int first = -1;
        for (int tenths = 1; tenths <= 600 && first < 0; tenths++) {
            pass(stillness, 1, new ProcessWork(bytes, cpu, wakeUps, state));
            first = stillness.hasLasted(3_000) ? tenths : -1;
        }

        assertThat(first).as(what).isEqualTo(stillAfterTenths);
    }

    @Test
    void aFarewellOnlyRestartsTheWaitAndASaveMayPause() {
        var hung = after(0, 0, 0);
        var saving = after(0, 0, 0);
        pass(hung, 1, new ProcessWork(5_000, 20, 3, State.ASLEEP));
        pass(saving, 1, new ProcessWork(1_000_000, 20, 3, State.ASLEEP));

        pass(hung, 30, ProcessWork.NONE);
        pass(saving, 300, ProcessWork.NONE);

        assertThat(hung.hasLasted(3_000)).isTrue();
        assertThat(saving.hasLasted(3_000)).isFalse();
    }

    @Test
    void aStallOfTheMachineIsNoTimeOfTheService() {
        var stillness = after(0, 0, 0);

        stillness.add(new Interval(15_000, ProcessWork.NONE));

        assertThat(stillness.hasLasted(3_000)).isFalse();
    }
}
