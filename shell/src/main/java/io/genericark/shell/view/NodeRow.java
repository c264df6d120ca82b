package io.genericark.shell.view;

import io.genericark.admin.NodeReport;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A node as views show it.
 *
 * @param state one word: online, sick, suspected, standby, maintenance, leaving, stopped, lost, absent
 * @param heardMillisAgo 0 for the answering node, -1 = never
 * @param inService names of the hierarchies that it owns or has left running
 * @param serving what runs of those: the resource that names each, or if that is stopped, the top ones of the rest
 * @param version of ark; {@code older} for one that does not report itself, empty when it is not known
 * @param site where it is, as operators call it; empty when they have not said
 * @param maintenance also true while the mode is standby, if the node has both
 * @param silent see {@link ClusterSnapshot#isSilent}
 */
public record NodeRow(
        String node,
        String state,
        String role,
        String mode,
        String presence,
        long incarnation,
        List<String> suspectedBy,
        long heardMillisAgo,
        int pathsUp,
        int paths,
        double roundTripMillis,
        List<String> inService,
        List<String> serving,
        String version,
        String site,
        boolean maintenance,
        boolean silent) {
    public NodeRow {
        suspectedBy = List.copyOf(suspectedBy);
        inService = List.copyOf(inService);
        serving = List.copyOf(serving);
    }

    static NodeRow of(ClusterSnapshot snapshot, ClusterNode node) {
        var self = node.id().equals(snapshot.report().node());
        var peer = snapshot.peer(node.id());
        var owned = owned(snapshot, node);
        return new NodeRow(
                node.id().value(),
                word(node),
                lower(node.role()),
                lower(node.mode()),
                lower(node.presence()),
                node.incarnation(),
                node.suspectedBy().stream().map(Objects::toString).toList(),
                self ? 0 : peer.map(NodeReport.PeerReport::heardMillisAgo).orElse(-1L),
                peer.map(NodeReport.PeerReport::pathsUp).orElse(0),
                peer.map(NodeReport.PeerReport::paths).orElse(0),
                peer.map(NodeReport.PeerReport::roundTripMillis).orElse(-1.0),
                owned.stream().map(hierarchy -> hierarchy.name().value()).toList(),
                owned.stream()
                        .flatMap(hierarchy -> served(snapshot, hierarchy).stream())
                        .map(Tag::value)
                        .toList(),
                self
                        ? snapshot.report().version()
                        : peer.map(NodeReport.PeerReport::version).orElse(""),
                snapshot.state().policies().rules().siteOf(node.id()),
                node.hasMaintenance(),
                snapshot.isSilent(node.id()));
    }

    /** The state as people read it. A suspicion says more than the silence that has caused it. */
    public String shownState() {
        return silent && suspectedBy.isEmpty() ? "silent" : state;
    }

    private static List<Tag> served(ClusterSnapshot snapshot, Hierarchy hierarchy) {
        Predicate<Tag> runs =
                tag -> snapshot.isWanted(tag) && snapshot.stateOf(tag).inService();
        return snapshot.stateOf(hierarchy.name()).inService()
                ? List.of(hierarchy.name())
                : hierarchy.members().stream()
                        .filter(tag -> runs.test(tag)
                                && Hierarchies.parents(snapshot.state(), tag).stream()
                                        .noneMatch(runs))
                        .toList();
    }

    private static List<Hierarchy> owned(ClusterSnapshot snapshot, ClusterNode node) {
        return Hierarchies.all(snapshot.state()).stream()
                .filter(hierarchy -> {
                    var placement = snapshot.state().placementOf(hierarchy.key());
                    var isThere = placement.isUnprotectedOn(node.id())
                            || (placement.phase() == Phase.PLACED
                                    && placement.isOwnedBy(node.id(), node.incarnation()));
                    return isThere && PausedParts.isRestInService(snapshot.state(), hierarchy, node.id());
                })
                .toList();
    }

    private static String word(ClusterNode node) {
        return switch (node.presence()) {
            case ABSENT -> "absent";
            case LEFT -> "stopped";
            case LOST -> "lost";
            case LEAVING -> "leaving";
            case JOINED ->
                !node.suspectedBy().isEmpty()
                        ? "suspected"
                        : node.mode() == NodeMode.ONLINE && node.health().sick() ? "sick" : lower(node.mode());
        };
    }

    /** The node's state, with its cause and how long ago it began. */
    Message presenceText(ClusterSnapshot snapshot) {
        var known = snapshot.state().nodes().get(new NodeId(node));
        var is = state.equals("lost")
                ? Message.of(MessageId.NODE_IS_LOST, node)
                : Message.of("{} is {}", node, Message.dynamic(state));
        return known == null || known.cause().text().isEmpty()
                ? is
                : Message.of(
                        "{}: {} ({})", is, known.cause(), DurationText.ago(snapshot.millisSince(known.sinceMillis())));
    }

    private static String lower(Enum<?> word) {
        return word.name().toLowerCase(Locale.ROOT);
    }
}
