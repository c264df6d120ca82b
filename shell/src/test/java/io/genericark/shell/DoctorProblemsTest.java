package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.command.Command;
import io.genericark.core.state.StoreProblems;
import io.genericark.shell.session.Console;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code ark doctor} and the problems of the cluster. All preflights pass. */
class DoctorProblemsTest extends WithWebService {
    @BeforeEach
    void passPreflights() {
        cluster.examinationShows(new AdminReply.Examined(List.of()));
    }

    private void report(Diagnostic problem) {
        cluster.submit(new Command.ReportNode(FakeCluster.A, 1, List.of(problem)));
    }

    @Test
    void aStoreThatGivesNoVoteFailsIt() {
        report(StoreProblems.withLease(
                Diagnostic.error(Message.of("it cannot be written"), Message.of("read-only"), Message.of("remount"))));

        var ran = ark("doctor");

        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.out()).contains("! on node-a, if a node fails now, the services stop", "Next: remount");
        assertThat(ark("doctor -o json").out()).contains("\"problems\":[{", "ARK1607");
    }

    @Test
    void aProblemOfAnyKindCountsByItsSeverity() {
        report(Diagnostic.warning(Message.of("something new"), Message.of("it is so"), Message.of("look")));
        assertThat(ark("doctor").code()).isEqualTo(3);
        report(Diagnostic.error(Message.of("something new"), Message.of("it is so"), Message.of("look")));
        assertThat(ark("doctor").code()).isEqualTo(1);
    }

    @Test
    void aNodeWithoutQuorumFailsIt() {
        cluster.loseQuorum();

        var ran = ark("doctor");

        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.out()).contains("NO QUORUM");
    }

    @Test
    void aNarrowerQuestionGetsANarrowerAnswer() {
        report(Diagnostic.error(Message.of("something new"), Message.of("it is so"), Message.of("look")));

        assertThat(ark("doctor --node node-a").code()).isEqualTo(1);
        assertThat(ark("doctor --node node-b").code()).isZero();
        assertThat(ark("doctor --aws").code()).isZero();
    }

    @Test
    void whatAnOperatorHasAskedForIsNoProblem() {
        for (var line : List.of(
                "resource maintenance web on",
                "resource maintenance web off",
                "node drain node-a --yes",
                "node resume node-a",
                "node maintenance node-a on",
                "node maintenance node-a off",
                "cluster stop --yes")) {
            assertThat(ark(line).code()).as(line).isZero();
            assertThat(ark("doctor").code()).as(line).isZero();
        }
    }

    @Test
    void aDrainedStandbyIsShown() {
        assertThat(ark("node drain node-b --yes").code()).isZero();

        assertThat(ark("doctor").out()).contains("warning: web has no standby", "Next: ark node resume node-b");
    }

    @Test
    void aMoveCountsOnlyWhenItLasts() {
        cluster.owners = FakeCluster.Owners.NEVER;
        assertThat(ark("switchover web --to node-b --no-wait --yes").code()).isZero();

        assertThat(doctorAfter(Duration.ofSeconds(59)).code()).isZero();
        assertThat(doctorAfter(Duration.ofSeconds(61)).code()).isEqualTo(3);
    }

    /** Runs doctor this long after {@code web} began to move. */
    private Ran doctorAfter(Duration time) {
        var clock = new SteppedTime();
        clock.pause(cluster.state().placementOf(WEB).sinceMillis() + time.toMillis() - clock.nowMillis());
        return Ran.as(Console.Person.NOBODY, clock, socket(), "doctor");
    }
}
