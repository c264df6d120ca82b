package io.genericark.scenario;

import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.Fence;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The fencing kit of one node: shuts other machines down in 1.5 s, or fails as the script says. */
final class SimulatedFencing {
    private static final long MILLIS = 1_500;

    private final Actor self;
    private final Stage stage;
    private final BootClock clock;
    private final SortedMap<String, Optional<NodeEvent.FencingEnded>> attempts = new TreeMap<>();
    private String problem = "";
    private boolean lies;

    SimulatedFencing(Actor self, Stage stage, BootClock clock) {
        this.self = self;
        this.stage = stage;
        this.clock = clock;
    }

    /** From now on attempts report success, and switch nothing off. */
    void lie() {
        lies = true;
        problem = "";
    }

    /** From now on attempts fail for this reason; empty: they succeed. */
    void fail(String reason) {
        problem = reason;
        lies = false;
    }

    void keepTo(List<FencingOrder> orders) {
        attempts.keySet().retainAll(orders.stream().map(SimulatedFencing::key).collect(Collectors.toSet()));
        for (var order : orders) {
            var known = attempts.get(key(order));
            if (known == null) {
                attempts.put(key(order), Optional.empty());
                clock.in(MILLIS, () -> end(order));
            } else if (known.isPresent()) {
                self.tell(known.get());
            } else if (order.wish() == FencingOrder.Wish.CANCEL) {
                answer(order, Fence.Outcome.UNKNOWN, "cancelled");
            }
        }
    }

    private static String key(FencingOrder order) {
        return order.node() + " " + order.incarnation() + " " + order.number();
    }

    private void end(FencingOrder order) {
        var known = attempts.get(key(order));
        if (known == null || known.isPresent() || !self.takesPart()) {
            return;
        }
        if (lies) {
            stage.trace.event(self.id, order.kit() + " says that " + order.node() + " is off");
        } else if (problem.isEmpty()) {
            stage.trace.event(self.id, "shuts " + order.node() + " down with " + order.kit());
            stage.actor(order.node()).powerOff();
            stage.spread();
        }
        answer(order, problem.isEmpty() ? Fence.Outcome.OFF : Fence.Outcome.UNKNOWN, problem);
    }

    private void answer(FencingOrder order, Fence.Outcome outcome, String reason) {
        var ended = new NodeEvent.FencingEnded(order.node(), order.incarnation(), order.number(), outcome, reason);
        attempts.put(key(order), Optional.of(ended));
        self.tell(ended);
    }
}
