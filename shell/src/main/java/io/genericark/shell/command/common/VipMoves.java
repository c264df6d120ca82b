package io.genericark.shell.command.common;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.aws.vip.snapshot.UnreadableSnapshotException;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.dryrun.VipDryRun;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a planned move would write in AWS for the VIPs that cross regions, as this node observes it now. The target judges the paths
 * by the same walk, but only after the move was submitted. So the shell asks first. A failover never asks:
 * any path to a running node is better than all paths to a dead one.
 */
public record VipMoves(Ark ark) {
    /** The kit whose VIPs may have no path to another node. */
    private static final String KIT = "cross-region-tgw";

    /** Whether this is the kit that routes VIPs across regions. */
    public static boolean crossesRegions(String kit) {
        return KitCompatibility.baseName(kit).equals(KIT);
    }

    /** One write in AWS. */
    public record Write(Tag tag, String operation, String target, String change) {
        private static Write of(Tag tag, VipChange change) {
            return new Write(
                    tag,
                    change.operation(),
                    change.step().target(),
                    change.step().change());
        }
    }

    /** The writes, in order. Fails if they would cut off clients, unless forced. Only warns if that cannot be found out. */
    public List<Write> check(ClusterSnapshot snapshot, Command.Switchover command) {
        var state = snapshot.state();
        if (!state.knows(command.tag()) || !state.nodes().containsKey(command.to())) {
            return List.of(); // the cluster refuses it
        }
        var anyway = command.overlook() == KitOverride.NOTHING ? Message.of("add --force") : null;
        return check(snapshot, Hierarchies.of(state, command.tag()), command.to(), anyway);
    }

    /** Checks the paths to the VIPs for a scheduled switchover. Its target checks them again when it is due. */
    public List<Write> check(ClusterSnapshot snapshot, Command.ScheduleSwitchover command) {
        return check(snapshot, new Command.Switchover(command.tag(), command.to(), "", command.overlook()));
    }

    /**
     * Checks the paths to the VIPs of all services that leave a node that is drained, removed or replaced.
     *
     * @param after the state when its services have moved
     */
    public List<Write> checkLeaving(ClusterSnapshot snapshot, NodeId node, ClusterState after) {
        return checkLeaving(snapshot, node, after, Message.of("run: ark node drain {} --force", node));
    }

    /** Checks the paths to the VIPs of all services that leave a node that is drained by force. It only warns. */
    public List<Write> checkStandby(ClusterSnapshot snapshot, NodeId node, ClusterState after) {
        return checkLeaving(snapshot, node, after, null);
    }

    private List<Write> checkLeaving(
            ClusterSnapshot snapshot, NodeId node, ClusterState after, @Nullable Message anyway) {
        var writes = new ArrayList<Write>();
        for (var hierarchy : Hierarchies.all(snapshot.state())) {
            var to = after.placementOf(hierarchy.key()).owner();
            if (to != null
                    && node.equals(snapshot.state().placementOf(hierarchy.key()).owner())) {
                writes.addAll(check(snapshot, hierarchy, to, anyway));
            }
        }
        return writes;
    }

    /** @param anyway how to overrule a refusal; null to warn instead */
    private List<Write> check(ClusterSnapshot snapshot, Hierarchy hierarchy, NodeId to, @Nullable Message anyway) {
        var owner = snapshot.state().placementOf(hierarchy.key()).owner();
        if (to.equals(owner)) {
            return List.of();
        }
        var writes = new ArrayList<Write>();
        for (var tag : hierarchy.members()) {
            if (crossesRegions(Lookup.resource(snapshot, tag).kit())) {
                var move = move(snapshot, tag, owner, to);
                writes.addAll(move.writes());
                report(tag, to, move.cutOff(), anyway);
            }
        }
        return writes;
    }

    private record Move(List<Write> writes, List<PacketPath> cutOff) {}

    private Move move(ClusterSnapshot snapshot, Tag tag, @Nullable NodeId from, NodeId to) {
        var writes = List.<Write>of();
        String why;
        try {
            var seen = Inspections.ask(ark, snapshot, tag, Inspection.SNAPSHOT, "take a snapshot");
            why = seen.reason();
            if (seen.outcome().equals("OK")) {
                var topology = Snapshot.read(String.join("\n", seen.lines()));
                var dryRun = VipDryRun.of(topology, to.value(), topology.scope());
                writes = dryRun.plan().changes().stream()
                        .map(change -> Write.of(tag, change))
                        .toList();
                dryRun.plan().findings().stream()
                        .filter(finding ->
                                finding.kind() != PlanFinding.Kind.MISSING && finding.kind() != PlanFinding.Kind.ZONE)
                        .forEach(finding -> ark.printErr("warning: {}", Message.unstructured(finding.toString())));
                return new Move(writes, from == null ? List.of() : dryRun.cutOff(from.value()));
            }
        } catch (CommandFailure | UnreadableSnapshotException | IllegalArgumentException e) {
            why = String.valueOf(e.getMessage());
        }
        ark.printErr(
                "warning: it is unknown whether all clients of {} reach {}: {}", tag, to, Message.unstructured(why));
        return new Move(writes, List.of());
    }

    private void report(Tag tag, NodeId to, List<PacketPath> cutOff, @Nullable Message anyway) {
        if (cutOff.isEmpty()) {
            return;
        }
        var clients = cutOff.stream()
                .map(path -> "  " + path.source() + " in "
                        + path.source().place().region() + ": " + path.verdict().reason())
                .collect(Collectors.joining("\n"));
        var problem = Message.of(
                "on {}, {} would lose clients that reach it now:\n{}", to, tag, Message.unstructured(clients));
        if (anyway != null) {
            throw Exit.REFUSED.failure(
                    "{}\nNothing was done. Next: ark vip plan {} --to {}; to move it anyway, {}",
                    problem,
                    tag,
                    to,
                    anyway);
        }
        ark.printErr("warning: {}", problem);
    }

    /** The writes as lines; nothing if there are none. */
    public String text(List<Write> writes) {
        return writes.isEmpty()
                ? ""
                : ark.translate("Writes in AWS, in this order:") + "\n"
                        + writes.stream()
                                .map(write -> "  " + write.target() + ": " + write.change() + "\n")
                                .collect(Collectors.joining());
    }
}
