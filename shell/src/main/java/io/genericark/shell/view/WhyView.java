package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Switchback;
import io.genericark.core.rules.Candidates;
import io.genericark.core.rules.FailoverLimits;
import io.genericark.core.rules.FailoverQuestions;
import io.genericark.core.rules.KitCompatibility;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.UnreleasedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Why a resource or node is as it is.
 *
 * @param answer one sentence
 * @param facts other facts that matter
 * @param events the newest events about it, oldest first
 */
public record WhyView(String subject, String answer, List<String> facts, List<ClusterEvent> events) {
    private static final int EVENTS_SHOWN = 12;

    public WhyView {
        facts = List.copyOf(facts);
        events = List.copyOf(events);
    }

    public static WhyView ofResource(ClusterSnapshot look, Tag tag) {
        var hierarchy = Hierarchies.of(look.state(), tag);
        var placement = look.state().placementOf(tag);
        var facts = new ArrayList<String>();
        if (hierarchy.members().size() > 1) {
            facts.add("it moves together with "
                    + Names.of(hierarchy.members().stream()
                            .filter(t -> !t.equals(tag))
                            .toList()));
        }
        hierarchy.members().forEach(t -> {
            var owner = placement.owner();
            var note = owner == null ? "" : look.state().statusOf(t, owner).note();
            if (!note.isEmpty()) {
                facts.add(t + " says: " + note);
            }
        });
        look.state()
                .nodes()
                .values()
                .forEach(node -> hierarchy.members().stream()
                        .filter(left -> node.mayRun(left)
                                && FencingView.waiting(look, hierarchy).isEmpty())
                        .forEach(left -> facts.add(left + " may still run on " + node.id() + ". Next: "
                                + UnreleasedResource.next(node.id(), left))));
        FencingView.waiting(look, hierarchy).ifPresent(waiting -> facts.add(waiting.sentence()));
        var awaited = ReleaseProblems.awaited(look, tag);
        if (!awaited.isEmpty()) {
            facts.add(awaited + ". If that machine is certainly off: ark node confirm-lost "
                    + placement.release().awaited().firstKey());
        }
        FailoverLimits.onRequest(look.state(), hierarchy)
                .ifPresent(to -> facts.add(
                        FailoverQuestions.isOpen(look.state(), hierarchy)
                                ? "may it fail over to " + to + "? Next: " + FailoverQuestions.next(hierarchy)
                                : "to start it on " + to + ": " + FailoverLimits.next(hierarchy, to)));
        look.state().nodes().keySet().forEach(n -> facts.add(n + ": " + chance(look, hierarchy, placement, n)));
        var names = hierarchy.members().stream().map(Tag::value).toList();
        return new WhyView(
                tag.value(), answer(look, tag, placement), facts, events(look, e -> names.contains(e.subject())));
    }

    private static String answer(ClusterSnapshot look, Tag tag, Placement placement) {
        if (isReleasedHere(look, placement)) {
            return tag + " is stopped on " + placement.owner() + ", which may not run it now: "
                    + look.report().gripReason();
        }
        var since = DurationText.ago(look.millisSince(placement.sinceMillis()));
        return switch (placement.phase()) {
            case OUT -> {
                var wanted = look.state().anyWanted(Hierarchies.of(look.state(), tag));
                yield tag
                        + (wanted ? " is not in service on any node: " : " is out of service, no restore requested: ")
                        + placement.cause();
            }
            case UNPROTECTED -> UnprotectedProblem.of(look, placement, tag).sentence();
            case PLACED ->
                tag + " is " + look.stateOf(tag) + " on " + placement.owner() + ", placed there " + since + ", epoch "
                        + placement.epoch() + ": " + placement.cause();
            case RELEASING ->
                ReleaseProblems.blocked(look, tag)
                        .map(Problem::sentence)
                        .orElse(tag + " is being removed on " + placement.owner() + ": " + placement.cause());
        };
    }

    /** True when the answering node owns it, and has released everything since. The state shows that only with quorum. */
    private static boolean isReleasedHere(ClusterSnapshot look, Placement placement) {
        return placement.isOwnedBy(look.report().node(), look.report().incarnation())
                && look.report().leaseLeftMillis() < 0
                && !look.report().gripReason().isEmpty();
    }

    private static String chance(ClusterSnapshot look, Hierarchy hierarchy, Placement placement, NodeId node) {
        if (node.equals(placement.owner())) {
            return isReleasedHere(look, placement) ? "restores it when it has quorum again" : "has it";
        }
        var failed = placement.failedOn().get(node);
        if (failed != null) {
            var millis = look.millisToRetry(hierarchy);
            return (millis < 0 ? "not retried until cleared: " : "next retry " + DurationText.in(millis) + ": ")
                    + failed;
        }
        var obstacle = Candidates.obstacleOnRequest(look.state(), hierarchy, node);
        if (obstacle != null) {
            return "cannot take it: " + obstacle;
        }
        var limit = FailoverLimits.obstacle(look.state(), hierarchy, node);
        if (limit != null) {
            return "takes it only on request: " + limit;
        }
        var kits = KitCompatibility.of(look.state(), hierarchy, node);
        if (kits.fit() != KitCompatibility.Fit.FITS) {
            return "could take it as a last resort: " + kits.text() + ". Next: " + KitProblems.next(look, kits);
        }
        var root = look.state().resources().get(hierarchy.name());
        var stays = root != null
                && root.policy().switchback() == Switchback.AUTOMATIC
                && placement.declined().containsKey(node);
        return "could take it"
                + (root == null ? "" : ", priority " + root.priorities().get(node))
                + (stays
                        ? "; no switchback there before it has left and joined again, because an operator chose"
                                + " otherwise"
                        : "")
                + look.countdown(hierarchy.key())
                        .filter(countdown -> countdown.node().equals(node))
                        .map(countdown ->
                                "; switchback " + DurationText.in(look.millisLeft(countdown)) + " if it stays healthy")
                        .orElse("");
    }

    public static WhyView ofNode(ClusterSnapshot look, NodeId id) {
        var row = StatusView.of(look).nodes().stream()
                .filter(n -> n.node().equals(id.value()))
                .findFirst()
                .orElseThrow();
        var facts = new ArrayList<String>();
        if (!look.report().node().equals(id)) {
            facts.add(look.report().node() + " last heard from it " + DurationText.ago(row.heardMillisAgo()) + "; "
                    + row.pathsUp() + " of " + row.paths() + " paths work");
        } else {
            facts.add("this is the node that answers; lease "
                    + (look.report().leaseLeftMillis() < 0 ? "none" : "valid")
                    + (look.report().gripReason().isEmpty()
                            ? ""
                            : "; " + look.report().gripReason()));
        }
        var part = id.value();
        var events = events(look, e -> e.subject().equals(part) || e.text().contains(part));
        return new WhyView(part, answer(look, row), facts, events);
    }

    private static String answer(ClusterSnapshot look, NodeRow row) {
        return switch (row.state()) {
            case "suspected" ->
                row.node() + " is suspected by " + String.join(" ", row.suspectedBy())
                        + ", which get no answer to their heartbeats; no majority yet";
            case "standby" ->
                row.node() + " is in standby: it hands over its resources and gets no new ones. Next: ark node resume "
                        + row.node();
            case "maintenance" ->
                row.node() + " is in maintenance: its resources are not checked, recovered or moved. Next: ark node"
                        + " maintenance " + row.node() + " off";
            default -> row.presenceText(look).text();
        };
    }

    private static List<ClusterEvent> events(ClusterSnapshot look, Predicate<ClusterEvent> about) {
        var all = look.state().events().stream().filter(about).toList();
        return all.subList(Math.max(0, all.size() - EVENTS_SHOWN), all.size());
    }
}
