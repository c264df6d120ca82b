package io.genericark.core.rules;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Hierarchies;
import java.util.stream.Collectors;

/**
 * Checks what a command assumes: that its node or resource exists, and that its sender is still the current incarnation, or the owner under
 * the epoch that it names. Each method returns what it has found, or throws a {@link RejectedException}.
 *
 * <p>A command may reach the log twice, or long after it was proposed. Without these checks, a late report of a former owner could release
 * a hierarchy that is running again, and another node would start it a second time.
 */
public final class Preconditions {
    private Preconditions() {}

    public static ClusterNode knownNode(ClusterTransaction tx, NodeId id) {
        var node = tx.nodes.get(id);
        if (node == null) {
            var names = tx.nodes.keySet().stream().map(NodeId::value).collect(Collectors.joining(" "));
            throw RejectedException.notFound("there is no node {}; the nodes are {}", id, names);
        }
        return node;
    }

    public static ClusterNode currentNode(ClusterTransaction tx, NodeId id, long incarnation) {
        var node = knownNode(tx, id);
        if (!node.isCurrent(incarnation)) {
            throw RejectedException.stale("incarnation {} of {} is over", incarnation, id);
        }
        return node;
    }

    public static Resource knownResource(ClusterTransaction tx, Tag tag) {
        var resource = tx.resources.get(tag);
        if (resource == null && tx.before.isServiceName(tag)) {
            throw RejectedException.notFound(
                    "{} is a service. Next: name one of its resources: {}",
                    tag,
                    Message.words(Hierarchies.of(tx.before, tag).members()));
        }
        if (resource == null) {
            throw RejectedException.notFound("there is no resource {}; see: ark resource list", tag);
        }
        return resource;
    }

    /** The hierarchy of this resource, or the one with this name. */
    public static Hierarchy knownService(ClusterTransaction tx, Tag tag) {
        var state = tx.state();
        if (!state.isServiceName(tag)) {
            knownResource(tx, tag);
        }
        return Hierarchies.of(state, tag);
    }

    /** The hierarchy, if this incarnation of the node owns it under this epoch. */
    public static Hierarchy ownedHierarchy(ClusterTransaction tx, Tag tag, NodeId node, long incarnation, long epoch) {
        knownResource(tx, tag);
        currentNode(tx, node, incarnation);
        var hierarchy = Hierarchies.of(tx.before, tag);
        var placement = tx.placement(hierarchy);
        var sameEpoch = placement.epoch() == epoch || !tx.keeps(Safeguard.WORD_NAMES_EPOCH);
        if (!placement.isOwnedBy(node, incarnation) || !sameEpoch) {
            throw RejectedException.stale("{} does not own {} under epoch {} any more", node, tag, epoch);
        }
        return hierarchy;
    }
}
