package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import java.util.HashMap;
import java.util.Map;

/**
 * What runs on a machine gets every action with the parameters that it was restored with, from a node process that was started since, too.
 */
final class KeepsItsParameters implements Invariant {
    private record Place(Machine machine, Tag tag) {}

    private final Map<Place, ActionOrder> restored = new HashMap<>();

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        var place = new Place(machine, order.tag());
        var before = restored.get(place);
        if (order.action() == Action.RESTORE && !machine.acting.has(order.tag())) {
            restored.put(place, order);
        } else if (before != null
                && (before.incarnation() == order.incarnation() || machine.acting.has(order.tag()))
                && !before.parameters().equals(order.parameters())) {
            throw new Violation(
                    this,
                    world,
                    machine + ": " + order.action() + " of " + order.tag() + " with " + order.parameters()
                            + ", which was restored with " + before.parameters());
        }
    }
}
