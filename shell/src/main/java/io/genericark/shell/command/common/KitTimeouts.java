package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.core.resource.Policy;
import io.genericark.kitclient.protocol.StartDelay;

/** The timeouts that a kit proposes for a resource with these parameters. Pure. */
public record KitTimeouts(Kit kit, NodeParameters given) {

    public Policy defaultPolicy() {
        return coveringDelay(Policy.DEFAULT
                .withRestoreTimeoutMillis(kit.restoreTimeoutMillis())
                .withRemoveTimeoutMillis(kit.removeTimeoutMillis())
                .withCheckTimeoutMillis(kit.checkTimeoutMillis())
                .withRecoverTimeoutMillis(kit.recoverTimeoutMillis())
                .withReleaseMillis(Math.min(kit.releaseMillis(), Policy.LONGEST_RELEASE_MILLIS)));
    }

    /** Raises the timeouts of restore and recover to those of the kit plus the longest start delay, if one is given. */
    public Policy coveringDelay(Policy policy) {
        var delay = delayMillis();
        if (delay == 0) {
            return policy;
        }
        return policy.withRestoreTimeoutMillis(
                        Math.max(policy.restoreTimeoutMillis(), kit.restoreTimeoutMillis() + delay))
                .withRecoverTimeoutMillis(Math.max(policy.recoverTimeoutMillis(), kit.recoverTimeoutMillis() + delay));
    }

    /** The longest start delay that is given for an agent. A script's parameter of that name means something else. */
    private long delayMillis() {
        return given.values(StartDelay.SPEC.name()).stream()
                .filter(_ -> kit.acceptsUndeclared())
                .mapToLong(text -> StartDelay.of(text).toMillis())
                .max()
                .orElse(0);
    }
}
