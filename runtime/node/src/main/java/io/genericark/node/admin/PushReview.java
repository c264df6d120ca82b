package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.node.kits.PushedKits;
import io.genericark.node.kits.ScriptsDirectory;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Asks the running nodes which of their own changes a push would replace. A node that is away decides when it is back. Blocks for a short time. */
record PushReview(NodeId self, Supplier<ClusterState> state, PeerRequests peers, PushedKits pushed) {

    /**
     * Finds the files that were edited on other nodes, and that a push would replace.
     *
     * @param to the nodes to push to; empty for all
     * @param overwrite the nodes on which the push may replace edited files
     */
    AdminReply.KitEdited ask(String kit, Set<NodeId> to, List<PushedFile> files, Set<NodeId> overwrite) {
        var hashes = ScriptsDirectory.hashes(files);
        var base = pushed.lastPushed();
        var edited = new TreeMap<NodeId, List<String>>();
        var unknown = new TreeMap<NodeId, String>();
        for (var node : state.get().nodes().values()) {
            var id = node.id();
            if (id.equals(self) || node.presence() != MembershipState.JOINED || !(to.isEmpty() || to.contains(id))) {
                continue;
            }
            var reply = peers.ask(new AdminRequest.KitEdits(id, kit, hashes, base, overwrite.contains(id)));
            if (reply instanceof AdminReply.KitEdited answer) {
                edited.putAll(answer.files());
            } else {
                unknown.put(
                        id, reply instanceof AdminReply.Failed failed ? failed.text() : "its answer is not understood");
            }
        }
        return new AdminReply.KitEdited(edited, unknown);
    }
}
