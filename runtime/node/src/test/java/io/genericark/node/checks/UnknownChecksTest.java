package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnknownChecksTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;
    private long nanos;
    private final UnknownChecks checks = new UnknownChecks(A, () -> nanos);

    @BeforeEach
    void oneNodeWithAService() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.CreateResource(Resource.of(WEB, "shop.js", "web", new TreeMap<>())));
        apply(new Command.Restore(WEB, null));
    }

    @Test
    void checksThatStayUnknownAreAnErrorUntilOneIsConclusive() {
        report(ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "request 1"));
        assertThat(after(Duration.ZERO)).isEmpty();
        report(ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "request 2"));
        assertThat(after(UnknownChecks.TOO_LONG.minusSeconds(1))).isEmpty();

        assertThat(after(Duration.ofSeconds(1))).singleElement().satisfies(problem -> {
            assertThat(problem.severity()).isEqualTo(Severity.ERROR);
            assertThat(problem.sentence())
                    .contains("web is not monitored", "ark kit run shop.js quickCheck --resource web");
            assertThat(problem.advice().parts().map(Message::template))
                    .as("the tag is a value of its own, so that the problems of many resources fold")
                    .contains("web");
        });

        report(ResourceState.ISP, Message.of(""));
        assertThat(after(Duration.ZERO)).isEmpty();
    }

    @Test
    void aHealthyCheckInBetweenStartsTheTimeAgainEvenIfItWasNotSeen() {
        report(ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled"));
        assertThat(after(Duration.ZERO)).isEmpty();
        report(ResourceState.ISP, Message.of(""));
        report(ResourceState.ISU, Message.of(MessageId.CHECK_INCONCLUSIVE, "throttled"));

        assertThat(after(UnknownChecks.TOO_LONG)).isEmpty();
    }

    @Test
    void anotherWarningIsNoError() {
        report(ResourceState.ISU, Message.of("disk 90 %"));
        assertThat(after(Duration.ZERO)).isEmpty();
        assertThat(after(UnknownChecks.TOO_LONG)).isEmpty();
    }

    private List<Diagnostic> after(Duration time) {
        nanos += time.toNanos();
        return checks.problems(state);
    }

    private void report(ResourceState to, Message note) {
        apply(new Command.Report(A, 1, state.epoch(), WEB, to, note, 0));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", state.index() + 1))
                .state();
    }
}
