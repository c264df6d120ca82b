package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.history.HistoryRecorder;
import java.util.function.UnaryOperator;

/** Answers requests for operations. Blocks on the disk. */
final class NodeHistory {
    /** The most operations in one answer, because a node has little memory. */
    private static final int MOST = 1_000;

    private final NodeId self;
    private final HistoryRecorder history;

    NodeHistory(NodeId self, HistoryRecorder history) {
        this.self = self;
        this.history = history;
    }

    AdminReply latest(AdminRequest.Operations asked) {
        var count = Math.clamp(asked.count(), 1, MOST);
        var found = history.find(operation -> isWanted(operation, asked), Operation::brief, count);
        return new AdminReply.History(
                found.operations(),
                found.gaps().stream()
                        .filter(gap -> gap.untilMillis() == 0 || gap.untilMillis() >= asked.sinceMillis())
                        .toList());
    }

    AdminReply between(AdminRequest.OperationsBetween asked) {
        var found = history.find(
                operation -> operation.overlaps(asked.fromMillis(), asked.untilMillis()), Operation::brief, MOST);
        return new AdminReply.History(found.operations(), found.gaps());
    }

    private static boolean isWanted(Operation operation, AdminRequest.Operations asked) {
        var isRecent = operation.result().isOpen() || operation.endMillis() >= asked.sinceMillis();
        return isRecent
                && (asked.tag().isBlank() || operation.tags().contains(new Tag(asked.tag())))
                && (asked.node().isBlank() || operation.route().nodes().contains(new NodeId(asked.node())));
    }

    AdminReply one(OperationId id) {
        var found = history.find(operation -> operation.id().equals(id), UnaryOperator.identity(), MOST);
        if (!found.operations().isEmpty()) {
            return new AdminReply.History(found.operations(), found.gaps());
        }
        return new AdminReply.Failed(
                Failure.NOT_FOUND,
                found.gaps().isEmpty()
                        ? Message.of("there is no operation {} on {}. Next: ark history", id, self)
                        : Message.of(
                                "there is no operation {} on {}, which does not know all. Next, on another node: ark history {}",
                                id,
                                self,
                                id));
    }
}
