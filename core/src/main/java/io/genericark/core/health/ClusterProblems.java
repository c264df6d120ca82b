package io.genericark.core.health;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.placement.Phase;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Limit;
import io.genericark.core.state.StoreProblems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds what is wrong, worst first: a partition of two nodes, nodes, unfinished changes, fencing, machines, health, services, standbys, data, preflights, kits. Pure.
 *
 * <p>A node adds what only it can see by reporting it ({@link ClusterNode#problems}). Quorum is not in the list: a node without it cannot
 * know the state.
 */
public final class ClusterProblems {
    private final ClusterView view;
    private final ClusterState state;
    private final LocalKnowledge local;
    private final List<Problem> found = new ArrayList<>();

    private ClusterProblems(ClusterView view, LocalKnowledge local) {
        this.view = view;
        this.state = view.state();
        this.local = local;
    }

    /** The problems that follow from the state alone. With quorum and without any, the cluster is ok. */
    public static List<Problem> of(ClusterState state) {
        return of(ClusterView.withoutClock(state), LocalKnowledge.NONE);
    }

    /** The problems of the cluster, as one node describes them now. */
    public static List<Problem> of(ClusterView view, LocalKnowledge local) {
        return new ClusterProblems(view, local).all();
    }

    /** What nodes report that needs no action, such as a weaker guard. It makes no alert, and the cluster stays ok. */
    public static List<Problem> notes(ClusterView view, LocalKnowledge local) {
        return Stream.of(
                        ServiceProblems.notes(view.state()),
                        TrackingProblems.notes(view.state()),
                        // the verdict on protection says this, and a rehearsal that got worse has a warning of its own
                        new ClusterProblems(view, local)
                                .machines(each -> each.title().id() != MessageId.REHEARSAL_FAILED),
                        HealthProblems.of(view),
                        StorageProblems.missingDependencies(view.state()),
                        DrillProblems.notes(view.state()))
                .flatMap(found -> found)
                .filter(each -> each.severity() == Severity.INFO)
                .toList();
    }

    private List<Problem> all() {
        machines(StoreProblems::isPartition).forEach(found::add);
        state.nodes().values().forEach(this::node);
        found.addAll(ChangeProblems.of(state));
        found.addAll(FencingProblems.of(view));
        Stream.concat(machines(Predicate.not(StoreProblems::isPartition)), HealthProblems.of(view))
                .filter(each -> each.severity() != Severity.INFO)
                .forEach(found::add);
        ServiceProblems.of(view, local.notes()).forEach(this::ofResource);

        found.addAll(StandbyProblems.of(state));
        StorageProblems.missingDependencies(state)
                .filter(each -> each.severity() != Severity.INFO)
                .forEach(found::add);
        state.data().keySet().forEach(this::data);
        ReplicationProblems.of(state).forEach(this::ofResource);
        state.preflights()
                .problems()
                .forEach((tag, nodes) -> nodes.forEach((node, problems) -> problems.stream()
                        .filter(problem -> !isReportedBy(node, tag, problem))
                        .forEach(problem -> found.add(preflight(tag, node, problem)))));
        found.addAll(KitProblems.of(view, local.remedy()));
        DrillProblems.of(state).forEach(found::add);
        Stream.of(Limit.values()).forEach(this::limit);
        return CausesFirst.of(state, found);
    }

    /**
     * Adds the problem of a resource, with the advice to end a maintenance that holds it. What the cluster would solve by itself lasts as
     * long as the maintenance of its service. A start under way is not held.
     */
    private void ofResource(Problem problem) {
        var tag = new Tag(problem.subject());
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        var isUnderWay = problem.kind() == Kind.OUTAGE && problem.severity() == Severity.WARNING;
        if (owner != null
                && placement.phase() == Phase.PLACED
                && !isUnderWay
                && problem.advice().isInspectionOnly()
                && Maintenance.includes(state, Hierarchies.of(state, tag), owner)) {
            found.add(problem.withAdvice(Maintenance.held(state, Hierarchies.of(state, tag), owner)));
        } else {
            found.add(problem);
        }
    }

    /** Warns if the state is over this limit. Only an earlier version can have accepted such a state. */
    private void limit(Limit limit) {
        var used = limit.usedIn(state);
        if (used > limit.most()) {
            var what = Message.of(MessageId.LIMIT_EXCEEDED, limit.describe(used));
            found.add(Problem.warning(
                    Kind.FINDING,
                    "limit " + limit,
                    state.cluster(),
                    what,
                    Advice.of(new Remedy.Decision(limit.advice(state)))));
        }
    }

    private void node(ClusterNode node) {
        var id = node.id();

        var start = Remedies.work(Remedy.Task.START_NODE, id, "systemctl start ark on that machine");
        switch (node.presence()) {
            case LOST -> found.add(FencingProblems.lost(state, id, cause(node)));
            case ABSENT -> {
                if (node.problems().isEmpty()) { // one that reports why it cannot join is running already
                    presence("absent", id, Message.of(MessageId.NODE_NOT_JOINED, id), start);
                }
            }
            case LEFT -> presence("stopped", id, Message.of(MessageId.NODE_WAS_STOPPED, id), start);
            case LEAVING -> presence("leaving", id, Message.of(MessageId.NODE_STOPPING, id), Remedies.followEvents());
            case JOINED -> {
                if (!node.suspectedBy().isEmpty()) {
                    presence(
                            "suspected",
                            id,
                            Message.of(MessageId.NODE_SUSPECTED_BY_MINORITY, id, Message.words(node.suspectedBy())),
                            Remedies.why(id));
                }
            }
        }
        found.addAll(ReleaseProblems.left(node));
    }

    private Message cause(ClusterNode node) {
        return node.cause().text().isEmpty() ? Problem.NONE : view.withAge(node.cause(), node.sinceMillis());
    }

    private void presence(String word, NodeId id, Message what, Remedy next) {
        found.add(Problem.warning(Kind.STATE, word + " " + id, id, what, Advice.of(next)));
    }

    private Stream<Problem> machines(Predicate<Diagnostic> which) {
        var reports = new LinkedHashMap<>(local.problems());
        state.nodes().forEach((id, node) -> reports.putIfAbsent(id, node.problems()));
        return reports.entrySet().stream()
                .flatMap(
                        report -> report.getValue().stream().filter(which).map(each -> machine(report.getKey(), each)));
    }

    /** Whether the node has found the same lack by itself, such as that of a secret. */
    private boolean isReportedBy(NodeId node, Tag tag, Diagnostic found) {
        var title = Message.of(MessageId.CANNOT_BE_RESTORED, tag, found.title());
        return Stream.ofNullable(state.nodes().get(node))
                .flatMap(reporter -> reporter.problems().stream())
                .anyMatch(problem -> problem.hasTitle(title));
    }

    private static Problem machine(NodeId node, Diagnostic found) {
        var usual =
                Diagnostic.hasAdvice(found.why()) ? Advice.NONE : Advice.of(Remedies.inspect("ark node show {}", node));
        return new Problem(
                Kind.FINDING,
                "problem " + node + " " + found.severity() + " " + found.what(),
                found.severity(),
                node.value(),
                Message.of(MessageId.NODE_PROBLEM, node, found.title()),
                found.reason(),
                found.next().isEmpty() ? usual : Advice.inWords(found.advice()));
    }

    private void data(Tag tag) {
        var resource = state.resources().get(tag);
        if (resource == null) {
            return;
        }
        var data = state.dataOf(tag);
        for (var node : resource.priorities().keySet()) {
            var what = data.problem(tag, node, state.placementOf(tag).owner());
            if (what != null) {
                var copy = data.copies().get(node);
                var usual = resource.wanted()
                        ? ReplicationProblems.DATA_STATUS
                        : Advice.choice(
                                "{}; copies catch up only while it runs: {}",
                                ReplicationProblems.DATA_STATUS,
                                Remedies.start(tag));
                var next = copy == null || copy.next().isEmpty() ? usual : Advice.inWords(Message.dynamic(copy.next()));
                var why = Message.unstructured(copy == null ? "no check has reported it" : copy.why());
                ofResource(Problem.warning(Kind.FINDING, "data " + tag + " " + node, tag, what, next)
                        .withWhy(why));
            }
        }
    }

    /** A problem that a preflight has found. It is only a warning, because nothing has failed yet. */
    public static Problem preflight(Tag tag, NodeId node, Diagnostic found) {
        var again = Remedies.inspect("ark doctor --node {}", node);
        var what = Message.of(
                found.severity() == Severity.ERROR ? MessageId.RESTORE_WOULD_FAIL : MessageId.PREFLIGHT_WARNED,
                tag,
                node,
                found.title());
        var next = found.next().isEmpty()
                ? Advice.of(again)
                : Advice.steps("{}; then {}", Remedies.repair(found.advice()), again);
        return Problem.warning(Kind.FINDING, "preflight " + tag + " " + node + " " + found.what(), tag, what, next)
                .withWhy(found.reason());
    }
}
