package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Kits that would prevent a failover or are not as pushed, on joined nodes. A node itself reports a kit-host that does not start. */
public final class KitProblems {
    /** A node writes a pushed kit at once; if it takes longer than this, something is wrong. */
    private static final long WRITES_WITHIN_MILLIS = 10_000;

    private KitProblems() {}

    public static List<Problem> of(ClusterView view, Function<KitCompatibility, Message> remedy) {
        var state = view.state();
        var found = new ArrayList<Problem>();
        for (var node : state.nodes().values()) {
            if (node.presence() == MembershipState.JOINED) {
                unfit(state, node.id())
                        .forEach((fit, tags) -> found.add(Problem.warning(
                                Kind.FINDING,
                                "kit " + node.id() + " " + fit.kit() + " " + fit.fit(),
                                node.id(),
                                Message.of("{}: {}{}", node.id(), fit.problem(), consequence(fit, tags)),
                                Advice.inWords(remedy.apply(fit)))));
                var isReported = state.kits().reported(node.id(), node.incarnation()) != null;
                state.kits().pushed().values().stream()
                        .filter(kit -> isReported && isWaitedFor(state, node.id(), kit))
                        .filter(kit -> !view.hasClock() || view.millisSince(kit.atMillis()) > WRITES_WITHIN_MILLIS)
                        .forEach(kit -> found.add(unwritten(node.id(), kit)));
            }
        }
        return found;
    }

    /** Each kit that does not fit, with the resources that use it. */
    private static Map<KitCompatibility, List<Tag>> unfit(ClusterState state, NodeId node) {
        Map<KitCompatibility, List<Tag>> unfit = new LinkedHashMap<>();
        for (var resource : state.resources().values()) {
            var fit = KitCompatibility.of(state, resource.tag(), node);
            if (resource.priorities().containsKey(node) && fit.fit() != KitCompatibility.Fit.FITS) {
                unfit.computeIfAbsent(fit, f -> new ArrayList<>()).add(resource.tag());
            }
        }
        return unfit;
    }

    private static Message consequence(KitCompatibility fit, List<Tag> tags) {
        return Message.of(
                fit.fit() == KitCompatibility.Fit.DIFFERS
                        ? "; {} moves there only as a last resort"
                        : "; {} cannot run there",
                Message.words(tags));
    }

    private static Problem unwritten(NodeId node, PushedKit kit) {
        return Problem.warning(
                Kind.STATE,
                "push " + node + " " + kit.name(),
                node,
                Message.of(MessageId.PUSHED_KIT_NOT_WRITTEN, node, kit.name(), kit.from()),
                Advice.of(Remedies.inspect("ark kit show {}", kit.name())));
    }

    /** True when the node has joined, is a target of this push, and has not reported it as written. */
    public static boolean isWaitedFor(ClusterState state, NodeId id, PushedKit kit) {
        var node = state.nodes().get(id);
        if (node == null || node.presence() != MembershipState.JOINED || !kit.isFor(id)) {
            return false;
        }
        var report = state.kits().reported(id, node.incarnation());
        return report == null || report.taken().getOrDefault(kit.name(), 0L) < kit.number();
    }
}
