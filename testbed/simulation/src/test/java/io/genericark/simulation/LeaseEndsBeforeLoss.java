package io.genericark.simulation;

import io.genericark.core.node.Activity;
import io.genericark.core.state.MembershipState;

/**
 * In a cluster with a store: the lease of a node has ended when the cluster declares it lost, and the node gets none afterwards. Only
 * then may another node take over. Excepted are a machine that was paused in a way that it cannot notice, a node process that stands still
 * while its guard keeps the time, and a node that is leaving and has released everything: it does nothing with its lease.
 */
final class LeaseEndsBeforeLoss implements Invariant {
    @Override
    public void check(World world) {
        if (!world.store.exists()) {
            return;
        }
        for (var machine : world.machines()) {
            var process = machine.process();
            var node = world.log.newest().nodes().get(machine.id);
            if (process == null || node == null || !machine.isUp() || machine.unseenNanos() > 0) {
                continue;
            }
            var view = process.view();
            var own = view.cluster().nodes().get(machine.id);
            if (own != null && own.presence() == MembershipState.LEAVING && machine.acting.isEmpty()) {
                continue;
            }
            if (node.presence() == MembershipState.LOST
                    && node.incarnation() == view.incarnation()
                    && view.activity() == Activity.HOLDING
                    && view.lease().runs(machine.clock.read(world.agenda.now()))) {
                throw new Violation(this, world, machine + " is lost, and its lease still runs");
            }
        }
    }
}
