package io.genericark.shell.dryrun;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A running resource that commands would take out of service, although the user has not named it and nothing that was named needs it. It is
 * found with a {@link DryRun}, so it needs no rule for any one command. Pure.
 */
public record Bystander(Tag tag, Fate fate) {
    /** What happens to the resource, worst first. */
    public enum Fate {
        DELETED,
        STOPPED,
        RESTARTED,
        MOVED
    }

    /** The bystanders of these commands, in this order. What is under way already does not count. */
    public static List<Bystander> of(ClusterState state, Collection<Tag> named, List<Command> commands, long atMillis) {
        var others = Hierarchies.runningApartFrom(state, state.resources().keySet(), named);
        if (others.isEmpty()) {
            return List.of();
        }
        var before = new DryRun(state, atMillis).finishMoves().state();
        others.removeIf(tag -> before.placementOf(tag).phase() != Phase.PLACED);
        var dryRun = new DryRun(before, atMillis);
        var released = new HashSet<Tag>();
        for (var command : commands) {
            var now = dryRun.submit(command).state();
            others.stream()
                    .filter(tag -> now.resources().containsKey(tag)
                            && (now.placementOf(tag).phase() == Phase.RELEASING || !PausedParts.isToRun(now, tag)))
                    .forEach(released::add);
            dryRun.finishMoves();
        }
        return others.stream()
                .flatMap(tag ->
                        fate(tag, before, dryRun.state(), released).map(fate -> new Bystander(tag, fate)).stream())
                .toList();
    }

    private static Optional<Fate> fate(Tag tag, ClusterState before, ClusterState after, Set<Tag> released) {
        var resource = after.resources().get(tag);
        if (resource == null) {
            return Optional.of(Fate.DELETED);
        }
        var owner = after.placementOf(tag).owner();
        if (!resource.wanted() || owner == null) {
            return Optional.of(Fate.STOPPED);
        }
        if (!Objects.equals(owner, before.placementOf(tag).owner())) {
            return Optional.of(Fate.MOVED);
        }
        return released.contains(tag) ? Optional.of(Fate.RESTARTED) : Optional.empty();
    }

    /** One sentence for all that have the same fate, worst first. */
    public static List<Message> messages(List<Bystander> all) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        Bystander::fate,
                        () -> new EnumMap<>(Fate.class),
                        Collectors.mapping(Bystander::tag, Collectors.toList())))
                .entrySet()
                .stream()
                .map(each -> message(each.getKey(), each.getValue()))
                .toList();
    }

    private static Message message(Fate fate, List<Tag> tags) {
        var names = Message.words(tags);
        var one = tags.size() == 1;
        return switch (fate) {
            case DELETED ->
                Message.of(
                        one ? "this also deletes {}, which is running" : "this also deletes {}, which are running",
                        names);
            case STOPPED ->
                Message.of(
                        one ? "this also stops {}, which is running" : "this also stops {}, which are running", names);
            case RESTARTED ->
                Message.of(
                        one ? "this also restarts {}, which is running" : "this also restarts {}, which are running",
                        names);
            case MOVED ->
                Message.of(
                        one ? "this also moves {}, which is running" : "this also moves {}, which are running", names);
        };
    }
}
