package io.genericark.shell.view;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.health.ClusterView;
import io.genericark.core.placement.StopRequest;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Optional;

/** What views say about a resource that an operator has stopped. Pure. */
public final class Stops {
    private Stops() {}

    /** Who has stopped the resource, when and why, for its row. Empty while it still runs, and if the cluster has no record. */
    static Optional<Message> note(ClusterSnapshot snapshot, Tag tag) {
        return request(snapshot, tag)
                .map(stop -> withReason(Message.of("stopped by {} {}", stop.by(), age(snapshot, stop)), stop));
    }

    /** The same as a sentence. */
    static Optional<Message> sentence(ClusterSnapshot snapshot, Tag tag) {
        return request(snapshot, tag)
                .map(stop ->
                        withReason(Message.of("{} was stopped by {} {}", tag, stop.by(), age(snapshot, stop)), stop));
    }

    static Optional<StopRequest> request(ClusterSnapshot snapshot, Tag tag) {
        return Optional.ofNullable(snapshot.state().policies().stops().get(tag))
                .filter(_ -> snapshot.stateOf(tag) == ResourceState.OSU);
    }

    private static Message age(ClusterSnapshot snapshot, StopRequest stop) {
        return DurationText.ago(snapshot.millisSince(stop.atMillis()));
    }

    private static Message withReason(Message text, StopRequest stop) {
        return stop.reason().isEmpty() ? text : Message.of("{}: {}", text, Message.literal(stop.reason()));
    }

    /** What keeps running of the service of a stopped resource, and how to stop that too. Empty if nothing does. */
    public static Optional<Message> rest(ClusterState state, Tag tag) {
        var view = ClusterView.withoutClock(state);
        var service = Hierarchies.of(state, tag);
        var running = service.members().stream()
                .filter(member -> view.isWanted(member) && view.stateOf(member).inService())
                .toList();
        return running.isEmpty() || view.isWanted(tag)
                ? Optional.empty()
                : Optional.of(Message.of(
                        "still in service on {}: {}. To stop the whole service: ark resource stop {} --service",
                        state.placementOf(tag).owner(),
                        Names.of(running),
                        service.name()));
    }
}
