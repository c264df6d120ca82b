package io.genericark.core.state;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.Optional;

/** Builds the diagnostics by which a node reports that it cannot read or write the store, and recognizes them among a node's problems. */
public final class StoreProblems {
    private StoreProblems() {}

    public static Diagnostic withLease(Diagnostic cause) {
        return Diagnostic.warning(Message.of(MessageId.STORE_UNUSABLE), cause.statement(), cause.advice());
    }

    public static Diagnostic withoutLease(Diagnostic cause) {
        return Diagnostic.error(Message.of(MessageId.STORE_UNUSABLE_WITHOUT_LEASE), cause.statement(), cause.advice());
    }

    public static Message beingAdded(String place) {
        return Message.of(MessageId.ADDING_STORE, place);
    }

    /** Whether this problem of a node says that it cannot count on the store. */
    public static boolean isUnusable(Diagnostic problem) {
        return problem.title().is(MessageId.STORE_UNUSABLE, MessageId.STORE_UNUSABLE_WITHOUT_LEASE);
    }

    /** Whether this problem says that the two nodes are parted, which explains the lost node and the lack of quorum. For views only. */
    public static boolean isPartition(Diagnostic problem) {
        return isPartition(problem.title());
    }

    public static boolean isPartition(Message title) {
        var id = title.id();
        return id == MessageId.STORE_HOLDER_CUT_OFF
                || id == MessageId.STORE_HOLDER_NOT_REACHED
                || id == MessageId.STORE_VOTE_YIELDED;
    }

    /** Why this node cannot count on the store's vote, as it has last reported. */
    public static Optional<Unusable> of(ClusterNode node) {
        return node.problems().stream()
                .filter(StoreProblems::isUnusable)
                .findFirst()
                .map(problem -> new Unusable(
                        Message.of("{} cannot use the store: {}", node.id(), problem.reason()),
                        problem.advice().isEmpty() ? Message.of("ark cluster quorum") : problem.advice()));
    }

    /** Which node cannot use the store and why, and what to do next. */
    public record Unusable(Message why, Message next) {}
}
