package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.dryrun.Step;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Calls a service by the application that the user has typed. The cluster calls it by its first root, which is another application if
 * several share a resource. Pure.
 */
public record TypedNames(ClusterState state, List<Tag> tags) {
    /** The decisions whose first value is the name of a whole service. */
    private static final Set<MessageId> OF_A_SERVICE = EnumSet.of(
            MessageId.PREPARING_MOVE,
            MessageId.SERVICE_BEING_STOPPED,
            MessageId.SERVICE_OUT_OF_SERVICE,
            MessageId.SERVICE_MOVED,
            MessageId.SERVICE_IN_SERVICE);

    /** The first root that was typed, or else the service's own name. */
    public Tag of(Hierarchy service) {
        return tags.stream().filter(service.roots()::contains).findFirst().orElse(service.name());
    }

    List<Step> in(List<Step> steps) {
        return steps.stream()
                .map(step -> new Step(step.kind(), in(step.text())))
                .toList();
    }

    private Message in(Message text) {
        if (!OF_A_SERVICE.contains(text.id())) {
            return text;
        }
        var values = new ArrayList<>(text.values());
        tags.stream()
                .filter(state.resources()::containsKey)
                .map(tag -> Hierarchies.of(state, tag))
                .filter(service -> service.roots().stream()
                        .anyMatch(root -> root.value().equals(values.getFirst().text())))
                .map(this::of)
                .filter(tags::contains)
                // a stopped application stays stopped while its service moves or restarts
                .filter(root -> text.id() != MessageId.SERVICE_IN_SERVICE || isWanted(root))
                .findFirst()
                .ifPresent(root -> values.set(0, Message.literal(root.value())));
        return text.withValues(values);
    }

    private boolean isWanted(Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.wanted();
    }
}
