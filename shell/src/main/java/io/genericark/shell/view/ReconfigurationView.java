package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.Timing;
import io.genericark.core.health.ChangeProblems;

/** The progress of a change of timing. */
public final class ReconfigurationView {
    private ReconfigurationView() {}

    /** The progress of a timing change, which is done when the cluster uses this timing and accepts the next change. */
    public static Progress timing(ClusterSnapshot snapshot, Timing wanted) {
        var change = snapshot.state().reconfiguration().timing();
        if (change != null && change.to().equals(wanted)) {
            return new Progress.Going(ChangeProblems.progress(snapshot.state(), change));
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
                .orElse("another command has changed the timing. Next: ark history events"));
    }
}
