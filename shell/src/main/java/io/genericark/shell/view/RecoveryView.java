package io.genericark.shell.view;

import io.genericark.admin.AdminReply;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;

/**
 * What the disk of one node holds, and what a recovery from it does.
 *
 * @param unconfirmed the entries at the end of the log that are not known to be committed
 * @param lastEventMillis when the newest event in the log happened; 0 without one
 * @param dropped the nodes that are no longer members afterwards
 * @param store the store that no longer votes afterwards; empty without one
 * @param keptIn where the old log is kept
 */
public record RecoveryView(
        String cluster,
        NodeId node,
        long lastIndex,
        long unconfirmed,
        long lastEventMillis,
        List<String> dropped,
        String store,
        List<Row> resources,
        String keptIn) {
    /**
     * @param lastOn its owner according to this disk, or else the node on which it was last in service; empty without one
     * @param unprotected true when that is another node, which left it running: no lease ends it there
     */
    public record Row(Tag tag, String kit, String lastOn, boolean unprotected, boolean starts, Message afterwards) {}

    public RecoveryView {
        dropped = List.copyOf(dropped);
        resources = List.copyOf(resources);
    }

    public static RecoveryView of(AdminReply.RecoveryPlan plan) {
        var held = plan.held();
        var recovered = plan.recovered();
        var survivor = recovered.nodes().values().iterator().next();
        var join = new Submission(new Command.Join(survivor.id(), survivor.incarnation() + 1), "", 0);
        var joined =
                ClusterMachine.apply(recovered, recovered.index() + 1, join).state();
        return new RecoveryView(
                held.cluster(),
                survivor.id(),
                plan.lastIndex(),
                plan.unconfirmed(),
                held.events().isEmpty() ? 0 : held.events().getLast().atMillis(),
                held.nodes().keySet().stream()
                        .filter(id -> !id.equals(survivor.id()))
                        .map(NodeId::value)
                        .toList(),
                held.store() == null ? "" : held.store().place(),
                held.resources().values().stream()
                        .map(resource -> row(resource, held, joined, survivor.id()))
                        .toList(),
                plan.keptIn());
    }

    private static Row row(Resource resource, ClusterState held, ClusterState joined, NodeId survivor) {
        var tag = resource.tag();
        var starts =
                resource.wanted() && survivor.equals(joined.placementOf(tag).owner());
        var placement = held.placementOf(tag);
        var owner = placement.owner();
        var last = held.lastOwners().get(tag);
        return new Row(
                tag,
                resource.kit(),
                Objects.toString(owner == null && last != null ? last.node() : owner, ""),
                owner != null
                        && placement.phase() == Phase.UNPROTECTED
                        && !owner.equals(survivor)
                        && (resource.wanted()
                                || held.statusOf(tag, owner).state().inService()),
                starts,
                starts ? Message.of("starts on {}", survivor) : whyNot(resource, joined, survivor));
    }

    private static Message whyNot(Resource resource, ClusterState joined, NodeId survivor) {
        var hierarchy = Hierarchies.of(joined, resource.tag());
        var replicated = hierarchy.members().stream()
                .filter(tag -> joined.data().containsKey(tag)
                        || joined.replicationOf(tag).isOn())
                .findFirst();
        if (resource.wanted() && replicated.isPresent() && hierarchy.isExtendedTo(survivor, joined.resources())) {
            return Message.of(
                    "waits, because its data may lack writes. Next: ark data accept {} {}", replicated.get(), survivor);
        }
        var obstacle = Candidates.obstacle(joined, hierarchy, survivor);
        return resource.wanted() && obstacle != null
                ? Message.of("cannot start on {}: {}", survivor, obstacle)
                : Message.of("stays out of service");
    }
}
