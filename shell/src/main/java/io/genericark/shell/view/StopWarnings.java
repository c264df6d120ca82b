package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.messages.MessageCatalogue;
import java.util.List;
import java.util.Set;

/** What went wrong while a command stopped resources, although it has reached its goal: a forced release, or a killed process. Pure. */
public final class StopWarnings {
    /** The numbers of "is out of service", which has the warning of a remove, and of "has failed", which has its failure. */
    private static final Set<String> ABOUT_A_STOP =
            Set.of(MessageId.RESOURCE_OUT_OF_SERVICE.number(), MessageId.RESOURCE_FAILED.number());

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
                .filter(event -> affected.contains(event.subject()))
                .filter(event -> ABOUT_A_STOP.contains(MessageCatalogue.numberOf(event.message())))
                .filter(event -> !isAboutAStart(state, event))
                .toList();
    }

    /**
     * Whether an "is out of service" event comes from an interrupted start. The resource then comes into service without a
     * release in between.
     */
    private static boolean isAboutAStart(ClusterState state, ClusterEvent event) {
        var tag = new Tag(event.subject());
        var owner = state.placementOf(tag).owner();
        var service = Hierarchies.of(state, tag).name().value();
        return is(event, MessageId.RESOURCE_OUT_OF_SERVICE)
                && owner != null
                && state.statusOf(tag, owner).state().inService()
                && state.events().stream()
                        .filter(later -> later.index() >= event.index()
                                && later.subject().equals(service))
                        .noneMatch(later -> is(later, MessageId.SERVICE_OUT_OF_SERVICE));
    }

    private static boolean is(ClusterEvent event, MessageId id) {
        return id.number().equals(MessageCatalogue.numberOf(event.message()));
    }
}
