package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.definition.Group;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.stream.Stream;

/** The commands that stop groups or whole services, and their progress. */
record GroupStop(List<Group> groups) {
    static GroupStop ofServices(ClusterState state, List<Hierarchy> services) {
        return new GroupStop(
                services.stream().map(service -> Group.of(state, service)).toList());
    }

    /** A group stops with its lowest members, but the audit must name it too. */
    List<Command> commands(String reason) {
        return groups.stream()
                .flatMap(GroupStop::named)
                .distinct()
                .<Command>map(tag -> new Command.Remove(tag, reason))
                .toList();
    }

    Progress progress(CommandSubmitter submitter, ClusterSnapshot snapshot) {
        return Progress.all(groups.stream()
                .map(group -> named(group)
                        .map(tag -> submitter.stopProgress(snapshot, tag))
                        .reduce((earlier, later) -> earlier instanceof Progress.Done ? later : earlier)
                        .orElseThrow())
                .toList());
    }

    private static Stream<Tag> named(Group group) {
        return Stream.concat(group.lowest().stream(), Stream.of(group.name())).distinct();
    }
}
