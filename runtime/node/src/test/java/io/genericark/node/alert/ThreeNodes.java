package io.genericark.node.alert;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The log of three nodes with the resource web in service on a, by a clock that the test advances. */
final class ThreeNodes {
    static final NodeId A = new NodeId("a");
    static final NodeId B = new NodeId("b");
    static final NodeId C = new NodeId("c");
    static final Tag WEB = new Tag("web");

    final List<AppliedCommand> commands = new ArrayList<>();
    private final Map<NodeId, Long> incarnations = new TreeMap<>();
    private ClusterState state = ClusterState.EMPTY;
    private long suspicions;
    long now = 1_000_000;

    ThreeNodes() {
        this(ClusterState.FIRST_FORMAT_LEVEL);
    }

    ThreeNodes(int formatLevel) {
        apply(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER)),
                0,
                formatLevel));
        List.of(A, B, C).forEach(this::join);
        apply(new Command.CreateResource(Resource.of(WEB, "web", "web", new TreeMap<>())));
        for (var node : List.of(A, B, C)) {
            apply(new Command.Extend(WEB, node, node.value().charAt(0)));
        }
        apply(new Command.Restore(WEB, A));
        inService();
    }

    ClusterState state() {
        return state;
    }

    void join(NodeId node) {
        now++;
        incarnations.put(node, incarnation(node) + 1);
        apply(new Command.Join(node, incarnation(node)));
    }

    /** The other two get no answer from it. */
    void lose(NodeId lost) {
        for (var author : List.of(A, B, C)) {
            if (!author.equals(lost)) {
                apply(new Command.Suspect(author, incarnation(author), lost, incarnation(lost), ++suspicions));
            }
        }
    }

    void inService() {
        report(ResourceState.ISP, "");
    }

    void report(ResourceState resource, String note) {
        var owner = owner();
        apply(new Command.Report(owner, incarnation(owner), epoch(), WEB, resource, note));
    }

    /** Makes the owner give up the service and release it. */
    void fail(String reason) {
        var owner = owner();
        apply(new Command.GiveUp(owner, incarnation(owner), epoch(), WEB, Action.RESTORE, reason));
        apply(new Command.Released(owner, incarnation(owner), epoch(), WEB));
    }

    void failEverywhere() {
        while (state.placementOf(WEB).owner() != null) {
            fail("the disk is full");
        }
    }

    void released() {
        apply(new Command.Released(owner(), incarnation(owner()), epoch(), WEB));
    }

    /** Makes the owner report that it cannot stop the service. */
    void block() {
        apply(new Command.ReportBlocked(owner(), incarnation(owner()), epoch(), WEB, "remove ended with exit code 1"));
    }

    NodeId longestJoined() {
        return Collections.min(state.nodes().values(), Comparator.comparingLong(ClusterNode::joinedAtMillis))
                .id();
    }

    boolean runs() {
        var placement = state.placementOf(WEB);
        return placement.owner() != null && state.statusOf(WEB, owner()).state().inService();
    }

    void problems(NodeId node, Diagnostic... problems) {
        apply(new Command.ReportNode(node, incarnation(node), List.of(problems)));
    }

    NodeId owner() {
        return Objects.requireNonNull(state.placementOf(WEB).owner());
    }

    long epoch() {
        return state.placementOf(WEB).epoch();
    }

    long incarnation(NodeId node) {
        return incarnations.getOrDefault(node, 0L);
    }

    void apply(Command command) {
        var submission = new Submission(command, "admin", now);
        var applied = new AppliedCommand(state, submission, ClusterMachine.apply(state, state.index() + 1, submission));
        state = applied.after();
        commands.add(applied);
    }
}
