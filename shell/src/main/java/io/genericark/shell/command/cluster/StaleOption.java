package io.genericark.shell.command.cluster;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.QuorumView;
import picocli.CommandLine.Option;

/**
 * For commands that save the definition. Only a node with a lease is known to have applied the log: a restarted node without one may know
 * an old snapshot, or nothing at all.
 */
final class StaleOption {
    @Option(
            names = "--stale",
            description =
                    "without quorum, write what this node knows, which may be incomplete; the exit code is then 3")
    private boolean allowed;

    /**
     * The exit code of a command that saves the definition in this snapshot.
     *
     * @throws CommandFailure when the definition may be incomplete, and the operator has not asked for it
     */
    Exit check(Ark ark, ClusterSnapshot snapshot) {
        if (snapshot.hasQuorum() && snapshot.report().leaseLeftMillis() >= 0) {
            return Exit.OK;
        }
        if (!snapshot.hasQuorum()) {
            ark.printErr(QuorumView.of(snapshot).warning());
        }
        var node = snapshot.report().node();
        if (!allowed) {
            throw Exit.REFUSED.failure(
                    "nothing was written: {} has no lease, so its definition may be incomplete. Next: use a"
                            + " node that has quorum, or add --stale",
                    node);
        }
        ark.printErr("{} has no lease, so this definition may be incomplete or empty", node);
        return Exit.DEGRADED;
    }
}
