package io.genericark.shell.view;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.Candidates;
import io.genericark.core.rules.FailoverLimits;
import io.genericark.core.rules.FailoverQuestions;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds what is wrong, worst first: quorum, nodes, unfinished changes, hierarchies, resources, data, preflights, kits, communication paths. */
final class Problems {
    private final ClusterSnapshot snapshot;
    private final List<Problem> found = new ArrayList<>();

    private Problems(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    static List<Problem> of(
            ClusterSnapshot snapshot,
            List<NodeRow> nodes,
            List<HierarchyRow> hierarchies,
            List<ResourceRow> resources) {
        var problems = new Problems(snapshot);
        problems.quorum();
        nodes.forEach(problems::node);
        problems.found.addAll(ReconfigurationView.unfinished(snapshot));
        problems.found.addAll(NodeChangeView.unfinished(snapshot));
        problems.found.addAll(FencingView.problems(snapshot));
        problems.machines();
        hierarchies.forEach(problems::hierarchy);
        resources.forEach(problems::resource);
        problems.found.addAll(DataView.problems(snapshot.state()));
        PreflightIssue.of(snapshot).forEach(a -> problems.found.add(a.toProblem()));
        problems.found.addAll(KitProblems.of(snapshot));
        nodes.forEach(problems::paths);
        return problems.found;
    }

    private void quorum() {
        if (!snapshot.hasQuorum() && snapshot.state().isFormed()) {
            error(snapshot.report().node().value(), QuorumView.of(snapshot).problem(), Message.of("ark quorum status"));
        }
    }

    private void node(NodeRow node) {
        var why = Message.of("ark why {}", node.node());
        switch (node.state()) {
            case "lost" -> error(node.node(), node.presenceText(snapshot), why);
            case "absent" -> absent(node);
            case "stopped" ->
                warning(node.node(), Message.of("{} was stopped", node.node()), Message.of("start ark agent on it"));
            case "leaving" ->
                warning(node.node(), Message.of("{} is stopping", node.node()), Message.of("ark events -f"));
            case "suspected" ->
                warning(
                        node.node(),
                        Message.of(
                                "{} is suspected by {}, no majority yet",
                                node.node(),
                                String.join(" ", node.suspectedBy())),
                        why);
            default -> {
                // online, or in standby or maintenance on request
            }
        }
        found.addAll(ReleaseProblems.left(snapshot, new NodeId(node.node())));
    }

    /** An agent that reports why it cannot join is already running. */
    private void absent(NodeRow node) {
        var known = snapshot.state().nodes().get(new NodeId(node.node()));
        if (known == null || known.problems().isEmpty()) {
            warning(node.node(), Message.of("{} has not joined yet", node.node()), Message.of("start ark agent on it"));
        }
    }

    /** Problems that nodes found on their machines. The answering node may not have been able to report its own. */
    private void machines() {
        var self = snapshot.report().node();
        snapshot.report().problems().forEach(p -> machine(self, p));
        for (var node : snapshot.state().nodes().values()) {
            if (!node.id().equals(self)) {
                node.problems().forEach(p -> machine(node.id(), p));
            }
        }
    }

    private void machine(NodeId node, Diagnostic problem) {
        var next = problem.next().isEmpty() ? Message.of("ark node show {}", node) : Message.of(problem.next());
        found.add(new Problem(
                problem.severity(), node.value(), Message.of("on {}, {}", node, Problem.text(problem)), next));
    }

    private void hierarchy(HierarchyRow hierarchy) {
        var why = Message.of("ark why {}", hierarchy.name());
        if (hierarchy.wanted().equals("IN_SERVICE") && hierarchy.phase().equals(Phase.OUT.name())) {
            var waiting = FencingView.waiting(snapshot, Hierarchies.of(snapshot.state(), new Tag(hierarchy.name())));
            if (waiting.isPresent()) {
                found.add(waiting.get());
                return;
            }
            error(
                    hierarchy.name(),
                    Message.of("{} is not in service on any node: {}", hierarchy.name(), nowhere(hierarchy)),
                    next(hierarchy));
        } else if (hierarchy.phase().equals(Phase.UNPROTECTED.name())) {
            var name = new Tag(hierarchy.name());
            found.add(UnprotectedProblem.of(snapshot, snapshot.state().placementOf(name), name));
        } else if (!hierarchy.blocked().isEmpty()) {
            hierarchy
                    .blocked()
                    .forEach((tag, reason) -> error(
                            tag,
                            ReleaseProblems.blocked(hierarchy.owner(), tag, reason),
                            ReleaseProblems.next(hierarchy.owner(), tag)));
        } else if (hierarchy.phase().equals(Phase.RELEASING.name())) {
            warning(
                    hierarchy.name(),
                    Message.of("{} is being removed on {}: {}", hierarchy.name(), hierarchy.owner(), hierarchy.cause()),
                    why);
        } else if (!hierarchy.waitsFor().isEmpty()) {
            warning(
                    hierarchy.name(),
                    Message.of("{} is not restored yet: {}", hierarchy.name(), hierarchy.waitsFor()),
                    why);
        } else if (hierarchy.phase().equals(Phase.PLACED.name())
                && !hierarchy.inService()
                && !isAnyUnknown(hierarchy)) {
            warning(
                    hierarchy.name(),
                    Message.of(
                            "{} is being restored on {}: {}", hierarchy.name(), hierarchy.owner(), hierarchy.cause()),
                    why);
        }
        if (!hierarchy.failedOn().isEmpty() && !hierarchy.phase().equals(Phase.OUT.name())) {
            warning(
                    hierarchy.name(),
                    Message.of(
                            "{} failed on {}; it is not retried there until cleared",
                            hierarchy.name(),
                            reasons(hierarchy)),
                    Message.of("ark resource clear {}", hierarchy.name()));
        }
    }

    /** Such a resource is a problem of its own. */
    private boolean isAnyUnknown(HierarchyRow hierarchy) {
        return hierarchy.members().stream().anyMatch(tag -> snapshot.stateOf(new Tag(tag)) == ResourceState.ILLSTATE);
    }

    private Message nowhere(HierarchyRow hierarchy) {
        var onRequest = onRequest(hierarchy);
        if (FailoverQuestions.isOpen(snapshot.state(), of(hierarchy))) {
            return question(
                    hierarchy, onRequest.map(to -> Message.of(to.value())).orElse(Message.of("another node")));
        }
        if (hierarchy.failedOn().isEmpty()) {
            return Message.of(
                    onRequest.isEmpty() ? "no node can take it ({})" : "no node takes it automatically ({})",
                    obstacles(hierarchy));
        }
        return Message.of(
                "it failed on {}{}{}",
                reasons(hierarchy),
                hierarchy.triedAgainInMillis() < 0
                        ? ""
                        : Message.of("; next retry {}", DurationText.in(hierarchy.triedAgainInMillis())),
                onRequest.isEmpty() ? "" : Message.of("; it moves to {} only on request", onRequest.get()));
    }

    private Message question(HierarchyRow hierarchy, Message to) {
        var question = Message.of("{}. May it fail over to {}?", hierarchy.cause(), to);
        var otherwise = FailoverLimits.policy(snapshot.state(), of(hierarchy)).unanswered() == FailoverAnswer.APPROVE
                ? "{} Without an answer, it fails over {}"
                : "{} Without an answer, it stays as it is {}";
        return snapshot.countdown(new Tag(hierarchy.name()))
                .map(left -> Message.of(otherwise, question, DurationText.in(snapshot.millisLeft(left))))
                .orElse(question);
    }

    /** After a fix, {@code clear} retries at once. */
    private Message next(HierarchyRow hierarchy) {
        var onRequest = onRequest(hierarchy);
        if (FailoverQuestions.isOpen(snapshot.state(), of(hierarchy))) {
            return FailoverQuestions.next(of(hierarchy));
        }
        if (onRequest.isPresent()) {
            return FailoverLimits.next(of(hierarchy), onRequest.get());
        }
        return Message.of(
                hierarchy.triedAgainInMillis() < 0 ? "ark why {}" : "ark resource clear {}", hierarchy.name());
    }

    /** The node to which the hierarchy would move if its policy allowed that. */
    private Optional<NodeId> onRequest(HierarchyRow hierarchy) {
        return FailoverLimits.onRequest(snapshot.state(), of(hierarchy));
    }

    private Hierarchy of(HierarchyRow hierarchy) {
        return Hierarchies.of(snapshot.state(), new Tag(hierarchy.name()));
    }

    private static String reasons(HierarchyRow hierarchy) {
        return hierarchy.failedOn().entrySet().stream()
                .map(e -> e.getKey() + " (" + e.getValue() + ")")
                .collect(Collectors.joining(", "));
    }

    private Message obstacles(HierarchyRow hierarchy) {
        var affected = of(hierarchy);
        return Message.joined(snapshot.state().nodes().keySet().stream()
                .map(n -> obstacle(affected, n))
                .flatMap(Optional::stream)
                .toList());
    }

    private Optional<Message> obstacle(Hierarchy hierarchy, NodeId node) {
        return Optional.ofNullable(Candidates.obstacle(snapshot.state(), hierarchy, node))
                .map(why -> Message.of("{}: {}", node, why));
    }

    private void resource(ResourceRow resource) {
        var tag = resource.tag();
        if (resource.on().isEmpty()
                || snapshot.state()
                        .placementOf(new Tag(tag))
                        .release()
                        .blocked()
                        .containsKey(new Tag(tag))) {
            return;
        }
        var where = resource.note().isEmpty()
                ? Message.of(resource.on())
                : Message.of("{}: {}", resource.on(), resource.note());
        if (resource.state().equals(ResourceState.ISU.name())) {
            warning(
                    tag,
                    Message.of("{} is in service with a warning on {}", tag, where),
                    Message.of("ark resource check {}", tag));
        } else if (resource.state().equals(ResourceState.OSF.name())) {
            error(tag, Message.of("{} has failed on {}", tag, where), Message.of("ark why {}", tag));
        } else if (resource.state().equals(ResourceState.ILLSTATE.name())) {
            error(
                    tag,
                    Message.of("the state of {} is unknown on {}", tag, where),
                    Message.of("ark resource check {}", tag));
        }
    }

    private void paths(NodeRow node) {
        // without quorum the first problem already names the nodes that are not heard
        var said = !snapshot.hasQuorum() && node.pathsUp() == 0;
        if (!said && node.isThere() && node.pathsUp() < node.paths()) {
            warning(
                    node.node(),
                    Message.of("{} of {} communication paths to {} work", node.pathsUp(), node.paths(), node.node()),
                    Message.of("ark node show {}", node.node()));
        }
    }

    private void error(String subject, Message text, Message next) {
        found.add(Problem.error(subject, text, next));
    }

    private void warning(String subject, Message text, Message next) {
        found.add(Problem.warning(subject, text, next));
    }
}
