package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply.Examined;
import io.genericark.admin.AdminReply.Inspected;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.RemoteChecks;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --node} of checks: runs them on that node, or on the one that answers. */
public final class CheckedNode {
    @Option(
            names = "--node",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "run it on this node; default: the node that answers")
    private @Nullable NodeId node;

    public boolean isGiven() {
        return node != null;
    }

    Optional<NodeId> given() {
        return Optional.ofNullable(node);
    }

    /** Fails if the cluster has no such node. */
    public NodeId in(ClusterSnapshot snapshot) {
        return node == null
                ? snapshot.report().node()
                : Lookup.node(snapshot, node).id();
    }

    public boolean isLocal(ClusterSnapshot snapshot) {
        return in(snapshot).equals(snapshot.report().node());
    }

    /** Blocks until the kit has answered. */
    public Inspected inspect(Ark ark, ClusterSnapshot snapshot, Tag tag, Inspection inspection)
            throws InterruptedException {
        Lookup.resource(snapshot, tag);
        return Inspections.askOn(ark, snapshot, in(snapshot), tag, inspection);
    }

    /** Runs an inspection that not every kit has; {@code cannot} says what a kit without it cannot do. */
    public Inspected inspect(Ark ark, ClusterSnapshot snapshot, Tag tag, Inspection inspection, String cannot)
            throws InterruptedException {
        if (isLocal(snapshot)) {
            return Inspections.ask(ark, snapshot, tag, inspection, cannot);
        }
        var seen = inspect(ark, snapshot, tag, inspection);
        if (seen.outcome().equals("UNSUPPORTED")) {
            throw KitCheck.unable(Lookup.resource(snapshot, tag).kit(), inspection.name(), tag, cannot);
        }
        return seen;
    }

    /** Blocks until the preflights of all kits are done. */
    public Examined examine(Ark ark, ClusterSnapshot snapshot, AdminRequest.Scope scope) throws InterruptedException {
        return isLocal(snapshot)
                ? ark.node().examine(new AdminRequest.Examine(scope))
                : RemoteChecks.await(
                        ark, new AdminRequest.ExamineOn(in(snapshot), RemoteChecks.newId(), scope), Examined.class);
    }
}
