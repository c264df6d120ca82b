package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.LocalState;
import io.genericark.core.resource.Action;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Hierarchies;
import org.jspecify.annotations.Nullable;

/** Under some seeds, one resource never answers a quickCheck, on any node: it must stop moving. If it has no other node, its restart cures it. */
final class SilentResource {
    private static final double SEEDS = 0.05;

    private final World world;
    private @Nullable Tag tag;

    SilentResource(World world) {
        this.world = world;
        var chance = new Chance(world.plan.seed() ^ Plan.SILENCE);
        tag = chance.happens(SEEDS) ? new Tag("a" + chance.below(2)) : null;
    }

    /** All resources answer in this run. */
    void none() {
        tag = null;
    }

    /** Whether this is the silent resource. False for a kit without quickCheck, which has nothing to answer. */
    boolean is(Tag other) {
        var resource = other.equals(tag) ? world.log.newest().resources().get(other) : null;
        return resource != null && !resource.kit().equals(KitHost.BARE);
    }

    void ordered(ActionOrder order) {
        if (order.action() == Action.REMOVE && is(order.tag()) && !hasAnotherNode(order.tag())) {
            none();
        }
    }

    private boolean hasAnotherNode(Tag silent) {
        var state = world.log.newest();
        return Candidates.hasAnother(state, Hierarchies.of(state, silent));
    }

    boolean exists() {
        return tag != null;
    }

    /** True when this resource, or one that it needs, is silent. */
    boolean affects(Tag other) {
        return Hierarchies.withDescendants(world.log.newest(), other).stream().anyMatch(this::is);
    }

    /** Why a resource that this affects has not settled, or null. */
    @Nullable
    String obstacle(Tag other, Machine owner) {
        var process = owner.process();
        if (process == null) {
            return owner.id + " does not run";
        }
        var local = process.view().local(other);
        var hasSettled = is(other)
                ? local.state() instanceof LocalState.Silent && hasAnotherNode(other)
                : !local.isIn() || owner.acting.works(other); // it waits for what it needs
        return hasSettled ? null : other + " is silent or needs what is silent, and is " + local.state();
    }
}
