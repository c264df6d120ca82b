package io.genericark.shell.command.page;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.ui.Change;
import io.genericark.shell.view.Names;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of a plan that a person needs: what stops, what starts and what is different afterwards, but not how the cluster gets there. Pure. */
record ShownSteps(Change change, ClusterState before, ClusterState after) {
    /** Decisions that only announce or confirm what a node then does. */
    private static final Set<MessageId> ANNOUNCEMENTS = EnumSet.of(
            MessageId.RESTORE_REQUESTED,
            MessageId.RESTORE_REQUESTED_ON_NODE,
            MessageId.REMOVE_REQUESTED,
            MessageId.PREPARING_MOVE,
            MessageId.SERVICE_BEING_STOPPED,
            MessageId.SERVICE_OUT_OF_SERVICE,
            MessageId.SERVICE_MOVED,
            MessageId.SERVICE_IN_SERVICE);

    /** A new order of nodes is reached resource by resource, and through temporary priorities, each of which may bring advice. */
    private static final Set<MessageId> EXTENSIONS =
            EnumSet.of(MessageId.RESOURCE_EXTENDED, MessageId.RESOURCE_UNEXTENDED, MessageId.SWITCHBACK_POSSIBLE);

    /** Decisions that name neither the policy nor its value. */
    private static final Set<MessageId> POLICIES = EnumSet.of(
            MessageId.POLICY_SET,
            MessageId.FAILOVER_POLICY_SET,
            MessageId.COLOCATION_POLICY_SET,
            MessageId.REPLICATION_POLICY_SET);

    List<Step> of(List<Step> steps) {
        var acts = steps.stream().anyMatch(step -> step.kind() != Step.Kind.DECIDED);
        var shown = new ArrayList<Step>();
        if (change instanceof Change.OfResource of && reorders() && !steps.isEmpty()) {
            newNodes(of.tag()).forEach(text -> shown.add(new Step(Step.Kind.DECIDED, text)));
        }
        var policies = new ArrayList<>(policies());
        for (var step : steps) {
            if (POLICIES.contains(step.text().id())) {
                shown.addAll(policies);
                policies.clear();
            } else if (step.kind() != Step.Kind.DECIDED || !isInner(step.text(), acts)) {
                shown.add(withoutAdviceThatItFollows(step));
            }
        }
        return shown;
    }

    private List<Step> policies() {
        if (change instanceof Change.Create create) {
            return policies(create.tag(), create.policies());
        }
        return change instanceof Change.Edit edit ? policies(edit.tag(), edit.policies()) : List.of();
    }

    private static List<Step> policies(Tag tag, Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> Message.of("{} gets the policy {}={}", tag, each.getKey(), each.getValue()))
                .map(text -> new Step(Step.Kind.DECIDED, text))
                .toList();
    }

    private boolean reorders() {
        return change instanceof Change.Extend || change instanceof Change.Prefer;
    }

    private boolean isInner(Message decision, boolean acts) {
        var id = decision.id();
        if (id == null) {
            // for a service, this is the echo of the request
            return acts && change instanceof Change.OfResource;
        }
        return (reorders() && EXTENSIONS.contains(id))
                || (acts && ANNOUNCEMENTS.contains(id))
                || (id == MessageId.DEPENDENCY_REMOVED
                        && change instanceof Change.Delete delete
                        && delete.scope() == Change.Scope.HIERARCHY);
    }

    /** The cluster advises a restart after a change of parameters. */
    private Step withoutAdviceThatItFollows(Step step) {
        return change instanceof Change.Edit edit
                        && edit.restarts()
                        && step.text().id() == MessageId.PARAMETERS_SET
                ? new Step(step.kind(), Message.of("{} gets the new parameters", edit.tag()))
                : step;
    }

    private List<Message> newNodes(Tag tag) {
        var members = Hierarchies.of(after, tag).members();
        var added = members.stream().flatMap(member -> only(after, before, member));
        var removed = members.stream().flatMap(member -> only(before, after, member));
        var texts = new ArrayList<Message>();
        added.distinct().forEach(node -> texts.add(Message.of("{} is extended to {}", tag, node)));
        removed.distinct().forEach(node -> texts.add(Message.of("{} can no longer run on {}", tag, node)));
        var order = order(after, Hierarchies.of(after, tag).top());
        if (order.size() > 1 || texts.isEmpty()) {
            texts.add(Message.of("{} prefers its nodes in this order: {}", tag, Names.of(order)));
        }
        return texts;
    }

    private static Stream<NodeId> only(ClusterState state, ClusterState other, Tag tag) {
        var others = order(other, tag);
        return order(state, tag).stream().filter(node -> !others.contains(node));
    }

    private static List<NodeId> order(ClusterState state, Tag tag) {
        return Objects.requireNonNull(state.resources().get(tag)).priorities().entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
