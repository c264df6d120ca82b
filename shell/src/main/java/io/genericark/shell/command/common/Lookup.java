package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;

/** Finds resources and nodes by name; a missing one is a {@link CommandFailure} that says what exists. */
public final class Lookup {
    private Lookup() {}

    public static Resource resource(ClusterSnapshot snapshot, Tag tag) {
        var resource = snapshot.state().resources().get(tag);
        if (resource == null && snapshot.state().isServiceName(tag)) {
            throw Exit.NOT_FOUND.failure(
                    "{} is a service. Next: name one of its resources: {}",
                    tag,
                    Message.words(service(snapshot, tag).members()));
        }
        if (resource == null) {
            throw Exit.NOT_FOUND.failure("there is no resource {}. Next: ark resource list", tag);
        }
        return resource;
    }

    /** The service of this resource, or the one with this name. */
    public static Hierarchy service(ClusterSnapshot snapshot, Tag tag) {
        if (!snapshot.state().isServiceName(tag)) {
            resource(snapshot, tag);
        }
        return Hierarchies.of(snapshot.state(), tag);
    }

    /** The tag itself; for the name of a service, its topmost resource that is to run. */
    public static Tag top(ClusterSnapshot snapshot, Tag tag) {
        var state = snapshot.state();
        return state.isServiceName(tag) ? Hierarchies.wantedTop(state, Hierarchies.of(state, tag)) : tag;
    }

    /** The services of these resources, each once. */
    public static List<Hierarchy> services(ClusterSnapshot snapshot, List<Tag> tags) {
        return tags.stream().map(tag -> service(snapshot, tag)).distinct().toList();
    }

    public static ClusterNode node(ClusterSnapshot snapshot, NodeId id) {
        var node = snapshot.state().nodes().get(id);
        if (node == null) {
            throw Exit.NOT_FOUND.failure(
                    "there is no node {}; the nodes are {}",
                    id,
                    Message.words(snapshot.state().nodes().keySet()));
        }
        return node;
    }
}
