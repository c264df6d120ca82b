package io.genericark.shell.command.page;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.SetMode;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.time.Duration;
import java.util.List;

/** The services that a forced drain has taken off a node. The command ends when the node is empty, but clients wait for their start. */
record DrainedServices(NodeAccess access, ClusterSnapshot before, NodeId node) {
    private static final long LONGEST_MILLIS = Duration.ofMinutes(2).toMillis();
    private static final long CHECK_EVERY_MILLIS = 200;

    /** Blocks until each runs elsewhere, and says where. Fails if one does not. */
    Message await() {
        var tags = tags();
        var end = Time.SYSTEM.nowMillis() + LONGEST_MILLIS;
        while (true) {
            var now = access.bareSnapshot();
            var progress = Progress.all(tags.stream()
                    .map(tag -> Progress.toWholeService(now, tag, null))
                    .toList());
            switch (progress) {
                case Progress.Done(Message text) -> {
                    return text;
                }
                case Progress.Failed(Message text) ->
                    throw Exit.FAILED.failure("{}\n{}", Message.of("no resources are left on {}", node), text);
                case Progress.Going(Message text) -> pause(end, text);
            }
        }
    }

    /** Without those that stop, as the plan has said. */
    private List<Tag> tags() {
        var state = before.state();
        var after = Plans.afterMoves(before, new SetMode(node, NodeMode.STANDBY, Drain.FORCED));
        return Hierarchies.all(state).stream()
                .filter(service -> node.equals(state.placementOf(service.key()).owner()))
                .filter(service -> after.placementOf(service.key()).owner() != null)
                .map(Hierarchy::name)
                .toList();
    }

    private static void pause(long end, Message progress) {
        if (Time.SYSTEM.nowMillis() >= end) {
            throw Exit.WAITED_TOO_LONG.failure(
                    "not done after {}: {}. The cluster continues. Next: ark status, ark history events -f",
                    DurationText.text(LONGEST_MILLIS),
                    progress);
        }
        try {
            Time.SYSTEM.pause(CHECK_EVERY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }
}
