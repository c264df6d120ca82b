package io.genericark.core.placement;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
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
 * @param givingWay which of those have only given way
 * @param retries the retries on all nodes since it was last stable or requested
 * @param release the progress of its release
 * @param declined nodes, by incarnation, that an operator has not chosen: {@code AutomaticSwitchback} does not return there
 * @param restoredWith the parameters that resources run with, where others are configured by now
 * @param move the move that is being prepared, or was refused; null unless the phase is {@code PLACED}
 * @param parts the resources that are restarted or retried while the others run
 */
@RecordBuilder
public record Placement(
        Phase phase,
        @Nullable NodeId owner,
        long incarnation,
        long epoch,
        @Nullable NodeId next,
        Message cause,
        long sinceMillis,
        SortedMap<NodeId, Message> failedOn,
        GivingWay givingWay,
        int retries,
        ReleaseProgress release,
        SortedMap<NodeId, Long> declined,
        SortedMap<Tag, SortedMap<String, String>> restoredWith,
        @Nullable PlannedMove move,
        Parts parts)
        implements PlacementBuilder.With {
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
            GivingWay.NONE,
            0,
            ReleaseProgress.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            null,
            Parts.NONE);

    public Placement {
        failedOn = Collections.unmodifiableSortedMap(new TreeMap<>(failedOn));
        givingWay = givingWay.among(failedOn.keySet());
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

    /** True when this node left the hierarchy running, and has no lease for it yet. */
    public boolean isUnprotectedOn(NodeId node) {
        return phase == Phase.UNPROTECTED && node.equals(owner);
    }

    /** The parameters that the resource runs with on this node, or would be restored with there. */
    public SortedMap<String, String> parametersOn(NodeId node, Resource resource) {
        var earlier = node.equals(owner) ? restoredWith.get(resource.tag()) : null;
        return earlier == null ? resource.parametersOn(node) : earlier;
    }

    /** The names of the parameters that were changed since the resource was restored. Its next restore applies them. */
    public SortedSet<String> pendingParameters(Resource resource) {
        var inForce = restoredWith.get(resource.tag());
        if (owner == null || inForce == null) {
            return Collections.emptySortedSet();
        }
        var next = resource.parametersOn(owner);
        var names = new TreeSet<>(next.keySet());
        names.addAll(inForce.keySet());
        names.removeIf(name -> Objects.equals(next.get(name), inForce.get(name)));
        return names;
    }

    public Placement placed(NodeId node, long nodeIncarnation, long newEpoch, Message why, long atMillis) {
        return entering(Phase.PLACED, why, atMillis)
                .owner(node)
                .incarnation(nodeIncarnation)
                .epoch(newEpoch)
                .release(release.next())
                .restoredWith(new TreeMap<>())
                .build();
    }

    public Placement releasing(@Nullable NodeId target, Message why, long atMillis) {
        return entering(Phase.RELEASING, why, atMillis).next(target).build();
    }

    /** Marks the hierarchy as left running without a lease: it belongs to no incarnation. */
    public Placement unprotected(Message why, long atMillis) {
        return entering(Phase.UNPROTECTED, why, atMillis).incarnation(0).build();
    }

    /** Gives the hierarchy back to its owner, with the same parameters, after it was unprotected or its release was called off. */
    public Placement adopted(long nodeIncarnation, long newEpoch, Message why, long atMillis) {
        return entering(Phase.PLACED, why, atMillis)
                .incarnation(nodeIncarnation)
                .epoch(newEpoch)
                .givingWay(givingWay.touched())
                .build();
    }

    public Placement out(Message why, long atMillis) {
        return entering(Phase.OUT, why, atMillis)
                .owner(null)
                .incarnation(0)
                .givingWay(givingWay.touched())
                .parts(parts.afterRelease(atMillis))
                .release(release.next())
                .restoredWith(new TreeMap<>())
                .build();
    }

    /** Starts a copy in another phase. A change of phase drops the next owner and the planned move. */
    private PlacementBuilder entering(Phase newPhase, Message why, long atMillis) {
        return with().phase(newPhase)
                .cause(why)
                .sinceMillis(atMillis)
                .next(null)
                .move(null);
    }

    /** Returns this placement under another epoch. A move that was planned under the old epoch is dropped. */
    public Placement withNewEpoch(long newEpoch) {
        return with().epoch(newEpoch).move(newEpoch == epoch ? move : null).build();
    }

    /** Names the node that gets the hierarchy next; null for the best one. */
    public Placement preferring(@Nullable NodeId target, Message why) {
        return with().next(target).cause(why).build();
    }

    public Placement failedOn(NodeId node, Message reason) {
        return withFailedOn(SortedMaps.with(failedOn, node, reason));
    }

    public Placement cleared(NodeId node) {
        return with().failedOn(SortedMaps.without(failedOn, node))
                .parts(parts.cleared(node))
                .build();
    }

    /** Returns this placement without its failures and retries. */
    public Placement withoutFailures() {
        return with().failedOn(new TreeMap<>())
                .givingWay(givingWay.withRounds(0))
                .retries(0)
                .parts(parts.withoutFailures())
                .build();
    }

    /** Counts one more retry of a hierarchy that is out of service. Every node may be tried again. */
    public Placement forNextRetry(Message why) {
        return withoutFailures().with().cause(why).retries(retries + 1).build();
    }

    /** Records that the owner runs the resource with these parameters. They are kept only where they differ from the configured ones. */
    public Placement running(Tag tag, SortedMap<String, String> parameters, SortedMap<String, String> configured) {
        var differing = parameters.equals(configured)
                ? SortedMaps.without(restoredWith, tag)
                : SortedMaps.with(restoredWith, tag, parameters);
        return withRestoredWith(differing);
    }

    /** One placement for the resources of both, which have the same owner and are in the same phase. */
    public Placement joined(Placement other) {
        var both = new TreeMap<>(other.restoredWith);
        both.putAll(restoredWith);
        return with().release(release.joined(other.release))
                .restoredWith(both)
                .parts(parts.joined(other.parts))
                .build();
    }

    /** The move that nodes are preparing now. */
    public Optional<PlannedMove> preparing() {
        return Optional.ofNullable(move).filter(PlannedMove::isPreparing);
    }

    /** Whether the hierarchy, or a part that is down, has failed again after a retry. */
    public boolean wasRetried() {
        return retries > 0
                || !parts.paused(pause -> pause.isFailure() && pause.retries() > 0)
                        .isEmpty();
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
