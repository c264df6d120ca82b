package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.Timing;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.TimingChange;
import java.util.List;
import java.util.stream.Stream;

/** Changes of the cluster itself: their progress, and those that wait for something. */
public final class ReconfigurationView {
    private ReconfigurationView() {}

    /** Until the cluster uses this timing and accepts the next change. */
    public static Progress timing(ClusterSnapshot snapshot, Timing wanted) {
        var change = snapshot.state().reconfiguration().timing();
        if (change != null && change.to().equals(wanted)) {
            return new Progress.Going(text(snapshot, change));
        }
        if (snapshot.state().timing().equals(wanted)) {
            return new Progress.Done(Message.of(
                    "the cluster uses {}. Next: write that into ark.timing in the configuration of each node",
                    wanted.words()));
        }
        return new Progress.Failed(snapshot.state().events().reversed().stream()
                .filter(e -> e.subject().equals(snapshot.state().cluster()) && e.severity() == Severity.WARNING)
                .findFirst()
                .map(ClusterEvent::text)
                .orElse("another command has changed the timing. Next: ark events"));
    }

    private static Message text(ClusterSnapshot snapshot, TimingChange change) {
        return switch (change.stage()) {
            case PROPOSED ->
                Message.of(
                        "a change of the timing to {} waits for {}",
                        change.to().words(),
                        unanswered(snapshot, change).isEmpty()
                                ? Message.of("the last change of voters to be confirmed")
                                : Message.of("the answer of {}", Names.of(unanswered(snapshot, change))));
            case UNCONFIRMED ->
                Message.of(
                        "the cluster uses {}; waiting until leases by the previous timing have run out",
                        change.to().words());
        };
    }

    private static List<String> unanswered(ClusterSnapshot snapshot, TimingChange change) {
        return snapshot.state().nodes().values().stream()
                .filter(n -> n.presence().mayAct())
                .map(ClusterNode::id)
                .filter(id -> !change.agreed().contains(id))
                .map(Object::toString)
                .toList();
    }

    /** Changes that are not finished, with the command that ends them. */
    static List<Problem> unfinished(ClusterSnapshot snapshot) {
        var state = snapshot.state();
        return Stream.ofNullable(state.reconfiguration().timing())
                .filter(change -> change.stage() == TimingChange.Stage.PROPOSED)
                .map(change -> Problem.warning(
                        state.cluster(),
                        text(snapshot, change),
                        Message.of(
                                "ark node list; to withdraw it: ark cluster set timing {}", command(state.timing()))))
                .toList();
    }

    private static String command(Timing timing) {
        return "heartbeat=" + timing.heartbeatMillis() + "ms lease=" + timing.leaseMillis() + "ms fence="
                + timing.fenceMillis() + "ms drift=" + timing.driftPpm() / 1e6;
    }
}
