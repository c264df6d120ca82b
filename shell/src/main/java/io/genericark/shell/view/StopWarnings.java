package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;

/** What went wrong while a command stopped resources, although it has reached its goal: a forced release, or a killed process. Pure. */
public final class StopWarnings {
    private StopWarnings() {}

    /**
     * Finds them among the events since the command.
     *
     * @param index the log index of the command
     * @param caused the command's own events, which name the services that it affects
     */
    public static List<ClusterEvent> since(ClusterState state, long index, List<ClusterEvent> caused) {
        var affected = caused.stream()
                .map(event -> new Tag(event.subject()))
                .filter(state.resources()::containsKey)
                .flatMap(tag -> Hierarchies.of(state, tag).members().stream())
                .map(Tag::value)
                .toList();
        return state.events().stream()
                .filter(event -> event.index() > index && event.severity() != Severity.INFO)
                .filter(event -> affected.contains(event.subject()) && isBeforeItsNextStart(state, event))
                .toList();
    }

    private static boolean isBeforeItsNextStart(ClusterState state, ClusterEvent event) {
        var tag = new Tag(event.subject());
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        var runs = placement.phase() == Phase.PLACED
                && owner != null
                && state.statusOf(tag, owner).state().inService();
        return !runs || event.atMillis() <= placement.sinceMillis();
    }
}
