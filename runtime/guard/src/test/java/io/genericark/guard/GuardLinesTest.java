package io.genericark.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.release.FailedRelease;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuardLinesTest {
    static List<Order> orders() {
        return List.of(
                new Order.Lease(123, -4),
                new Order.Freeze(),
                new Order.HeartbeatMillis(250),
                new Order.Marker("node-a-7"),
                new Order.Action(LossAction.REBOOT),
                new Order.FenceMillis(500),
                new Order.Owns(false),
                new Order.Owns(true),
                new Order.RemoveTag("vip"),
                new Order.RemoveTag("my web"),
                new Order.RemoveTag("受注\u3000二\n+%20"),
                new Order.ReleaseNow(1),
                new Order.LeaveRunning(),
                new Order.Quit());
    }

    static List<Answer> answers() {
        ReleaseOutcome left = ReleaseOutcome.of(List.of(
                new FailedRelease("vip", "ip addr del: exit 2"), new FailedRelease("", "process 7\ndoes not end")));
        return List.of(
                new Answer.Ready(Answer.Priority.REALTIME),
                new Answer.Armed(-5),
                new Answer.TooLate(5),
                new Answer.LettingGo(ReleaseReport.Cause.LEASE_RAN_OUT),
                new Answer.ReleaseDone(0, new ReleaseOutcome.Done(), 12),
                new Answer.ReleaseDone(7, left, 12),
                new Answer.LeftRunning(),
                new Answer.Removed("vip", new ReleaseOutcome.Done()),
                new Answer.Removed("vip", left),
                new Answer.Removed("my web", left),
                new Answer.Removed("受注\u3000二\n+%20", new ReleaseOutcome.Done()),
                new Answer.Late(3),
                new Answer.Notice(
                        Answer.Notice.Kind.STEPS_REWRITTEN, List.of("a, b", "/run/my ark"), "why it matters", ""),
                new Answer.Notice(Answer.Notice.Kind.EARLIER_GUARD_RUNS, List.of(), "why", ""),
                new Answer.Held("2 processes"),
                new Answer.Refused("because"));
    }

    @ParameterizedTest
    @MethodSource("orders")
    void anOrderIsOneLineAndReadBackTheSame(Order order) {
        assertThat(OrderLines.format(order)).doesNotContain("\n");
        assertThat(OrderLines.parse(OrderLines.format(order))).isEqualTo(order);
    }

    @ParameterizedTest
    @MethodSource("answers")
    void anAnswerIsOneLineAndReadBackTheSame(Answer answer) {
        assertThat(AnswerLines.format(answer)).doesNotContain("\n");
        assertThat(AnswerLines.parse(AnswerLines.format(answer))).isEqualTo(answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "lease",
                "lease soon",
                "lease 123",
                "leases 5",
                "marker",
                "action",
                "action dance",
                "fence-millis 0",
                "remove-tag",
                "remove-tag a b"
            })
    void aLineThatIsNoOrderIsRefused(String line) {
        assertThatThrownBy(() -> OrderLines.parse(line)).isInstanceOf(IllegalArgumentException.class);
    }
}
