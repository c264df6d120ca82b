package io.genericark.core.placement;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a hierarchy, as committed.
 *
 * @param owner null when {@code OUT}
 * @param incarnation the incarnation of the owner; any other incarnation owns nothing. 0 when {@code OUT} or {@code UNPROTECTED}
 * @param epoch the fencing token: a new one with every placement, never reused
 * @param next the node that gets the hierarchy after its release; null when none is chosen yet
 * @param cause why it is where it is, in one sentence
 * @param failedOn nodes that could not keep it in service, with the reason; not tried again until cleared, unless no other
 *     node can take it
 * @param retries the retries on all nodes since it was last stable or requested
 * @param release the progress of its release
 * @param declined nodes, by incarnation, that an operator has not chosen: {@code AutomaticSwitchback} does not return there
 * @param restoredWith the parameters that resources run with, where others are configured by now
 * @param move the move that is being prepared, or was refused; null unless the phase is {@code PLACED}
 */
public record Placement(
        Phase phase,
        @Nullable NodeId owner,
        long incarnation,
        long epoch,
        @Nullable NodeId next,
        Message cause,
        long sinceMillis,
        SortedMap<NodeId, Message> failedOn,
        int retries,
        ReleaseProgress release,
        SortedMap<NodeId, Long> declined,
        SortedMap<Tag, SortedMap<String, String>> restoredWith,
        @Nullable PlannedMove move) {
    private static final long FIRST_PAUSE_MILLIS = 10_000;
    private static final long LONGEST_PAUSE_MILLIS = 600_000;

    public static final Placement NONE = new Placement(
            Phase.OUT,
            null,
            0,
            0,
            null,
            Message.of("never in service"),
            0,
            new TreeMap<>(),
            0,
            ReleaseProgress.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            null);

    public Placement {
        failedOn = Collections.unmodifiableSortedMap(new TreeMap<>(failedOn));
        declined = Collections.unmodifiableSortedMap(new TreeMap<>(declined));
        restoredWith = Collections.unmodifiableSortedMap(new TreeMap<>(restoredWith));
        if ((owner == null) != (phase == Phase.OUT)) {
            throw new IllegalStateException("a hierarchy has an owner exactly when it is not out: " + phase);
        }
    }

    /** True when this incarnation of this node owns the hierarchy. */
    public boolean isOwnedBy(NodeId node, long nodeIncarnation) {
        return node.equals(owner) && incarnation == nodeIncarnation;
    }

    /** The parameters that the resource runs with on this node, or would be restored with there. */
    public SortedMap<String, String> parametersOn(NodeId node, Resource resource) {
        var earlier = node.equals(owner) ? restoredWith.get(resource.tag()) : null;
        return earlier == null ? resource.parametersOn(node) : earlier;
    }

    public Placement placed(NodeId node, long nodeIncarnation, long newEpoch, Message why, long atMillis) {
        return new Placement(
                Phase.PLACED,
                node,
                nodeIncarnation,
                newEpoch,
                null,
                why,
                atMillis,
                failedOn,
                retries,
                release.next(),
                declined,
                new TreeMap<>(),
                null);
    }

    public Placement releasing(@Nullable NodeId target, Message why, long atMillis) {
        return withOwner(Phase.RELEASING, incarnation, epoch, target, why, atMillis);
    }

    /** Its owner has left it running without a lease: it belongs to no incarnation. */
    public Placement unprotected(Message why, long atMillis) {
        return withOwner(Phase.UNPROTECTED, 0, epoch, null, why, atMillis);
    }

    /** Its owner has it again, after it was unprotected or its release was called off, and runs it with the same parameters. */
    public Placement adopted(long nodeIncarnation, long newEpoch, Message why, long atMillis) {
        return withOwner(Phase.PLACED, nodeIncarnation, newEpoch, null, why, atMillis);
    }

    /** In another phase, with the same owner and with what is known about its run. */
    private Placement withOwner(
            Phase newPhase, long ownerIncarnation, long newEpoch, @Nullable NodeId target, Message why, long atMillis) {
        return new Placement(
                newPhase,
                owner,
                ownerIncarnation,
                newEpoch,
                target,
                why,
                atMillis,
                failedOn,
                retries,
                release,
                declined,
                restoredWith,
                null);
    }

    public Placement out(Message why, long atMillis) {
        return new Placement(
                Phase.OUT,
                null,
                0,
                epoch,
                null,
                why,
                atMillis,
                failedOn,
                retries,
                release.next(),
                declined,
                new TreeMap<>(),
                null);
    }

    public Placement under(long newEpoch) {
        return with(newEpoch, next, cause, failedOn, retries, release, declined, restoredWith);
    }

    /** The node that gets it next; null for the best one. */
    public Placement preferring(@Nullable NodeId target, Message why) {
        return with(epoch, target, why, failedOn, retries, release, declined, restoredWith);
    }

    public Placement because(Message why) {
        return preferring(next, why);
    }

    public Placement failedOn(NodeId node, Message reason) {
        return withFailures(SortedMaps.with(failedOn, node, reason));
    }

    public Placement cleared(NodeId node) {
        return withFailures(SortedMaps.without(failedOn, node));
    }

    /** The same placement without its failures and retries. */
    public Placement forgetting() {
        return with(epoch, next, cause, new TreeMap<>(), 0, release, declined, restoredWith);
    }

    /** Out of service, and every node may be tried again. */
    public Placement triedAgain(Message why) {
        return with(epoch, next, why, new TreeMap<>(), retries + 1, release, declined, restoredWith);
    }

    public Placement withFailures(Map<NodeId, Message> failures) {
        return with(epoch, next, cause, new TreeMap<>(failures), retries, release, declined, restoredWith);
    }

    public Placement with(ReleaseProgress progress) {
        return with(epoch, next, cause, failedOn, retries, progress, declined, restoredWith);
    }

    /** Automatic switchback does not return to these incarnations. */
    public Placement declining(SortedMap<NodeId, Long> nodes) {
        return with(epoch, next, cause, failedOn, retries, release, nodes, restoredWith);
    }

    /** The owner runs the resource with these parameters, which are kept only where they differ from the configured ones. */
    public Placement running(Tag tag, SortedMap<String, String> parameters, SortedMap<String, String> configured) {
        var differing = parameters.equals(configured)
                ? SortedMaps.without(restoredWith, tag)
                : SortedMaps.with(restoredWith, tag, parameters);
        return with(epoch, next, cause, failedOn, retries, release, declined, differing);
    }

    /** One placement for the resources of both, which have the same owner and are in the same phase. */
    public Placement joined(Placement other) {
        var both = new TreeMap<>(other.restoredWith);
        both.putAll(restoredWith);
        return with(epoch, next, cause, failedOn, retries, release.joined(other.release), declined, both);
    }

    /** With the same owner, in the same phase. */
    private Placement with(
            long newEpoch,
            @Nullable NodeId target,
            Message why,
            SortedMap<NodeId, Message> failures,
            int newRetries,
            ReleaseProgress progress,
            SortedMap<NodeId, Long> notChosen,
            SortedMap<Tag, SortedMap<String, String>> parameters) {
        return new Placement(
                phase,
                owner,
                incarnation,
                newEpoch,
                target,
                why,
                sinceMillis,
                failures,
                newRetries,
                progress,
                notChosen,
                parameters,
                newEpoch == epoch ? move : null);
    }

    public Placement planning(@Nullable PlannedMove planned) {
        return new Placement(
                phase,
                owner,
                incarnation,
                epoch,
                next,
                cause,
                sinceMillis,
                failedOn,
                retries,
                release,
                declined,
                restoredWith,
                planned);
    }

    /** The move that nodes are preparing now. */
    public Optional<PlannedMove> preparing() {
        return Optional.ofNullable(move).filter(PlannedMove::isPreparing);
    }

    public boolean remembersFailures() {
        return !failedOn.isEmpty() || retries > 0;
    }

    /** The pause before the next retry of a hierarchy that failed on every node: twice as long each time. */
    public long pauseMillis() {
        return pauseMillis(retries);
    }

    /** The pause after this many retries. */
    public static long pauseMillis(int retries) {
        return Math.min(FIRST_PAUSE_MILLIS << Math.min(retries, 6), LONGEST_PAUSE_MILLIS);
    }
}
