package io.genericark.core.history;

import com.google.errorprone.annotations.CompileTimeConstant;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import org.jspecify.annotations.Nullable;

/** Operations as sentences: what was done, and the result. */
final class OperationText {
    private static final Message NOTHING = Message.of("");

    private OperationText() {}

    static Message of(Operation operation) {
        var outcome = operation.partial().exists() && !operation.result().isOpen()
                ? Message.of("it ran in part, without {}, and then: {}", missing(operation), outcome(operation))
                : outcome(operation);
        var once = outcome.equals(NOTHING) ? what(operation) : Message.of("{}: {}", what(operation), outcome);
        return operation.times() == 1 ? once : Message.of("{}, {} times", once, operation.times());
    }

    private static Message what(Operation operation) {
        var name = operation.subject();
        var open = operation.result().isOpen();
        var route = operation.route();
        var goal = route.asked() == null ? route.to() : route.asked();
        var move = Message.of("{}{}", place(" from {}", route.from()), place(" to {}", goal));
        var home = place(" on {}", route.from());
        return switch (operation.kind()) {
            case FAILOVER -> Message.of(MessageId.FAILOVER_OPERATION, name, move);
            case SWITCHOVER -> Message.of(MessageId.SWITCHOVER_OPERATION, name, move);
            case SWITCHBACK -> Message.of(MessageId.SWITCHBACK_OPERATION, name, move);
            case RECOVERY -> Message.of(MessageId.RECOVERY_OPERATION, name, home);
            case UNREACHABLE -> Message.of(MessageId.UNREACHABLE_OPERATION, name, home);
            case REMOVE -> Message.of(MessageId.REMOVE_OPERATION, name, home);
            case RESTART -> Message.of(MessageId.RESTART_OPERATION, name, home);
            case RESTORE -> Message.of(MessageId.RESTORE_OPERATION, name, place(" on {}", goal));
            case NODE_JOINED -> Message.of(MessageId.NODE_JOINED, name);
            case NODE_STOPPED ->
                open ? Message.of(MessageId.NODE_STOPPING, name) : Message.of(MessageId.NODE_WAS_STOPPED, name);
            case NODE_LOST -> Message.of(MessageId.NODE_WAS_LOST, name);
            case NODE_SUSPECTED -> Message.of(open ? MessageId.NODE_IS_SUSPECTED : MessageId.NODE_WAS_SUSPECTED, name);
            case DRILL -> operation.steps().kept().getLast().message();
            case CHANGE ->
                operation.steps().kept().isEmpty()
                        ? Message.of(MessageId.CHANGE_OPERATION, name)
                        : operation.steps().kept().getFirst().message();
        };
    }

    private static Message outcome(Operation operation) {
        return switch (operation.result()) {
            case IN_PROGRESS -> operation.kind().isOfNode() ? NOTHING : Message.of("in progress");
            case NOWHERE -> Message.of("not in service on any node");
            case PARTIAL -> Message.of("it runs in part, without {}", missing(operation));
            case DONE -> done(operation);
            case REPLACED -> Message.of("replaced by another request");
            case STOPPED -> Message.of("ended by a stop");
            case OVERTAKEN -> Message.of("overtaken by another interruption");
            case ABANDONED -> Message.of("given up before anything was stopped");
            case UNKNOWN -> Message.of("this node does not know how it ended");
        };
    }

    private static Message missing(Operation operation) {
        return Message.words(operation.partial().down());
    }

    private static Message done(Operation operation) {
        var route = operation.route();
        return switch (operation.kind()) {
            case FAILOVER, RECOVERY, SWITCHOVER, SWITCHBACK, RESTORE, RESTART ->
                route.missed()
                        ? Message.of(MessageId.TARGET_MISSED, route.to(), route.asked())
                        : Message.of("in service");
            case REMOVE -> Message.of("out of service");
            case NODE_SUSPECTED -> Message.of("heard again");
            case NODE_JOINED, NODE_STOPPED, NODE_LOST, DRILL, CHANGE, UNREACHABLE -> NOTHING;
        };
    }

    private static Message place(@CompileTimeConstant String template, @Nullable NodeId node) {
        return node == null ? NOTHING : Message.of(template, node);
    }
}
