package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.rules.KitCompatibility;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.MembershipState;
import io.genericark.kitclient.plugins.PluginFiles;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Kits that would prevent a failover or are not as pushed, on joined nodes. */
public final class KitProblems {
    /** A node writes a pushed kit at once; if it takes longer than this, something is wrong. */
    private static final long WRITES_WITHIN_MILLIS = 10_000;

    private KitProblems() {}

    public static List<Problem> of(ClusterSnapshot snapshot) {
        var found = new ArrayList<Problem>();
        for (var node : snapshot.state().nodes().values()) {
            if (node.presence() == MembershipState.JOINED) {
                fits(snapshot, node, found);
                snapshot.state().kits().pushed().values().forEach(kit -> taken(snapshot, node, kit, found));
            }
        }
        return found;
    }

    /** One problem for each kit that does not fit, whichever resources use it. */
    private static void fits(ClusterSnapshot snapshot, ClusterNode node, List<Problem> into) {
        Map<KitCompatibility, List<Tag>> unfit = new LinkedHashMap<>();
        for (var resource : snapshot.state().resources().values()) {
            var fit = KitCompatibility.of(snapshot.state(), resource.tag(), node.id());
            if (resource.priorities().containsKey(node.id()) && fit.fit() != KitCompatibility.Fit.FITS) {
                unfit.computeIfAbsent(fit, f -> new ArrayList<>()).add(resource.tag());
            }
        }
        unfit.forEach((fit, tags) -> into.add(Problem.warning(
                node.id().value(),
                Message.of("{}: {}{}", node.id(), fit.text(), consequence(fit, tags)),
                next(snapshot, fit))));
    }

    /** How to fix it: jars are installed, scripts are pushed. Both when the answering node does not have the kit. */
    static Message next(ClusterSnapshot snapshot, KitCompatibility fit) {
        var source = snapshot.kitSources().get(fit.kit());
        return source == null ? fit.remedy() : PluginFiles.isArchive(source) ? fit.install() : fit.push();
    }

    private static Message consequence(KitCompatibility fit, List<Tag> tags) {
        return Message.of(
                fit.fit() == KitCompatibility.Fit.DIFFERS
                        ? "; {} moves there only as a last resort"
                        : "; {} cannot run there",
                Names.of(tags));
    }

    private static void taken(ClusterSnapshot snapshot, ClusterNode node, PushedKit kit, List<Problem> into) {
        if (isWaitedFor(snapshot, node.id(), kit) && snapshot.millisSince(kit.atMillis()) > WRITES_WITHIN_MILLIS) {
            into.add(Problem.warning(
                    node.id().value(),
                    Message.of(
                            "{} has not written kit {}, pushed from {}; its log says why",
                            node.id(),
                            kit.name(),
                            kit.from()),
                    Message.of("ark kit show {}", kit.name())));
        }
    }

    /** True when the node has joined, is a target of this push, and has not reported it as written. */
    static boolean isWaitedFor(ClusterSnapshot snapshot, NodeId id, PushedKit kit) {
        var node = snapshot.state().nodes().get(id);
        if (node == null || node.presence() != MembershipState.JOINED || !kit.isFor(id)) {
            return false;
        }
        var report = snapshot.state().kits().reported(id, node.incarnation());
        return report == null || report.taken().getOrDefault(kit.name(), 0L) < kit.number();
    }
}
