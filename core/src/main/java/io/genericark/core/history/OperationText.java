package io.genericark.core.history;

import io.genericark.core.Message;
import io.genericark.core.MessageCode;
import io.genericark.core.NodeId;
import org.jspecify.annotations.Nullable;

/** Operations as sentences: what was done, and the result. */
final class OperationText {
    private static final Message NOTHING = Message.of("");

    private OperationText() {}

    static Message of(Operation operation) {
        var outcome = outcome(operation);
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
            case FAILOVER -> Message.of("failover of {}{}", name, move);
            case SWITCHOVER -> Message.of("switchover of {}{}", name, move);
            case SWITCHBACK -> Message.of("switchback of {}{}", name, move);
            case RECOVERY -> Message.of("recovery of {}{}", name, home);
            case REMOVE -> Message.of("remove of {}{}", name, home);
            case RESTART -> Message.of("restart of {}{}", name, home);
            case RESTORE -> Message.of("restore of {}{}", name, place(" on {}", goal));
            case NODE_JOINED -> Message.of("{} joined", name);
            case NODE_STOPPED ->
                open ? Message.of(MessageCode.NODE_STOPPING, name) : Message.of("{} was stopped", name);
            case NODE_LOST -> Message.of("{} was lost", name);
            case NODE_SUSPECTED -> Message.of(open ? "{} is suspected" : "{} was suspected", name);
            case DRILL -> operation.steps().kept().getLast().message();
            case CHANGE ->
                operation.steps().kept().isEmpty()
                        ? Message.of("change of {}", name)
                        : operation.steps().kept().getFirst().message();
        };
    }

    private static Message outcome(Operation operation) {
        return switch (operation.result()) {
            case IN_PROGRESS -> operation.kind().isOfNode() ? NOTHING : Message.of("in progress");
            case NOWHERE -> Message.of("not in service on any node");
            case DONE -> done(operation);
            case REPLACED -> Message.of("replaced by another request");
            case ABANDONED -> Message.of("given up before anything was stopped");
            case UNKNOWN -> Message.of("this node does not know how it ended");
        };
    }

    private static Message done(Operation operation) {
        var route = operation.route();
        return switch (operation.kind()) {
            case FAILOVER, RECOVERY, SWITCHOVER, SWITCHBACK, RESTORE, RESTART ->
                route.missed()
                        ? Message.of("in service on {}, not on {}", route.to(), route.asked())
                        : Message.of("in service");
            case REMOVE -> Message.of("out of service");
            case NODE_SUSPECTED -> Message.of("heard again");
            case NODE_JOINED, NODE_STOPPED, NODE_LOST, DRILL, CHANGE -> NOTHING;
        };
    }

    private static Message place(String template, @Nullable NodeId node) {
        return node == null ? NOTHING : Message.of(template, node);
    }
}
