package io.genericark.shell.dryrun;

import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Dependency;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Optional;

/** Starts a new child before a running service depends on it. Until the dependency exists, a failure of the child is its own. Pure. */
public final class ChildStart {
    private ChildStart() {}

    /** True when a running service would come to need what has yet to start. */
    public static boolean isNeeded(ClusterState state, Dependency needs) {
        var parent = state.resources().get(needs.parent());
        var placement = state.placementOf(needs.parent());
        var owner = placement.owner();
        return parent != null
                && parent.wanted()
                && state.resources().containsKey(needs.child())
                && owner != null
                && placement.phase() == Phase.PLACED
                && state.statusOf(needs.parent(), owner).state().inService()
                && !state.statusOf(needs.child(), owner).state().inService();
    }

    /** The command that starts the child on its parent's node; empty when it cannot start there without affecting the parent. */
    public static Optional<Command.Restore> command(ClusterState state, Dependency needs) {
        var owner = state.placementOf(needs.parent()).owner();
        if (owner == null || Hierarchies.of(state, needs.parent()).members().contains(needs.child())) {
            return Optional.empty();
        }
        var restore = new Command.Restore(needs.child(), owner);
        var dryRun = new DryRun(state, 0).submit(restore);
        return dryRun.refusal() == null
                        && owner.equals(
                                dryRun.state().placementOf(needs.child()).owner())
                        && dryRun.state().placementOf(needs.parent()).phase() == Phase.PLACED
                ? Optional.of(restore)
                : Optional.empty();
    }
}
