package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.Collection;

/** Waits until nodes can use a kit that they have just written: before that, no resource is started there. */
public final class KitLoading {
    private final Ark ark;
    private final WaitOptions wait;

    public KitLoading(Ark ark, WaitOptions wait) {
        this.ark = ark;
        this.wait = wait;
    }

    /**
     * Warns if it takes too long: the cluster starts resources there later.
     *
     * @param nodes empty for all
     */
    public void await(String kit, Collection<NodeId> nodes) throws InterruptedException {
        try {
            new CommandSubmitter(ark).await(wait, snapshot -> progress(snapshot, kit, nodes));
        } catch (CommandFailure e) {
            ark.printErr("warning: {}", e.message());
        }
    }

    private static Progress progress(ClusterSnapshot snapshot, String kit, Collection<NodeId> nodes) {
        for (var node : snapshot.state().nodes().values()) {
            var report = snapshot.state().kits().reported(node.id(), node.incarnation());
            var isConcerned = (nodes.isEmpty() || nodes.contains(node.id()))
                    && node.role() == NodeRole.VOTER
                    && node.presence() == MembershipState.JOINED;
            if (isConcerned && (report == null || !report.kits().containsKey(kit))) {
                return new Progress.Going(Message.of("kit {} is not yet loaded by {}", kit, node.id()));
            }
        }
        return new Progress.Done(Message.of("kit {} is loaded", kit));
    }
}
