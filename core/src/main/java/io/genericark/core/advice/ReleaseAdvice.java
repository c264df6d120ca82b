package io.genericark.core.advice;

import io.genericark.core.Tag;
import io.genericark.core.state.ClusterNode;

/** What to do about a resource that may still run on a node. Events and problems give the same advice. */
public final class ReleaseAdvice {
    private ReleaseAdvice() {}

    /** The advice for a resource that its owner could not remove. */
    public static Advice blocked(ClusterNode owner, Tag tag) {
        var stop = Remedies.stopByHand(owner.id(), tag, "stop it on {}", owner.id());
        return Advice.choice(
                "{}; or remove it again: {}",
                Advice.steps("{}, then: {}", stop, Remedies.confirmReleased(owner, tag)),
                Remedies.clear(tag));
    }

    /** The advice for a resource that a node could not release, and does not own any more. */
    public static Advice left(ClusterNode node, Tag tag) {
        var stop = Remedies.stopByHand(node.id(), tag, "stop {} on {}", tag, node.id());
        return Advice.steps("{}, then: {}", stop, Remedies.confirmReleased(node, tag));
    }

    /** The advice for a service that its node has left running while ark is stopped there. */
    public static Advice unprotected(ClusterNode node) {
        var off = Remedies.work(Remedy.Task.POWER_OFF, node.id(), "if that machine is off");
        return Advice.choice(
                "{}; or, {}", Remedies.startArk(node.id()), Advice.steps("{}: {}", off, Remedies.confirmLost(node)));
    }
}
