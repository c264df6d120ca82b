package io.genericark.kithost.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.supervision.Succession.Root;
import io.genericark.kithost.supervision.Succession.Stage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuccessionTest {
    private static final long INIT = 1;

    enum Verdict {
        CRASH,
        DOUBT,
        HANDOVER
    }

    /** The words after the comma are its traits. */
    private static Root root(long pid, String text) {
        String command = text.split(",", -1)[0];
        return new Root(
                pid,
                text.contains(" detached") ? pid : 5,
                command.split(" ", -1)[0],
                command,
                command.startsWith("sh"),
                text.contains(" workers"),
                text.contains(" listens"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node sched            | tail                          | child      | STARTING | CRASH
            python sched          | python sched                  | child      | RUNNING  | CRASH
            node sched            | tail, detached                | child      | RUNNING  | CRASH
            sh run                | tail                          | grandchild | STARTING | CRASH
            sh loop               | tail                          | child      | RUNNING  | CRASH
            nginx master, listens | nginx worker, listens         | child      | STARTING | CRASH
            nginx master, listens | nginx master, listens workers | child      | RUNNING  | HANDOVER
            shop, listens         | shop, listens                 | new        | RUNNING  | HANDOVER
            shop start            | shopd, detached               | new        | RUNNING  | HANDOVER
            shop, listens         | shop, listens                 | child      | RUNNING  | DOUBT
            sh run                | worker                        | child      | STARTING | DOUBT
            python launch         | worker, detached              | child      | STARTING | DOUBT
            python launch         | python serve, listens         | child      | RUNNING  | DOUBT
            python launch         | worker                        | new        | RUNNING  | DOUBT
            """)
    void whatIsLeftTellsAHandoverFromACrash(String main, String left, String was, Stage stage, Verdict expected) {
        Map<Long, Long> before = switch (was) {
            case "child" -> Map.of(10L, INIT, 12L, 10L);
            case "grandchild" -> Map.of(10L, INIT, 11L, 10L, 12L, 11L);
            default -> Map.of(10L, INIT);
        };

        var after =
                Succession.of(List.of(root(10, main)), before).next(List.of(root(12, left)), Map.of(12L, INIT), stage);

        assertThat(after.hasCrashed() ? Verdict.CRASH : after.exit().isPresent() ? Verdict.DOUBT : Verdict.HANDOVER)
                .isEqualTo(expected);
    }

    @Test
    void oneOfSeveralMainProcessesIsReportedUnlessItWasAStepOfTheStart() {
        var server = root(10, "shop");
        var worker = root(11, "worker");
        var all =
                Succession.of(List.of(server, worker, root(12, "sh warm-up")), Map.of(10L, INIT, 11L, INIT, 12L, INIT));

        var warm = all.next(List.of(server, worker), Map.of(10L, INIT, 11L, INIT), Stage.STARTING);
        var alone = warm.next(List.of(server), Map.of(10L, INIT), Stage.STARTING);

        assertThat(warm.exit()).isEmpty();
        assertThat(alone.exit().orElseThrow().process()).isEqualTo(worker);
        assertThat(alone.hasCrashed()).isFalse();
    }
}
