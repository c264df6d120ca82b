package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.kit.KitInService;
import io.genericark.core.kit.KitNames;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.KitMismatch;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node has the kits of a hierarchy, as far as it has reported them.
 *
 * <p>The scheduler ranks nodes by the {@link Fit}, and never fails over to one whose kit is missing or refused: the restore would fail
 * there, and lengthen the outage. A node that has not reported since its restart counts as fitting, so that a takeover does not wait for
 * that report.
 *
 * @param kit the kit that fits least; empty when all fit, or the problem is the kit-host
 * @param problem what is wrong with it
 * @param push how to fix it when the kit is a script
 * @param install how to fix it when the kit is in a jar; empty when it is a script
 * @param upgrade how to fix it when ark ships the kit; empty unless an unfinished upgrade of ark can be the cause
 */
public record KitCompatibility(Fit fit, String kit, Message problem, Message push, Message install, Message upgrade) {
    private static final Message NOTHING = Message.of("");
    private static final KitCompatibility FITS = new KitCompatibility(Fit.FITS, "", NOTHING, NOTHING, NOTHING, NOTHING);

    /** How well a node's kits fit a hierarchy, from the best to the worst. */
    public enum Fit {
        /** The node has the same kit, or one that may differ, or has not reported its kits since its restart: unknown is not missing. */
        FITS,
        /** The node has never reported its kits. */
        UNKNOWN,
        /** The node has another kit than the resource was last in service with: a last resort. */
        DIFFERS,
        /** The node's kit-host does not work at present: the very last resort. */
        DOWN,
        /** The node has another kit, and the policy of the resource refuses that; or the node has another operating system. */
        REFUSED,
        MISSING
    }

    /** How well the kits of this node fit the hierarchy, and whether it can run them. */
    public static KitCompatibility of(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return hierarchy.members().stream()
                .flatMap(tag -> Stream.of(of(state, tag, node), ofKitHost(state, tag, node)))
                .max(Comparator.comparing(KitCompatibility::fit))
                .orElse(FITS);
    }

    /**
     * How well the node's kit-host fits. In a new cluster the nodes report one after another, so a missing report counts only once the
     * resource has run on a node with one.
     */
    private static KitCompatibility ofKitHost(ClusterState state, Tag tag, NodeId id) {
        var node = state.nodes().get(id);
        if (node == null || !state.has(Feature.KIT_HOST_READINESS)) {
            return FITS;
        }
        if (node.problems().stream().anyMatch(problem -> problem.title().is(MessageId.KIT_HOST_DOWN))) {
            return unready(Fit.DOWN, Message.of("its kit-host does not work"), id);
        }
        var reports = state.kits().onNodes();
        var last = state.lastOwners().get(tag);
        return !reports.containsKey(id) && last != null && reports.containsKey(last.node())
                ? unready(Fit.UNKNOWN, Message.of("it has not reported its kits yet"), id)
                : FITS;
    }

    private static KitCompatibility unready(Fit fit, Message problem, NodeId id) {
        var show = Message.of("ark node show {}", id);
        return new KitCompatibility(fit, "", problem, show, show, NOTHING);
    }

    /** How well the kit of this node fits the resource. */
    public static KitCompatibility of(ClusterState state, Tag tag, NodeId id) {
        var resource = state.resources().get(tag);
        if (resource == null) {
            return FITS;
        }
        var mismatch = SystemAffinity.mismatch(state, resource, id);
        if (mismatch != null) {
            var unextend = Message.of("ark resource unextend TAG {}", id);
            return new KitCompatibility(Fit.REFUSED, baseName(resource.kit()), mismatch, unextend, unextend, NOTHING);
        }
        var node = state.nodes().get(id);
        var report = node == null ? null : state.kits().reported(id, node.incarnation());
        return report == null || isMadeOnDemand(resource.kit()) ? FITS : of(state, resource, id, report);
    }

    private static KitCompatibility of(ClusterState state, Resource resource, NodeId id, KitReport report) {
        var name = baseName(resource.kit());
        var there = report.kits().get(name);
        var served = state.kits().served().get(resource.tag());
        if (there == null) {
            return new KitCompatibility(
                    Fit.MISSING,
                    name,
                    Message.of(MessageId.KIT_MISSING, name),
                    push(name, holder(state, name, served)),
                    isScript(state, resource) ? NOTHING : Message.of("ark plugin install FILE, on {}", id),
                    upgrade(state, name));
        }
        if (served == null
                || !there.differsFrom(served.kit())
                || resource.policy().kitMismatch() == KitMismatch.ALLOW
                || isOnAllNodes(state, resource, name, there)) {
            return FITS;
        }
        return new KitCompatibility(
                resource.policy().kitMismatch() == KitMismatch.REFUSE ? Fit.REFUSED : Fit.DIFFERS,
                name,
                Message.of(
                        MessageId.KIT_DIFFERS, name, there.text(), served.kit().text(), served.node()),
                push(name, served.node()),
                isScript(state, resource) ? NOTHING : Message.of("ark plugin upgrade FILE, on {}", id),
                upgrade(state, name));
    }

    /** Whether all nodes have this kit. It was then replaced while the resource was down, and no push could bring the old one back. */
    private static boolean isOnAllNodes(ClusterState state, Resource resource, String name, KitVersion kit) {
        return state.has(Feature.COMMON_KIT_FITS)
                && resource.priorities().keySet().stream()
                        .flatMap(
                                node -> Stream.ofNullable(state.kits().onNodes().get(node)))
                        .map(last -> last.report().kits())
                        .allMatch(kits ->
                                kits.containsKey(name) && !kits.get(name).differsFrom(kit));
    }

    /** Whether the kit is certain to be a script. Nodes do not report what a kit is made of. */
    private static boolean isScript(ClusterState state, Resource resource) {
        return KitNames.hasScriptExtension(resource.kit())
                || state.kits().pushed().containsKey(baseName(resource.kit()));
    }

    /** The node that has served the resource; if that has lost the kit, one that has the same version, or any. */
    private static @Nullable NodeId holder(ClusterState state, String kit, @Nullable KitInService served) {
        if (served == null) {
            return null;
        }
        var last = state.kits().onNodes().get(served.node());
        if (last == null || last.report().kits().containsKey(kit)) {
            return served.node();
        }
        return state.kits().onNodes().entrySet().stream()
                .filter(node -> node.getValue().report().kits().containsKey(kit))
                .min(Comparator.comparing(node ->
                        !served.kit().isSameAs(node.getValue().report().kits().getOrDefault(kit, served.kit()))))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private static Message push(String kit, @Nullable NodeId holder) {
        return holder == null
                ? Message.of("ark kit push {}, on a node that has it", kit)
                : Message.of("ark kit push {}, on {}", kit, holder);
    }

    /** A push would leave a copy of one version's kit that overrides those of all later versions. */
    private static Message upgrade(ClusterState state, String kit) {
        var isFinished = state.formatLevel() >= Feature.NEWEST_LEVEL;
        return isFinished || state.kits().pushed().containsKey(kit) ? NOTHING : Message.of("upgrade ark on all nodes");
    }

    /** The name by which nodes report the kit; a resource may add the file extension. */
    public static String baseName(String kit) {
        return KitNames.withoutExtension(kit);
    }

    /** Kits such as {@code systemd:UNIT} are created on demand from what a machine has, so no node reports them. */
    private static boolean isMadeOnDemand(String kit) {
        return kit.indexOf(':') >= 0;
    }

    /** What is wrong, in English. */
    public String text() {
        return problem.text();
    }

    /** How to fix the kit on that node, whatever the kit is made of and wherever it comes from. */
    public Message remedy() {
        var copy = install.equals(NOTHING) || install.equals(push)
                ? push
                : Message.of("{}; if it is a jar: {}", push, install);
        return upgrade.isEmpty() ? copy : Message.of("if ark ships this kit, {}; otherwise {}", upgrade, copy);
    }

    /** True when the node cannot take the hierarchy because of its kits. */
    public boolean isObstacle() {
        return fit == Fit.REFUSED || fit == Fit.MISSING;
    }
}
