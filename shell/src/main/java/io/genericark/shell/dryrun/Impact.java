package io.genericark.shell.dryrun;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.health.StorageProblems;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.Obstacle;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Harm that commands would do to a service as a side effect. It is found by comparing the state with a {@link DryRun}, so it needs no rule
 * for any one command. A service that is asked to stop is not harmed. Pure.
 *
 * @param service the name of the hierarchy
 */
public record Impact(Kind kind, Tag service) {
    /** What happens to the service, worst first. */
    public enum Kind {
        /** The service is no longer extended to any node. */
        NO_NODE,
        /** The service is still wanted, but no node runs it. */
        STOPS,
        /** The service starts on a copy of its data that lacks writes. */
        OLD_COPY,
        /** The service's maintenance ends, and it is checked and recovered with parameters that have been replaced since its start. */
        OLD_PARAMETERS,
        /** The service starts without a dependency that its parameters imply. */
        UNORDERED,
        /** The service stops on its node, and starts on another one. */
        MOVES,
        /** The service runs, but no other node could take it over any more. */
        NO_STANDBY,
        /** The service has a standby, but that would have no quorum if the owner failed. */
        NO_QUORUM
    }

    /** The impact of these commands, in this order. Commands that the cluster would refuse have none. */
    public static List<Impact> of(ClusterState before, List<Command> commands, long atMillis) {
        var baseline = new DryRun(before, atMillis).finishMoves().state();
        var dryRun = new DryRun(baseline, atMillis);
        commands.forEach(command -> dryRun.submit(command).finishMoves());
        return between(baseline, dryRun.state());
    }

    public static List<Impact> between(ClusterState before, ClusterState after) {
        return Hierarchies.all(after).stream()
                .flatMap(hierarchy ->
                        kinds(before, after, hierarchy).stream().map(kind -> new Impact(kind, hierarchy.name())))
                .toList();
    }

    /** Whether an impact says that this service is left without a standby or without quorum. */
    static boolean losesFailover(ClusterState before, ClusterState after, Hierarchy hierarchy) {
        var kinds = kinds(before, after, hierarchy);
        return kinds.contains(Kind.NO_STANDBY) || kinds.contains(Kind.NO_QUORUM);
    }

    private static List<Kind> kinds(ClusterState before, ClusterState after, Hierarchy hierarchy) {
        var known = hierarchy.members().stream()
                .filter(before.resources()::containsKey)
                .toList();
        if (!hasNode(after, hierarchy)
                && known.stream().anyMatch(tag -> hasNode(before, Hierarchies.of(before, tag)))) {
            return List.of(Kind.NO_NODE);
        }
        var running = known.stream()
                .filter(tag -> isWanted(before, tag) && isWanted(after, tag))
                .filter(tag -> before.placementOf(tag).phase() != Phase.OUT)
                .toList();
        var owner = after.placementOf(hierarchy.key()).owner();
        if (owner == null) {
            // one that is still releasing after all moves is blocked, and so is down already
            return running.stream().allMatch(tag -> before.placementOf(tag).phase() == Phase.RELEASING)
                    ? List.of()
                    : List.of(Kind.STOPS);
        }
        var kinds = new ArrayList<Kind>();
        if (known.stream()
                .anyMatch(tag -> !owner.equals(before.placementOf(tag).owner())
                        && CopyObstacles.of(before, Hierarchies.of(before, tag), owner) != null)) {
            kinds.add(Kind.OLD_COPY);
        }
        if (!owner.equals(before.placementOf(hierarchy.key()).owner())
                && StorageProblems.firstMissing(
                                after,
                                hierarchy.members().stream()
                                        .filter(tag -> isWanted(after, tag))
                                        .toList())
                        .isPresent()) {
            kinds.add(Kind.UNORDERED);
        }
        var restoredWith = after.placementOf(hierarchy.key()).restoredWith();
        if (running.stream()
                .anyMatch(tag -> restoredWith.containsKey(tag)
                        && !isChecked(before, tag, owner)
                        && isChecked(after, tag, owner))) {
            kinds.add(Kind.OLD_PARAMETERS);
        }
        if (running.stream()
                .anyMatch(tag -> !owner.equals(before.placementOf(tag).owner()))) {
            kinds.add(Kind.MOVES);
        }
        if (running.stream().anyMatch(tag -> hasCurrentStandby(before, Hierarchies.of(before, tag)))) {
            if (!hasStandby(after, hierarchy)) {
                kinds.add(Kind.NO_STANDBY);
            } else if (before.hasSpareVoter() && !after.hasSpareVoter()) {
                kinds.add(Kind.NO_QUORUM);
            }
        }
        return kinds;
    }

    private static boolean isWanted(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.wanted();
    }

    private static boolean isChecked(ClusterState state, Tag tag, NodeId owner) {
        var resource = state.resources().get(tag);
        var node = state.nodes().get(owner);
        return resource != null
                && resource.monitoring() == Monitoring.ON
                && node != null
                && node.mode() != NodeMode.MAINTENANCE;
    }

    private static boolean hasNode(ClusterState state, Hierarchy hierarchy) {
        return state.nodes().keySet().stream().anyMatch(node -> hierarchy.isExtendedTo(node, state.resources()));
    }

    private static boolean hasStandby(ClusterState state, Hierarchy hierarchy) {
        return standbys(state, hierarchy).findAny().isPresent();
    }

    /** Whether a standby has current data. A paused node whose copy is not current is no standby that a command could take away. */
    private static boolean hasCurrentStandby(ClusterState state, Hierarchy hierarchy) {
        return standbys(state, hierarchy).anyMatch(node -> CopyObstacles.of(state, hierarchy, node.id()) == null);
    }

    private static Stream<ClusterNode> standbys(ClusterState state, Hierarchy hierarchy) {
        var owner = state.placementOf(hierarchy.key()).owner();
        return state.nodes().values().stream()
                .filter(node ->
                        owner != null && !node.id().equals(owner) && isWithinSite(state, hierarchy, owner, node.id()))
                .filter(node -> canTake(state, hierarchy, node.id()) || isPaused(state, hierarchy, node));
    }

    private static boolean isWithinSite(ClusterState state, Hierarchy hierarchy, NodeId owner, NodeId other) {
        var rules = state.policies().rules();
        return FailoverLimits.of(state, hierarchy) != Failover.SITE
                || rules.siteOf(owner).equals(rules.siteOf(other));
    }

    private static boolean canTake(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return Candidates.obstacleOnRequest(state, hierarchy, node) == null
                || wouldFollow(state, hierarchy, node, new TreeSet<>());
    }

    /** Whether the node lacks only a partner of {@code only-with}, which could fail over to it and so take the service along. */
    private static boolean wouldFollow(ClusterState state, Hierarchy hierarchy, NodeId node, Set<Tag> followers) {
        var obstacle = Candidates.firstObstacle(state, hierarchy, node);
        return obstacle != null
                && obstacle.kind() == Obstacle.Kind.COLOCATION
                && ColocationConstraints.conflictOn(state, hierarchy, node).isEmpty()
                && followers.add(hierarchy.key())
                && ColocationConstraints.missing(state, hierarchy, node)
                        .filter(state.resources()::containsKey)
                        .map(partner -> Hierarchies.of(state, partner))
                        .filter(partner -> Candidates.obstacle(state, partner, node) == null
                                || wouldFollow(state, partner, node, followers))
                        .isPresent();
    }

    /** Whether a node is drained or in maintenance, but otherwise a standby. Both modes are meant to end, so the node still counts. */
    private static boolean isPaused(ClusterState state, Hierarchy hierarchy, ClusterNode node) {
        return node.mode() != NodeMode.ONLINE
                && node.presence() == MembershipState.JOINED
                && hierarchy.isExtendedTo(node.id(), state.resources());
    }

    /** True when the service cannot run afterwards. */
    public boolean endsService() {
        return kind == Kind.NO_NODE || kind == Kind.STOPS;
    }

    /** Whether its message already says what happens to that resource. */
    public boolean tells(Bystander bystander) {
        return service.equals(bystander.tag()) && (endsService() || kind == Kind.MOVES);
    }

    /** True when an operator should be asked first. */
    public boolean isSevere() {
        return endsService() || kind == Kind.OLD_COPY || kind == Kind.OLD_PARAMETERS || kind == Kind.UNORDERED;
    }

    /** What happens, and what avoids it. */
    public Message message() {
        return switch (kind) {
            case NO_NODE ->
                Message.of(
                        "this leaves {} without a node. Next: ark resource extend {} NODE:PRIORITY", service, service);
            case STOPS ->
                Message.of(
                        "this stops {}, because no node can run it afterwards. Next: ark why {}; if it may stop: ark resource stop {}",
                        service,
                        service,
                        service);
            case OLD_COPY -> Message.of("this starts {} on a copy of its data that is not current", service);
            case OLD_PARAMETERS ->
                Message.of(
                        "{} will be checked and recovered with the parameters of its last start. If you have applied the new ones by"
                                + " hand, that starts a second copy. Next: stop it by hand, then: ark resource restart {} --service",
                        service,
                        service);
            case UNORDERED ->
                Message.of(
                        "this starts {} although a dependency is missing, so it may fail or use the wrong disk. Next: ark status",
                        service);
            case MOVES -> Message.of("this interrupts {}, which moves to another node", service);
            case NO_QUORUM ->
                Message.of("this leaves {} without a failover: if any node fails, the others have no quorum", service);
            case NO_STANDBY -> Message.of("this leaves {} without a standby: no other node can take it over", service);
        };
    }
}
