package io.genericark.core.node.resources;

import io.genericark.core.NodeId;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.stop.StopContracts;
import io.genericark.core.stop.undeclared.Inference;

/**
 * Decides what a node does about a resource that it had started, and that its guard may have left running. A remove on a former owner may
 * delete the route or the record of the new one, so it needs a trusted check that tells nodes apart: one that has failed on a standby while
 * the resource was in service. A node without a lease acts at the time of the takeover, so its check must also be declared. Pure.
 */
public final class StrayRule {
    private StrayRule() {}

    /** What the node does. */
    public enum Verdict {
        /** The guard has stopped the resource, or no check could find it. */
        FORGET,
        /** The resource may return to this node, an operator is working on it, or the new owner has yet to answer. */
        WAIT,
        /** Ask the check, and report a healthy answer. */
        REPORT,
        /** Ask the check, and call remove after a healthy answer. */
        REMOVE
    }

    /** Whether the node's state of the cluster is current. */
    public enum Contact {
        LEASE,
        NONE
    }

    /** @param own what this node has observed about the resource */
    public static Verdict decide(ClusterState state, NodeId self, Contact contact, Resource resource, Tracking own) {
        var tag = resource.tag();
        var theirs = state.trackingOf(tag);
        var contract = StopContracts.of(resource, own.isKnown() ? own.inheriting(theirs) : theirs);
        if (!contract.mayOutlastNode()
                || contract.proof() != StopContract.Proof.LOCAL
                || theirs.hasNothingToRelease()
                || Inference.hasPassedWhenStopped(theirs)) {
            return Verdict.FORGET;
        }
        var node = state.nodes().get(self);
        if (node == null || node.mode() == NodeMode.MAINTENANCE || resource.monitoring() != Monitoring.ON) {
            return Verdict.WAIT;
        }
        var tellsNodesApart = state.nodes().values().stream()
                .anyMatch(each -> each.localChecks().contains(tag));
        if (contact == Contact.NONE) {
            return tellsNodesApart && contract.isCheckDeclared() ? Verdict.REMOVE : Verdict.REPORT;
        }
        var placement = state.placementOf(tag);
        var last = state.lastOwners().get(tag);
        if (placement.release().isLeft(tag) || (self.equals(placement.owner()) && resource.wanted())) {
            return Verdict.WAIT;
        } else if (placement.owner() == null || !resource.wanted()) {
            return Verdict.REMOVE;
        } else if (last == null || !last.node().equals(placement.owner())) {
            return Verdict.WAIT;
        }
        return tellsNodesApart ? Verdict.REMOVE : Verdict.REPORT;
    }
}
