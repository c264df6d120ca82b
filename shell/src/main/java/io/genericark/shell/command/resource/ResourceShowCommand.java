package io.genericark.shell.command.resource;

import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.render.ResourceText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = "Shows everything the cluster knows about a resource.")
final class ResourceShowCommand extends Subcommand implements Callable<Integer> {
    /**
     * The resource with its surroundings.
     *
     * @param restoredWith all parameters that it runs with, if others are configured now; otherwise empty
     */
    private record Shown(
            Resource definition,
            SortedMap<String, String> restoredWith,
            SortedMap<NodeId, ResourceStatus> states,
            SortedSet<Tag> parents,
            SortedSet<Tag> children,
            FailoverPolicy failover,
            Colocation colocation,
            ReplicationPolicy replication,
            Tracking tracking) {}

    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Override
    public Integer call() {
        var snapshot = snapshot();
        var resource = Lookup.resource(snapshot, tag);
        print(
                () -> banner(snapshot)
                        + ResourceText.of(
                                snapshot,
                                resource,
                                parameters(resource.kit()),
                                PolicyTable.differences(snapshot.state(), resource),
                                page()),
                () -> Json.document("ark.resource/1", snapshot, "resource", shown(snapshot, resource)),
                () -> List.of(tag.value()));
        return 0;
    }

    /** The parameters that a kit declares; empty if this node lacks the kit. */
    private List<Parameter> parameters(String kit) {
        try {
            return ark().node().kitsFor(kit).kits().stream()
                    .filter(each -> each.name().equals(kit))
                    .flatMap(each -> each.parameters().stream())
                    .toList();
        } catch (CommandFailure e) {
            if (e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            printErr("note: the defaults of kit {} are not shown: {}", kit, e.message());
            return List.of();
        }
    }

    private static Shown shown(ClusterSnapshot snapshot, Resource resource) {
        var states = new TreeMap<NodeId, ResourceStatus>();
        resource.priorities()
                .keySet()
                .forEach(n -> states.put(n, snapshot.state().statusOf(resource.tag(), n)));
        return new Shown(
                resource,
                snapshot.state()
                        .placementOf(resource.tag())
                        .restoredWith()
                        .getOrDefault(resource.tag(), new TreeMap<>()),
                states,
                Hierarchies.parents(snapshot.state(), resource.tag()),
                Hierarchies.children(snapshot.state(), resource.tag()),
                snapshot.state().policies().rules().failoverOf(resource.tag()),
                snapshot.state().policies().rules().colocationOf(resource.tag()),
                snapshot.state().replicationOf(resource.tag()).policy(),
                snapshot.state().trackingOf(resource.tag()));
    }
}
