package io.genericark.shell.view;

import io.genericark.admin.NodeReport;
import io.genericark.admin.ProtectionCache;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.health.ClusterView;
import io.genericark.core.health.KitProblems;
import io.genericark.core.health.LocalKnowledge;
import io.genericark.core.health.Problem;
import io.genericark.core.placement.Placement;
import io.genericark.core.protection.Protections;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.plugins.PluginFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The cluster as one node sees it: the committed state as far as it has applied it, its own report, and the time.
 *
 * @param nowMillis the wall clock of this machine, for ages only
 * @param kitSources the files of the answering node's kits, by the name of the kit; empty when no view needs them
 * @param checkedAtMillis when other nodes last checked the resources that they own, by the same clock; empty unless they were asked
 * @param verdicts shared by the snapshots of one node, whose state seldom changes between them
 */
public record ClusterSnapshot(
        ClusterState state,
        NodeReport report,
        long nowMillis,
        Map<String, String> kitSources,
        Map<Tag, Long> checkedAtMillis,
        ProtectionCache verdicts) {
    private static final int SILENT_AFTER_HEARTBEATS = 4;

    public ClusterSnapshot {
        kitSources = Map.copyOf(kitSources);
        checkedAtMillis = Map.copyOf(checkedAtMillis);
    }

    public ClusterSnapshot(ClusterState state, NodeReport report, long nowMillis, Map<String, String> kitSources) {
        this(state, report, nowMillis, kitSources, Map.of(), new ProtectionCache());
    }

    public ClusterSnapshot(ClusterState state, NodeReport report, long nowMillis) {
        this(state, report, nowMillis, Map.of());
    }

    public ClusterSnapshot withChecks(Map<Tag, Long> atMillis) {
        return new ClusterSnapshot(state, report, nowMillis, kitSources, atMillis, verdicts);
    }

    /** The verdicts as the answering node sees them. A new state costs a forecast for each node that has services. */
    Protections protections() {
        return verdicts.of(state, knowledge());
    }

    /** How long ago its owner last checked a resource; -1 when that is not known. */
    long checkedMillisAgo(Tag tag) {
        var own = local(tag);
        return own.isPresent() ? own.get().checkedMillisAgo() : millisSince(checkedAtMillis.getOrDefault(tag, 0L));
    }

    /** Whether a question to this node is likely to be answered: it is the answering node, or its heartbeats arrive. */
    public boolean isHeard(NodeId node) {
        return node.equals(report.node())
                || peer(node).filter(peer -> peer.pathsUp() > 0).isPresent();
    }

    /**
     * Whether a node that the cluster still counts on has missed several heartbeats in a row. It may be dead, which the state shows only after
     * a lease, or just be slow. So views say it at once, but it is no problem, and changes no exit code.
     */
    public boolean isSilent(NodeId node) {
        var known = state.nodes().get(node);
        var longest = SILENT_AFTER_HEARTBEATS * state.timing().heartbeatMillis();
        return known != null
                && known.presence().mayAct()
                && peer(node).filter(peer -> peer.heardMillisAgo() > longest).isPresent();
    }

    public boolean hasQuorum() {
        return report.quorum() == NodeReport.Quorum.YES;
    }

    /** How many voters the answering node reaches, itself included. */
    public int reached() {
        return 1
                + report.store().votes()
                + (int) report.peers().stream()
                        .filter(p -> state.nodes().containsKey(p.node()) && p.pathsUp() > 0)
                        .filter(p -> !report.oneWayPeers().contains(p.node()))
                        .count();
    }

    /** What the answering node knows of a peer by heartbeats; empty for itself. */
    public Optional<NodeReport.PeerReport> peer(NodeId node) {
        return report.peers().stream().filter(p -> p.node().equals(node)).findFirst();
    }

    /** What the answering node itself knows of a resource that it owns. */
    public Optional<NodeReport.LocalReport> local(Tag tag) {
        return report.node().equals(state.placementOf(tag).owner())
                ? Optional.ofNullable(report.resources().get(tag))
                : Optional.empty();
    }

    /** What the answering node knows better than the state. */
    public LocalKnowledge knowledge() {
        var notes = new TreeMap<Tag, String>();
        report.resources()
                .keySet()
                .forEach(tag -> local(tag)
                        .map(NodeReport.LocalReport::reason)
                        .filter(reason -> !reason.isEmpty())
                        .ifPresent(reason -> notes.put(tag, reason)));
        return new LocalKnowledge(new TreeMap<>(Map.of(report.node(), report.problems())), notes, this::remedy);
    }

    /**
     * What gives a node the kit: jars are installed, scripts are pushed, and shipped kits come with an upgrade. It names all cases if the
     * answering node does not have the kit.
     */
    public Message remedy(KitCompatibility fit) {
        var source = kitSources.get(fit.kit());
        if (source == null) {
            return fit.remedy();
        }
        if (!fit.upgrade().isEmpty() && isShipped(Path.of(source)) && hasSeveralVersions()) {
            return fit.upgrade();
        }
        return PluginFiles.isArchive(source) ? fit.install() : fit.push();
    }

    private static boolean isShipped(Path source) {
        return source.startsWith(installed("ark.home", "scripts"))
                || source.startsWith(installed("ark.dist", "plugins"));
    }

    private static Path installed(String property, String directory) {
        return Path.of(Objects.requireNonNullElse(System.getProperty(property), "/opt/ark"), directory);
    }

    private boolean hasSeveralVersions() {
        return report.peers().stream()
                .anyMatch(peer -> !peer.version().isEmpty() && !peer.version().equals(report.version()));
    }

    public List<Problem> kitProblems() {
        return KitProblems.of(view(), this::remedy);
    }

    public ClusterView view() {
        return new ClusterView(state, nowMillis);
    }

    public ResourceState stateOf(Tag tag) {
        return view().stateOf(tag);
    }

    public boolean inService(Hierarchy hierarchy, Placement placement) {
        return view().inService(hierarchy, placement);
    }

    public long millisToRetry(Hierarchy hierarchy) {
        return view().millisToRetry(hierarchy);
    }

    public boolean isWanted(Tag tag) {
        return view().isWanted(tag);
    }

    public long millisSince(long atMillis) {
        return view().millisSince(atMillis);
    }
}
