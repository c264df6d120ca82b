package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.replica.CopyStatus;
import io.genericark.core.replication.Replication;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The copies of replicated data, on each node that their resource is extended to. */
public final class DataView {
    /** The state that is shown for a copy that no check has reported. */
    public static final String UNKNOWN = "unknown";

    /**
     * @param state a {@link DataState#word}, or {@link #UNKNOWN}
     * @param sinceMillis 0 when it is unknown
     * @param role a {@link CopyStatus.Role#word}; empty unless the resource has a replication policy
     * @param lag how far it is behind the primary, in {@code unit}; null when that is not known
     * @param replayLag how far its queries are behind; null when that is not known
     */
    public record Copy(
            Tag tag,
            NodeId node,
            boolean isOwner,
            String state,
            long sinceMillis,
            String why,
            String next,
            String role,
            @Nullable Long lag,
            @Nullable Long replayLag,
            String unit) {
        Copy(Tag tag, NodeId node, boolean isOwner, String state, long sinceMillis, String why, String next) {
            this(tag, node, isOwner, state, sinceMillis, why, next, "", null, null, "");
        }

        public boolean current() {
            return state.equals(DataState.CURRENT.word());
        }
    }

    private DataView() {}

    public static List<Copy> of(ClusterState state) {
        var reported = state.resources().values().stream()
                .filter(resource -> state.data().containsKey(resource.tag()))
                .flatMap(resource -> resource.priorities().keySet().stream().map(node -> copy(state, resource, node)));
        return Stream.concat(reported, replicated(state).stream()).toList();
    }

    static List<Copy> replicated(ClusterState state) {
        return CopyStatus.all(state).stream()
                .map(status -> copy(status, note(status, state.replicationOf(status.tag()))))
                .toList();
    }

    /**
     * The note about a copy. A silent primary may have written much more than it has reported, because it reports only news
     * about its standbys.
     */
    private static Message note(CopyStatus status, Replication replication) {
        var position = replication.report().position();
        return status.isSilentPrimary(replication) && replication.isReported()
                ? Message.of(
                        "it was the last primary; it reported offset {} of epoch {} at {}, and may have written more",
                        position.offset(),
                        position.epoch(),
                        Instant.ofEpochSecond(replication.reportedMillis() / 1_000))
                : status.note();
    }

    private static Copy copy(CopyStatus status, Message note) {
        var state = status.state() == null ? UNKNOWN : status.state().word();
        var isPrimary = status.role() == CopyStatus.Role.PRIMARY;
        return new Copy(
                status.tag(),
                status.node(),
                isPrimary,
                state,
                0,
                note.text(),
                "",
                status.role().word(),
                status.lag(),
                status.replayLag(),
                status.unit());
    }

    private static Copy copy(ClusterState state, Resource resource, NodeId node) {
        var tag = resource.tag();
        var known = state.dataOf(tag);
        var copy = known.copies().get(node);
        var isOwner = node.equals(state.placementOf(tag).owner());
        return copy == null
                ? new Copy(tag, node, isOwner, UNKNOWN, 0, "", "")
                : new Copy(
                        tag,
                        node,
                        isOwner,
                        copy.state().word(),
                        known.sinceMillis().getOrDefault(node, 0L),
                        copy.why(),
                        copy.next());
    }
}
