package io.genericark.node.alert;

import io.genericark.alert.AlertKind;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.UnreleasedResource;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something that is wrong as long as the state of the cluster says so. Pure.
 *
 * @param subject the resource or node
 */
record Condition(AlertKind kind, String subject, Diagnostic text) {
    private static final String LOST = "lost ";

    /** All of this state, by names that stay the same while a condition lasts, whatever its reason is at the moment. */
    static SortedMap<String, Condition> of(ClusterState state) {
        var found = new TreeMap<String, Condition>();
        state.nodes().values().forEach(node -> ofNode(node, found));
        state.resources().keySet().forEach(tag -> ofResource(state, tag, found));
        state.preflights()
                .problems()
                .forEach((tag, nodes) -> nodes.forEach((node, problems) -> problems.forEach(problem -> found.put(
                        "preflight " + tag + " " + node + " " + problem.what(),
                        warning(tag.value(), problem.ofRestore(tag, node), "ark resource preflight " + tag)))));
        return found;
    }

    private static void ofNode(ClusterNode node, SortedMap<String, Condition> found) {
        var id = node.id();
        if (node.presence() == MembershipState.LOST) {
            found.put(
                    LOST + id,
                    new Condition(
                            AlertKind.LOST_NODE,
                            id.value(),
                            Diagnostic.error(id + " is lost", node.cause().text(), "ark why " + id)));
        }
        node.problems()
                .forEach(problem -> found.put(
                        "problem " + id + " " + problem.severity() + " " + problem.what(),
                        warning(id.value(), problem.on(id), "ark node show " + id)));
        node.leftovers().forEach((tag, leftover) -> {
            if (leftover.mayRun() && leftover.until() != UnreleasedResource.Until.OFF) {
                found.put(
                        "left " + id + " " + tag,
                        warning(
                                tag.value(),
                                Diagnostic.error(
                                        id + " could not release " + tag + ", which may still run there",
                                        leftover.why(),
                                        UnreleasedResource.next(id, tag).text()),
                                ""));
            }
        });
    }

    private static void ofResource(ClusterState state, Tag tag, SortedMap<String, Condition> found) {
        ofData(state, tag, found);
        var owner = state.placementOf(tag).owner();
        if (owner != null && state.statusOf(tag, owner).state() == ResourceState.ISU) {
            found.put(
                    "resource " + tag,
                    warning(
                            tag.value(),
                            Diagnostic.warning(
                                    tag + " is in service with a warning on " + owner,
                                    state.statusOf(tag, owner).note(),
                                    "ark resource check " + tag),
                            ""));
        }
    }

    private static void ofData(ClusterState state, Tag tag, SortedMap<String, Condition> found) {
        var data = state.dataOf(tag);
        var extendedTo = Objects.requireNonNull(state.resources().get(tag)).priorities();
        for (var node : extendedTo.keySet()) {
            var problem = data.problem(tag, node, state.placementOf(tag).owner());
            if (problem != null) {
                var copy = data.copies().get(node);
                var text = copy == null
                        ? Diagnostic.warning(problem.text(), "no check has reported it", "")
                        : Diagnostic.warning(problem.text(), copy.why(), copy.next());
                found.put("data " + tag + " " + node, warning(tag.value(), text, "ark data status"));
            }
        }
    }

    private static Condition warning(String subject, Diagnostic text, String next) {
        return new Condition(
                AlertKind.WARNING,
                subject,
                text.next().isEmpty() ? new Diagnostic(text.severity(), text.what(), text.why(), next) : text);
    }

    /** That it is over, in the words for its end. */
    Diagnostic over(ClusterState state, String lasted) {
        if (kind != AlertKind.LOST_NODE) {
            return new Diagnostic(text.severity(), "over after " + lasted + ": " + text.what(), "", "");
        }
        var node = state.nodes().get(new NodeId(subject));
        return node == null
                ? Diagnostic.error(
                        subject + ", which was lost, is no node of the cluster any more", "", "ark node list")
                : Diagnostic.error(subject + " is back after " + lasted, "", "ark node list");
    }
}
