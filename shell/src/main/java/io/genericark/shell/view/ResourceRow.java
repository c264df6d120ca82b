package io.genericark.shell.view;

import io.genericark.admin.NodeReport;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.StopRequest;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A resource as views show it.
 *
 * @param state ISP, ISU, OSU, OSF or ILLSTATE, on the node that owns it
 * @param on the owner of its hierarchy; empty = none
 * @param checkedMillisAgo -1 = not known
 * @param running the action that runs now, when the answering node knows
 * @param doing {@code being restored}, {@code being removed}, {@code unprotected}, {@code returns to NODE in 5m}, or empty
 * @param priorities the nodes it is extended to
 * @param depth how deep in the hierarchy; 0 = a root
 * @param stop who has stopped it; null unless it is out of service for that reason
 * @param stopped the same as a text, or empty
 */
public record ResourceRow(
        String tag,
        String kit,
        String id,
        String goal,
        String monitoring,
        String state,
        String on,
        long sinceMillisAgo,
        long checkedMillisAgo,
        String running,
        Message doing,
        String note,
        int depth,
        List<String> children,
        Map<String, Integer> priorities,
        @Nullable StopRequest stop,
        Message stopped) {
    private static final Message NOTHING = Message.of("");

    public ResourceRow {
        children = List.copyOf(children);
        priorities = new TreeMap<>(priorities);
    }

    static ResourceRow of(ClusterSnapshot snapshot, Resource resource, int depth) {
        var tag = resource.tag();
        var placement = snapshot.state().placementOf(tag);
        var owner = placement.owner();
        var status = owner == null ? ResourceStatus.OUT : snapshot.state().statusOf(tag, owner);
        var local = snapshot.local(tag);
        var priorities = new TreeMap<String, Integer>();
        resource.priorities().forEach((node, priority) -> priorities.put(node.value(), priority));
        return new ResourceRow(
                tag.value(),
                resource.kit(),
                resource.id(),
                resource.goal().name(),
                resource.monitoring().name(),
                snapshot.stateOf(tag).name(),
                Objects.toString(owner, ""),
                snapshot.millisSince(status.sinceMillis()),
                snapshot.checkedMillisAgo(tag),
                local.map(NodeReport.LocalReport::running).orElse(""),
                doing(snapshot, tag),
                note(snapshot, tag, status),
                depth,
                Hierarchies.children(snapshot.state(), tag).stream()
                        .map(Tag::value)
                        .toList(),
                priorities,
                Stops.request(snapshot, tag).orElse(null),
                Stops.note(snapshot, tag).orElse(NOTHING));
    }

    private static Message doing(ClusterSnapshot snapshot, Tag tag) {
        var phase = snapshot.state().placementOf(tag).phase();
        var in = snapshot.stateOf(tag).inService();
        if (snapshot.stateOf(tag) == ResourceState.ILLSTATE) {
            return NOTHING; // its note says what is known
        }
        if (phase == Phase.UNPROTECTED) {
            return Message.of("unprotected");
        }
        if (phase == Phase.RELEASING) {
            return in ? Message.of("being removed") : NOTHING;
        }
        if (!in
                && ServiceProblems.failedInMaintenance(snapshot.view(), Hierarchies.of(snapshot.state(), tag))
                        .isPresent()) {
            return NOTHING;
        }
        var state = snapshot.state();
        var retry = snapshot.view().millisToRetry(tag);
        if (retry >= 0) {
            return Message.of("next retry {}", DurationText.in(retry));
        }
        var missing = PausedParts.failed(state, Hierarchies.of(state, tag)).stream()
                .filter(part -> !part.equals(tag)
                        && PausedParts.affectedBy(state, List.of(part)).contains(tag))
                .toList();
        if (!in && !missing.isEmpty()) {
            return Message.of("waits for {}", Message.words(missing));
        }
        if (phase == Phase.PLACED && PausedParts.isToRun(state, tag) != in) {
            return Message.of(in ? "being removed" : "being restored");
        }
        return tag.equals(Hierarchies.of(snapshot.state(), tag).top()) ? switchback(snapshot, tag) : NOTHING;
    }

    private static Message switchback(ClusterSnapshot snapshot, Tag tag) {
        return snapshot.view()
                .countdown(tag)
                .filter(_ -> snapshot.state().placementOf(tag).phase() == Phase.PLACED)
                .map(countdown -> Message.of(
                        "returns to {} {}",
                        countdown.node(),
                        DurationText.in(snapshot.view().millisLeft(countdown))))
                .orElse(NOTHING);
    }

    private static String note(ClusterSnapshot snapshot, Tag tag, ResourceStatus status) {
        var local = snapshot.local(tag).map(NodeReport.LocalReport::reason).orElse("");
        return local.isEmpty() ? status.note() : local;
    }
}
