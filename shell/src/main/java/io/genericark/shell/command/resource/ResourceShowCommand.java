package io.genericark.shell.command.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Found;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Unset;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.ResourceText;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = "Shows everything the cluster knows about a resource.")
final class ResourceShowCommand implements Callable<Integer> {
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
            Colocation colocation) {}

    private final Ark ark;

    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Unset.TAG;

    ResourceShowCommand(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Integer call() {
        var look = ark.node().look();
        var resource = Found.resource(look, tag);
        ark.print(
                () -> ark.banner(look) + ResourceText.of(look, resource),
                () -> Json.document("ark.resource/1", look, "resource", shown(look, resource)),
                () -> List.of(tag.value()));
        return 0;
    }

    private static Shown shown(ClusterSnapshot look, Resource resource) {
        var states = new TreeMap<NodeId, ResourceStatus>();
        resource.priorities().keySet().forEach(n -> states.put(n, look.state().statusOf(resource.tag(), n)));
        return new Shown(
                resource,
                look.state().placementOf(resource.tag()).restoredWith().getOrDefault(resource.tag(), new TreeMap<>()),
                states,
                Hierarchies.parents(look.state(), resource.tag()),
                Hierarchies.children(look.state(), resource.tag()),
                look.state().policies().rules().failoverOf(resource.tag()),
                look.state().policies().rules().colocationOf(resource.tag()));
    }
}
