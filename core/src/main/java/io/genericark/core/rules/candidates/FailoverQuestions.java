package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Countdowns;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterState;
import java.util.TreeMap;

/**
 * Asks a person before a hierarchy with {@link Failover#ASK} fails over.
 *
 * <pre>
 * its node is lost or stops, or it fails there    the question is open, and it is started nowhere
 * approved                                        it fails over, to one node after the other until it is in service
 * rejected                                        it waits for its node, or is retried there; there is no other question
 *                                                 before it has been in service
 * no answer in time                               the default of its policy
 * its node can take it again                      it is restored there, and the question is over
 * </pre>
 *
 * <p>The question is not stored: it is open whenever the policy alone keeps the hierarchy from a node that could take it, and nobody has
 * rejected that. So it cannot outlast its reason, and an answer that comes after the service is back moves nothing.
 */
public final class FailoverQuestions {
    private FailoverQuestions() {}

    /** True while the cluster waits for an answer. */
    public static boolean isOpen(ClusterState state, Hierarchy hierarchy) {
        return FailoverLimits.of(state, hierarchy) == Failover.ASK
                && hierarchy.members().stream().noneMatch(state.policies().rejected()::contains)
                && FailoverLimits.onRequest(state, hierarchy).isPresent();
    }

    /** The advice that names the commands to approve and to reject the failover. */
    public static Advice next(Hierarchy hierarchy) {
        var name = hierarchy.name();
        return Advice.choice(
                "{}, or: {}",
                Remedies.answer(name, FailoverAnswer.APPROVE),
                Remedies.answer(name, FailoverAnswer.REJECT));
    }

    public static void answer(ClusterTransaction tx, Command.AnswerFailover c) {
        var hierarchy = Preconditions.knownService(tx, c.tag());
        if (FailoverLimits.onRequest(tx.before, hierarchy).isEmpty()) {
            throw RejectedException.stale("{} does not wait for an answer", c.tag());
        }
        if (c.answer() == FailoverAnswer.REJECT && !isOpen(tx.before, hierarchy)) {
            throw RejectedException.stale("{} does not fail over unless it is asked to", c.tag());
        }
        answer(tx, hierarchy, c.answer(), Message.of("by an operator"));
    }

    /** Counts down the time for an answer, and then gives the default answer of the policy. True if that has just approved the failover. */
    public static boolean maybeApproveByDefault(ClusterTransaction tx, Hierarchy hierarchy) {
        var state = tx.state();
        var policy = FailoverLimits.policy(state, hierarchy);
        var home = FailoverLimits.home(state, hierarchy);
        if (home == null || policy.answerMillis() == 0 || !isOpen(state, hierarchy)) {
            return false;
        }
        var epoch = tx.placement(hierarchy).epoch();
        if (Countdowns.proceed(tx, hierarchy, home, epoch, policy.answerMillis()) != Countdowns.Stage.OVER) {
            return false;
        }
        answer(
                tx,
                hierarchy,
                policy.unanswered(),
                Message.of("by default, after {} s without an answer", policy.answerMillis() / 1_000));
        return policy.unanswered() == FailoverAnswer.APPROVE;
    }

    private static void answer(ClusterTransaction tx, Hierarchy hierarchy, FailoverAnswer answer, Message why) {
        var name = hierarchy.name();
        switch (answer) {
            case APPROVE -> {
                FailoverLimits.requested(tx, hierarchy);
                tx.asked.addAll(hierarchy.members());
                tx.placement(hierarchy, p -> p.withCause(Message.of("{}; failover approved {}", p.cause(), why)));
                if (Candidates.best(tx, hierarchy, tx.placement(hierarchy)).isEmpty()) {
                    tx.placement(hierarchy, p -> p.withFailedOn(new TreeMap<>()));
                }
                tx.addEvent(Severity.INFO, name, Message.of(MessageId.FAILOVER_APPROVED, name, why));
            }
            case REJECT -> {
                tx.policies = tx.policies.rejecting(hierarchy.members());
                tx.addEvent(Severity.INFO, name, Message.of(MessageId.FAILOVER_REJECTED, name, why, name));
            }
        }
    }

    /** Adds the event that asks whether the hierarchy may fail over. */
    static void ask(ClusterTransaction tx, Hierarchy hierarchy, Message obstacles, NodeId to) {
        var name = hierarchy.name();
        var policy = FailoverLimits.policy(tx.state(), hierarchy);
        var otherwise = policy.answerMillis() == 0
                ? Message.of("")
                : Message.of(
                        policy.unanswered() == FailoverAnswer.APPROVE
                                ? " Without an answer it does so in {} s."
                                : " Without an answer in {} s it stays.",
                        policy.answerMillis() / 1_000);
        tx.error(
                name,
                MessageId.OUTAGE_ASKS_FOR_FAILOVER,
                name,
                obstacles,
                to,
                otherwise,
                next(hierarchy).text());
    }
}
