package io.genericark.core.rules.data;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.replication.Election;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PositionAnswer;
import io.genericark.core.replication.PrimaryReport;
import io.genericark.core.replication.PromotionRule;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the primary of a replicated resource, before each placement of its hierarchy:
 *
 * <ol>
 *   <li>When the hierarchy is wanted and has no owner, an {@link Election} begins.
 *   <li>Each running node stops its copy from receiving, and reports its position.
 *   <li>The {@link PromotionRule} refuses the copies that may lack writes. Of the other nodes that can take the hierarchy, the most advanced
 *       stay candidates, and the scheduler chooses among them as usual.
 *   <li>The placement makes that node the primary, and logs its promise before it accepts a write.
 * </ol>
 *
 * <p>No node is promoted before every running node has answered, or has reported that it needs more time. An answer names its election,
 * because a position from an earlier one may lack what the copy has received since. Without these rules, a copy that lacks acknowledged
 * writes could become the primary, and the others would discard those writes to follow it.
 */
public final class Elections {
    private Elections() {}

    public static void answer(ClusterTransaction tx, Command.ReportPosition c) {
        Preconditions.currentNode(tx, c.node(), c.answer().incarnation());
        var replication = tx.replicationOf(c.tag());
        var election = replication.election();
        if (election == null || (election.id() != c.election() && tx.keeps(Safeguard.POSITION_NAMES_ELECTION))) {
            throw RejectedException.stale("that election for {} is over", c.tag());
        }
        var before = election.answers().get(c.node());
        var isOvertaken = before != null
                && before.incarnation() == c.answer().incarnation()
                && c.answer().kind() == PositionAnswer.Kind.PENDING;
        if (c.answer().equals(before) || isOvertaken) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.replication(c.tag(), replication.withElection(election.with(c.node(), c.answer())));
    }

    static void accept(ClusterTransaction tx, Command.AcceptData c) {
        var replication = tx.replicationOf(c.tag());
        var election = replication.election();
        if (election == null) {
            throw RejectedException.because(
                    "the cluster is not choosing a primary for {}, so no copy needs to be accepted. Next: ark why {}",
                    c.tag(),
                    c.tag());
        }
        if (election.id() != c.version()) {
            throw RejectedException.because(
                    "the data of {} has changed in the meantime; nothing was done. Next: ark data", c.tag());
        }
        if (election.positionOf(c.node()) == null) {
            throw RejectedException.because(
                    "{} has not reported a copy of {}; nothing was done. Next: ark data", c.node(), c.tag());
        }
        tx.replication(
                c.tag(),
                replication
                        .withElection(election.accepting(c.node()))
                        .withRebuilds(SortedMaps.without(replication.rebuilds(), c.node())));
        if (!replication.isIdentified() && !nodes(tx, c.tag()).stream().allMatch(node -> isKnown(election, node))) {
            tx.epoch = Math.max(
                    tx.epoch, tx.atMillis / 1_000); // above the unknown terms: there was less than one per second
        }
        if (tx.has(Feature.ACCEPTED_COPY_STARTS)) {
            tx.placement(Hierarchies.of(tx.state(), c.tag()), p -> p.cleared(c.node()));
        }
        tx.warning(c.tag(), MessageId.STALE_COPY_ACCEPTED, c.tag(), c.node());
    }

    private static boolean isKnown(Election election, NodeId node) {
        var answer = election.answers().get(node);
        return answer != null && answer.isKnown();
    }

    /** Whether an election waits for the node: while it runs, and while it stops as the last primary, whose position is the best proof. */
    public static boolean isAsked(Replication replication, ClusterNode node) {
        return node.role() == NodeRole.VOTER
                && (node.presence() == MembershipState.JOINED
                        || (node.presence() == MembershipState.LEAVING
                                && node.id().equals(replication.primary())));
    }

    /** Whether any election still waits for this node's first answer. */
    public static boolean isAnswerDue(ClusterState state, ClusterNode node) {
        return state.replication().entrySet().stream().anyMatch(each -> {
            var election = each.getValue().election();
            var resource = state.resources().get(each.getKey());
            return election != null
                    && resource != null
                    && resource.priorities().containsKey(node.id())
                    && isAnswerDue(each.getValue(), election, node);
        });
    }

    private static boolean isAnswerDue(Replication replication, Election election, ClusterNode node) {
        var answer = election.answers().get(node.id());
        return isAsked(replication, node) && (answer == null || answer.incarnation() != node.incarnation());
    }

    /** Begins, judges or ends the elections of a hierarchy without an owner. */
    public static void advance(ClusterTransaction tx, Hierarchy hierarchy) {
        var tags = replicated(tx, hierarchy);
        var isWanted = !tags.isEmpty() && hierarchy.isAnyWanted(tx.resources);
        for (var tag : tags) {
            var replication = tx.replicationOf(tag);
            var election = Objects.requireNonNullElseGet(replication.election(), () -> Election.begunAt(tx.index));
            tx.replication(tag, replication.withElection(isWanted ? election.refusing(new TreeMap<>()) : null));
        }
        if (!isWanted || !tags.stream().allMatch(tag -> isAnswered(tx, tag))) {
            return;
        }
        tags.forEach(tag -> refuse(tx, tag, unsafe(tx, hierarchy, tag)));
        tags.forEach(tag -> refuse(tx, tag, secondBest(tx, hierarchy, tag)));
        if (!isAwaited(tx, hierarchy) && tags.stream().anyMatch(tag -> haveRefusalsChanged(tx, tag))) {
            tx.asked.add(hierarchy.key());
        }
    }

    /** Whether the placement of a wanted hierarchy has to wait for an answer. Its elections must have {@linkplain #advance begun}. */
    public static boolean isAwaited(ClusterTransaction tx, Hierarchy hierarchy) {
        return replicated(tx, hierarchy).stream()
                .anyMatch(tag -> !isAnswered(tx, tag)
                        || (isPending(tx, tag) && able(tx, hierarchy, tag).isEmpty()));
    }

    private static List<Tag> replicated(ClusterTransaction tx, Hierarchy hierarchy) {
        return tx.replication.isEmpty()
                ? List.of()
                : hierarchy.members().stream()
                        .filter(tag -> tx.replicationOf(tag).isOn())
                        .toList();
    }

    private static Election election(ClusterTransaction tx, Tag tag) {
        return Objects.requireNonNull(tx.replicationOf(tag).election());
    }

    private static SortedSet<NodeId> nodes(ClusterTransaction tx, Tag tag) {
        return new TreeSet<>(Preconditions.knownResource(tx, tag).priorities().keySet());
    }

    private static boolean isRunning(ClusterTransaction tx, @Nullable NodeId id) {
        var node = id == null ? null : tx.nodes.get(id);
        return node != null && node.presence() == MembershipState.JOINED && node.role() == NodeRole.VOTER;
    }

    private static boolean isAnswered(ClusterTransaction tx, Tag tag) {
        var nodes = nodes(tx, tag);
        return tx.nodes.values().stream()
                .filter(node -> nodes.contains(node.id()))
                .noneMatch(node -> isAnswerDue(tx.replicationOf(tag), election(tx, tag), node));
    }

    /** False while a running node has yet to report its position, so that no refusal is known. */
    public static boolean isJudged(ClusterState state, Hierarchy hierarchy) {
        var tx = new ClusterTransaction(state, state.index(), 0, Safeguard.ALL);
        return replicated(tx, hierarchy).stream()
                .allMatch(tag -> tx.replicationOf(tag).election() != null && isAnswered(tx, tag));
    }

    /** Whether a running node is still reading the position of a copy, so that the hierarchy may yet be placed without help. */
    public static boolean isInProgress(ClusterState state, Hierarchy hierarchy) {
        var tx = new ClusterTransaction(state, state.index(), 0, Safeguard.ALL);
        return replicated(tx, hierarchy).stream()
                .filter(tag -> tx.replicationOf(tag).election() != null)
                .anyMatch(tag -> !isAnswered(tx, tag) || isPending(tx, tag));
    }

    private static boolean isPending(ClusterTransaction tx, Tag tag) {
        return election(tx, tag).answers().entrySet().stream()
                .anyMatch(
                        each -> isRunning(tx, each.getKey()) && each.getValue().kind() == PositionAnswer.Kind.PENDING);
    }

    private static boolean haveRefusalsChanged(ClusterTransaction tx, Tag tag) {
        var before = tx.before.replicationOf(tag).election();
        return before == null || !before.refusals().equals(election(tx, tag).refusals());
    }

    private static PromotionRule rule(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var replication = tx.replicationOf(tag);
        var primary = replication.primary();
        var isOut = primary == null
                || !isRunning(tx, primary)
                || (tx.placement(hierarchy).failedOn().containsKey(primary)
                        && !PausedParts.hasRunInPart(tx.state(), hierarchy, primary));
        return new PromotionRule(tag, replication, election(tx, tag), nodes(tx, tag), isOut, tx::keeps);
    }

    private static void refuse(ClusterTransaction tx, Tag tag, SortedMap<NodeId, Message> more) {
        var election = election(tx, tag);
        var all = new TreeMap<>(more);
        all.putAll(election.refusals());
        tx.replication(tag, tx.replicationOf(tag).withElection(election.refusing(all)));
    }

    private static SortedMap<NodeId, Message> unsafe(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var rule = rule(tx, hierarchy, tag);
        var refusals = new TreeMap<NodeId, Message>();
        for (var node : rule.nodes()) {
            if (rule.replication().rebuilds().containsKey(node)) {
                refusals.put(node, Message.of("its copy of {} is being replaced", tag));
            } else if (rule.verdict(node) instanceof PromotionRule.Refused(Message why)) {
                refusals.put(node, why);
            }
        }
        return refusals;
    }

    /** The nodes that could be promoted, with their positions. */
    private static SortedMap<NodeId, Position> able(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var placement = tx.placement(hierarchy);
        var state = tx.state();
        var able = new TreeMap<NodeId, Position>();
        election(tx, tag).answers().forEach((node, answer) -> {
            var obstacle = node.equals(placement.next())
                    ? Maintenance.inability(state, hierarchy, node)
                    : Candidates.obstacle(state, hierarchy, node);
            if (obstacle == null && !placement.failedOn().containsKey(node)) {
                able.put(node, answer.position());
            }
        });
        return able;
    }

    /** Nodes that could be promoted, and lose to another one. If a requested move fails, the last primary is preferred. */
    private static SortedMap<NodeId, Message> secondBest(ClusterTransaction tx, Hierarchy hierarchy, Tag tag) {
        var placement = tx.placement(hierarchy);
        var able = able(tx, hierarchy, tag);
        var refusals = new TreeMap<NodeId, Message>();
        var accepted = election(tx, tag).accepted();
        if (accepted != null && able.containsKey(accepted)) {
            able.keySet()
                    .forEach(node -> refusals.put(node, Message.of("an operator has chosen the copy on {}", accepted)));
            refusals.remove(accepted);
            return refusals;
        }
        able.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(best -> able.forEach((node, position) -> {
                    if (!position.equals(best.getValue())) {
                        refusals.put(node, Message.of("the copy of {} on {} is more advanced", tag, best.getKey()));
                    }
                }));
        able.keySet().removeAll(refusals.keySet());
        var primary = tx.replicationOf(tag).primary();
        if (placement.next() != null
                && !able.containsKey(placement.next())
                && primary != null
                && able.remove(primary) != null) {
            able.keySet().forEach(node -> refusals.put(node, Message.of("{} returns to {}", tag, primary)));
        }
        return refusals;
    }

    /**
     * Raises the epoch above every term that a copy has reported. Data from another cluster, as after a restore of this one, carries that
     * cluster's terms. The new term must be higher.
     */
    private static void outrank(ClusterTransaction tx, Election election, NodeId primary) {
        var own = Objects.requireNonNull(election.answers().get(primary)).position();
        for (var answer : election.answers().values()) {
            if (answer.position().identity().equals(own.identity())) {
                tx.epoch = Math.max(tx.epoch, answer.position().epoch() + 1);
            }
        }
    }

    /** Makes this node the primary, just before the scheduler places the hierarchy there. It may raise the transaction's epoch. */
    public static void promote(ClusterTransaction tx, Hierarchy hierarchy, NodeId node) {
        replicated(tx, hierarchy).forEach(tag -> outrank(tx, election(tx, tag), node));
        for (var tag : replicated(tx, hierarchy)) {
            var rule = rule(tx, hierarchy, tag);
            var floor = switch (rule.verdict(node)) {
                case PromotionRule.Complete(Position complete) -> complete;
                case PromotionRule.Accepted(Position accepted) -> {
                    if (!node.equals(rule.election().accepted())) {
                        tx.warning(
                                tag,
                                MessageId.LOSS_WITHIN_POLICY,
                                node,
                                rule.replication().primary());
                    }
                    yield accepted;
                }
                case PromotionRule.Refused(Message why) ->
                    throw new IllegalStateException(node + " must not get " + tag + ": " + why);
            };
            var next = rule.replication().withNewPrimary(node, tx.epoch, tx.index, floor, expected(tx, rule, node));
            var isAccepted = node.equals(rule.election().accepted()) && tx.has(Feature.ACCEPTED_COPY_STARTS);
            var waits = tx.has(Feature.FIRST_COMMIT) && next.acknowledgers().count() > 0;
            tx.replication(tag, next.withAccepted(isAccepted).withAwaitsFirstCommit(waits));
        }
    }

    /**
     * The report that stands in for the new primary's first one. Until the new primary has reported, any other node counts as a witness: a
     * kit may be unable to exclude one.
     */
    private static PrimaryReport expected(ClusterTransaction tx, PromotionRule rule, NodeId primary) {
        var own = Objects.requireNonNull(rule.election().answers().get(primary)).position();
        var others = new TreeSet<>(rule.nodes());
        others.remove(primary);
        var standbys = new TreeMap<NodeId, Standby>();
        for (var node : others) {
            var position = rule.election().positionOf(node);
            if (position != null
                    && position.identity().equals(own.identity())
                    && position.epoch() == own.epoch()
                    && own.covers(position)) {
                var link = tx.has(Feature.BROKEN_COPIES) && isBroken(rule, node)
                        ? Standby.Link.DISCONNECTED
                        : Standby.Link.CONNECTING;
                standbys.put(node, new Standby(link, position.offset()));
            }
        }
        var replication = rule.replication();
        return new PrimaryReport(
                own, replication.report().unit(), replication.policy().among(others), standbys);
    }

    /**
     * Whether the new primary should give the copy no time to connect. No write depends on this: the primary still begins by waiting for
     * any replica, and goes on alone only after {@link ReplicationCommands#settle} has logged that.
     */
    private static boolean isBroken(PromotionRule rule, NodeId node) {
        var replication = rule.replication();
        var hasNotFollowed = replication.policy().mode() == ReplicationPolicy.Mode.SYNCHRONOUS
                && replication.primary() != null
                && !node.equals(replication.primary())
                && replication.report().standby(node).link() == Standby.Link.DISCONNECTED;
        return hasNotFollowed
                || Objects.requireNonNull(rule.election().answers().get(node)).diverged();
    }
}
