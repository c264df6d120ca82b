package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Failover;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.state.Hierarchies;

/**
 * Sets the site of a node and the failover policy of a resource, in the {@code PlacementRules}. Nothing that is in service moves because of
 * that.
 */
final class PlacementCommands {
    private PlacementCommands() {}

    static void setSite(ClusterTransaction tx, Command.SetSite c) {
        Preconditions.knownNode(tx, c.node());
        var rules = tx.policies.rules();
        if (rules.siteOf(c.node()).equals(c.site())) {
            throw c.site().isEmpty()
                    ? RejectedException.stale("{} has no site", c.node())
                    : RejectedException.stale("{} is in site {} already", c.node(), c.site());
        }
        tx.policies = tx.policies.withRules(rules.with(c.node(), c.site()));
        if (c.site().isEmpty()) {
            tx.info(c.node(), MessageId.SITE_CLEARED, c.node());
        } else {
            tx.info(c.node(), MessageId.SITE_SET, c.node(), c.site());
        }
        var state = tx.state();
        for (var hierarchy : Hierarchies.all(state)) {
            if (FailoverLimits.of(state, hierarchy) == Failover.SITE) {
                AutomaticSwitchback.reconfigured(tx, hierarchy.key());
            }
        }
    }

    static void setFailover(ClusterTransaction tx, Command.SetFailover c) {
        Preconditions.knownResource(tx, c.tag());
        var rules = tx.policies.rules();
        if (rules.failoverOf(c.tag()).equals(c.policy())) {
            throw RejectedException.stale("{} has this failover policy already", c.tag());
        }
        tx.policies = tx.policies.withRules(rules.with(c.tag(), c.policy()));
        tx.info(c.tag(), MessageId.FAILOVER_POLICY_SET, c.tag());
        if (c.policy().rebootAfter() > 0
                && Reboots.nodes(tx.before, Hierarchies.of(tx.before, c.tag())).size() > 1) {
            tx.addEvent(Severity.WARNING, c.tag(), Message.of(MessageId.REBOOT_POLICY_IGNORED, c.tag()));
        }
        if (c.policy().failedStop() == FailedStop.FENCE && tx.before.fencing() == null) {
            tx.addEvent(Severity.WARNING, c.tag(), Message.of(MessageId.FAILED_STOP_POLICY_IGNORED, c.tag()));
        }
        if (rules.failoverOf(c.tag()).failover() != c.policy().failover()) {
            AutomaticSwitchback.reconfigured(tx, c.tag());
        }
    }
}
