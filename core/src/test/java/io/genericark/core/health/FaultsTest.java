package io.genericark.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.advice.Advice;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The service web runs on a, and can also run on b. */
class FaultsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;

    FaultsTest() {
        apply(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER))));
        List.of(A, B, C).forEach(node -> apply(new Command.Join(node, 1)));
        apply(new Command.FinishUpgrade(6, new TreeSet<>()));
        apply(new Command.CreateResource(
                Resource.of(WEB, "web", "web", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
        apply(new Command.Restore(WEB, A));
        apply(new Command.Report(A, 1, state.placementOf(WEB).epoch(), WEB, ResourceState.ISP, ""));
    }

    @Test
    void aPulledCableOfTwoNodesIsOneFault() {
        lose(B);
        sicken(A, HealthVerdict.PING);
        report(
                A,
                error(Message.of(MessageId.STORE_HOLDER_CUT_OFF, A)),
                warning(Message.of(MessageId.CUT_OFF)),
                warning(Message.of(MessageId.STORE_AND_PEER_NEEDED, A)));

        assertThat(faults()).singleElement().satisfies(fault -> {
            assertThat(id(fault.cause())).isEqualTo(MessageId.STORE_HOLDER_CUT_OFF);
            assertThat(fault.effects())
                    .map(FaultsTest::id)
                    .containsExactlyInAnyOrder(
                            MessageId.NODE_IS_LOST,
                            MessageId.NODE_SICK,
                            MessageId.STAYS_ON_SICK_NODE,
                            MessageId.CUT_OFF,
                            MessageId.STORE_AND_PEER_NEEDED);
        });
    }

    @Test
    void aLostNodeExplainsOnlyWhatConcernsIt() {
        lose(B);
        report(
                A,
                warning(Message.of(MessageId.STORE_AND_PEER_NEEDED, A)),
                warning(Message.of(MessageId.LINK_DOWN, A, B)),
                warning(Message.of(MessageId.PATHS_DOWN, 1, 2, C)));

        assertThat(causes()).containsExactly(MessageId.NODE_IS_LOST, MessageId.PATHS_DOWN);
    }

    @Test
    void aFailureOnALostNodeIsAnEffectBecauseItsReturnClearsIt() {
        apply(new Command.GiveUp(A, 1, state.placementOf(WEB).epoch(), WEB, Action.RECOVER, "no carrier"));
        apply(new Command.Released(A, 1, state.placementOf(WEB).epoch(), WEB));
        apply(new Command.Report(B, 1, state.placementOf(WEB).epoch(), WEB, ResourceState.ISP, ""));
        lose(C);
        assertThat(causes()).containsExactly(MessageId.NODE_IS_LOST, MessageId.NOT_RETRIED_UNTIL_CLEARED);

        apply(new Command.Join(C, 2));
        apply(new Command.Suspect(B, 1, A, 1, 2));
        apply(new Command.Suspect(C, 2, A, 1, 1));
        assertThat(causes()).containsExactly(MessageId.NODE_IS_LOST);

        apply(new Command.Join(A, 2));
        assertThat(causes()).isEmpty();
    }

    @Test
    void onlyANetworkCheckExplainsADeadPath() {
        report(B, warning(Message.of(MessageId.PATHS_DOWN, 1, 2, C)));
        sicken(C, "disk");
        assertThat(causes()).containsExactlyInAnyOrder(MessageId.NODE_SICK, MessageId.PATHS_DOWN);

        sicken(C, HealthVerdict.PING);
        assertThat(causes()).containsExactly(MessageId.NODE_SICK);
    }

    @Test
    void anErrorDoesNotHideUnderAWarning() {
        sicken(C, HealthVerdict.PING);
        report(B, error(Message.of(MessageId.LOG_STALLED, C)));

        assertThat(causes()).containsExactlyInAnyOrder(MessageId.NODE_SICK, MessageId.LOG_STALLED);
    }

    @Test
    void anOutageIsNoEffect() {
        lose(A);

        assertThat(causes()).containsExactly(MessageId.NODE_IS_LOST, MessageId.SERVICE_BEING_RESTORED);
    }

    @Test
    void aServiceOnASickNodeIsAProblemOfItsOwnOnlyIfItCanBeMoved() {
        var stays = Problem.warning(
                Problem.Kind.STATE, "handover web", WEB, Message.of(MessageId.STAYS_ON_SICK_NODE, WEB, A), Advice.NONE);
        var sick = Problem.warning(
                Problem.Kind.FINDING, "sick a", A, Message.of(MessageId.NODE_SICK, A, "disk", "full"), Advice.NONE);
        assertThat(Faults.of(state, List.of(sick, stays))).hasSize(2);

        sicken(B, "disk");
        assertThat(Faults.of(state, List.of(sick, stays))).containsExactly(new Fault(sick, List.of(stays)));
    }

    @Test
    void copiesThatReportTheSameAreOneFault() {
        report(A, attention("lead", "it refuses the setting"));
        report(B, attention("follow", "it refuses the setting"));
        report(C, attention("follow", "its disk is full"));

        assertThat(faults()).map(fault -> fault.cause().subject()).containsExactly("a", "c");
    }

    private static Diagnostic attention(String action, String why) {
        return Diagnostic.warning(
                Message.of(MessageId.REPLICA_NEEDS_ATTENTION, action, WEB), Message.unstructured(why), Message.EMPTY);
    }

    /** Also checks that every problem appears once. */
    private List<Fault> faults() {
        var problems = ClusterProblems.of(state);
        var faults = Faults.of(state, problems);
        var shown = new ArrayList<Problem>();
        for (var fault : faults) {
            shown.add(fault.cause());
            shown.addAll(fault.effects());
        }
        assertThat(shown).containsExactlyInAnyOrderElementsOf(problems);
        return faults;
    }

    private List<MessageId> causes() {
        return faults().stream().map(fault -> id(fault.cause())).toList();
    }

    private static MessageId id(Problem problem) {
        return Objects.requireNonNull(problem.title().id());
    }

    private static Diagnostic warning(Message title) {
        return Diagnostic.warning(title, Message.EMPTY, Message.EMPTY);
    }

    private static Diagnostic error(Message title) {
        return Diagnostic.error(title, Message.EMPTY, Message.EMPTY);
    }

    private void report(NodeId node, Diagnostic... problems) {
        apply(new Command.ReportNode(node, 1, List.of(problems)));
    }

    private void sicken(NodeId node, String check) {
        apply(new Command.ReportHealth(node, 1, state.node(node).health().version(), HealthVerdict.sick(check, "bad")));
    }

    private void lose(NodeId lost) {
        List.of(A, B, C).stream()
                .filter(author -> !author.equals(lost))
                .forEach(author -> apply(new Command.Suspect(author, 1, lost, 1, 1)));
    }

    private void apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "root", 1_000));
        assertThat(result.refusal()).isNull();
        state = result.state();
    }
}
