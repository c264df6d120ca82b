package io.genericark.core.command;

import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import java.util.List;
import java.util.Optional;

/**
 * Guards the commands that replace several values at once, such as a whole policy. An operator who changes one value sends the others as
 * they were read, which would undo what another operator has changed since. {@link Command.CompareAndSet} refuses that.
 */
public final class Settings {

    private Settings() {}

    /** The command on the condition that what it replaces is still as in this state; the command itself if it needs no condition. */
    public static Command basedOn(ClusterState state, Command command) {
        return present(state, command)
                .<Command>map(seen -> new Command.CompareAndSet(seen, command))
                .orElse(command);
    }

    /** The entries of the log that make these changes: a single one, unless the cluster still has nodes that could not read it. */
    public static List<Command> together(ClusterState state, List<Command> changes) {
        return changes.size() > 1 && state.has(Feature.CHANGES_TOGETHER)
                ? List.of(new Command.Together(changes))
                : changes;
    }

    /** The changes that the command consists of. */
    public static List<Command> parts(Command command) {
        return command instanceof Command.Together together ? together.changes() : List.of(command);
    }

    /** Whether the command can be part of a {@link Command.Together}. */
    static boolean definesResource(Command command) {
        var change = unconditional(command);
        return change instanceof Command.CreateResource
                || change instanceof Command.SetParameters
                || change instanceof Command.SetNodeParameters
                || change instanceof Command.UnsetParameters
                || change instanceof Command.SetPolicy
                || change instanceof Command.SetFailover
                || change instanceof Command.SetColocation
                || change instanceof Command.SetReplication;
    }

    /** The command without its condition. */
    public static Command unconditional(Command command) {
        return command instanceof Command.CompareAndSet conditional ? conditional.change() : command;
    }

    /** The change, if its condition holds or it has been made already. */
    public static Command checked(ClusterState state, Command.CompareAndSet c) {
        var present = present(state, c.change())
                .orElseThrow(() -> RejectedException.notFound("there is no such setting; nothing was changed"));
        if (!present.equals(c.seen()) && !present.equals(c.change())) {
            throw RejectedException.because(
                    "another command has changed the same setting in the meantime; nothing was changed. Next: repeat the command");
        }
        return c.change();
    }

    /** The command that would set the present value of what this one replaces; empty for other commands, and for a resource that does not exist. */
    private static Optional<Command> present(ClusterState state, Command command) {
        var rules = state.policies().rules();
        return switch (command) {
            case Command.SetPolicy c ->
                Optional.ofNullable(state.resources().get(c.tag()))
                        .map(resource -> new Command.SetPolicy(c.tag(), resource.policy()));
            case Command.SetFailover c -> Optional.of(new Command.SetFailover(c.tag(), rules.failoverOf(c.tag())));
            case Command.SetColocation c ->
                Optional.of(new Command.SetColocation(c.tag(), rules.colocationOf(c.tag())));
            case Command.SetReplication c ->
                Optional.of(new Command.SetReplication(
                        c.tag(), state.replicationOf(c.tag()).policy()));
            case Command.SetFencing _ ->
                Optional.of(new Command.SetFencing(
                        state.fencing() == null ? null : state.fencing().settings()));
            case Command.SetTiming _ -> Optional.of(new Command.SetTiming(state.timing()));
            default -> Optional.empty();
        };
    }
}
