package io.genericark.shell.definition;

import io.genericark.core.Tag;
import io.genericark.core.command.Command.Restart;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.Collection;
import java.util.List;

/** The fewest commands that restart some resources of one service. Pure. */
public final class Restarts {

    private Restarts() {}

    public static List<Restart> of(ClusterState state, Collection<Tag> tags, String reason) {
        var lowest = tags.stream()
                .distinct()
                .filter(tag -> state.isServiceName(tag)
                        || Hierarchies.withDescendants(state, tag).stream()
                                .noneMatch(below -> !below.equals(tag) && tags.contains(below)))
                .toList();
        var whole =
                lowest.stream().filter(tag -> !PausedParts.canPause(state, tag)).findFirst();
        return whole.map(List::of).orElse(lowest).stream()
                .map(tag -> Restart.ofPart(state, tag, reason))
                .toList();
    }
}
