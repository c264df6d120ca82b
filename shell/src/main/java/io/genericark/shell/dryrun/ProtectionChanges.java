package io.genericark.shell.dryrun;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.protection.Protection;
import io.genericark.core.protection.Protections;
import io.genericark.core.protection.Reason;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.List;

/**
 * What a plan adds to its steps: the services whose protection it ends, and the changed parameters that its moves apply. Pure.
 *
 * @param warnings one for each service that is protected before, and is not afterwards
 */
public record ProtectionChanges(List<Message> warnings, List<Message> notes) {
    public ProtectionChanges {
        warnings = List.copyOf(warnings);
        notes = List.copyOf(notes);
    }

    /** The changes of these commands, in this order. What is under way already does not count. */
    public static ProtectionChanges of(ClusterState state, List<Command> commands, long atMillis) {
        var before = new DryRun(state, atMillis).finishMoves().state();
        var dryRun = new DryRun(before, atMillis);
        commands.forEach(command -> dryRun.submit(command).finishMoves());
        return between(before, dryRun.state());
    }

    public static ProtectionChanges between(ClusterState before, ClusterState after) {
        return new ProtectionChanges(ended(before, after), applied(before, after));
    }

    /** Leaves out a service that stops or loses its last standby, of which an {@link Impact} warns. */
    private static List<Message> ended(ClusterState before, ClusterState after) {
        var earlier = Protections.of(before);
        var ended = new ArrayList<Message>();
        for (var service : Protections.of(after).services().values()) {
            if (service.verdict() instanceof Protection.NotProtected not
                    && not.reason() != Reason.NOT_RUNNING
                    && wasProtected(before, earlier, service.name())
                    && !Impact.losesFailover(before, after, service.hierarchy())) {
                ended.add(Message.of("this ends the protection of {}: {}", service.name(), not.why()));
            }
        }
        return ended;
    }

    private static boolean wasProtected(ClusterState before, Protections earlier, Tag tag) {
        return before.knows(tag)
                && earlier.of(Hierarchies.of(before, tag))
                        .filter(service -> service.verdict() instanceof Protection.Protected)
                        .isPresent();
    }

    private static List<Message> applied(ClusterState before, ClusterState after) {
        var applied = new ArrayList<Message>();
        before.resources().forEach((tag, resource) -> {
            var pending = before.placementOf(tag).pendingParameters(resource);
            var next = after.resources().get(tag);
            if (!pending.isEmpty()
                    && next != null
                    && next.wanted()
                    && after.placementOf(tag).owner() != null
                    && !after.placementOf(tag).restoredWith().containsKey(tag)
                    && after.placementOf(tag).epoch() != before.placementOf(tag).epoch()) {
                applied.add(Message.of("this applies the changed {} of {}", Message.words(pending), tag));
            }
        });
        return applied;
    }
}
