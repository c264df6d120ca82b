package io.genericark.api;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The context of one action on one resource: everything the kit needs to know, and the only way to report back other than the
 * return value. Implemented by the runtime; valid only until the action returns.
 *
 * <p>All methods may be called from any thread that the action uses; none waits for anything but local files.
 */
public interface KitContext {

    /**
     * The tag of the resource: its name in the cluster.
     *
     * @return such as {@code web}
     */
    String tag();

    /**
     * The id of the resource: what it represents outside the cluster. The kit defines its form.
     *
     * @return such as an IP address or a mount point; never empty: the tag if no id was given
     */
    String id();

    /**
     * The node on which this runs.
     *
     * @return its name in the cluster
     */
    String node();

    /**
     * The epoch of the hierarchy's placement. It increases with each placement and serves as the fencing token: pass it along
     * with every write that can carry or compare a token.
     *
     * @return the epoch; 0 for a check that belongs to no placement
     */
    long epoch();

    /**
     * Which node owns the resource, and which did before.
     *
     * @return what the cluster's log said when this action began
     */
    default Ownership ownership() {
        return Ownership.UNKNOWN;
    }

    /**
     * When the resource was taken out of service on its last owner. What another node has set up since then is not outdated.
     *
     * @return the time by the clock of the node that reported it; empty if the resource runs there, has moved, or has failed
     */
    default Optional<Instant> lastOwnerStopped() {
        return Optional.empty();
    }

    /**
     * How long a restore should wait for an outside service, such as the API of a cloud, before it {@linkplain #giveWay gives way}.
     *
     * @return the time from the start of the action; empty if no other node is left to try, and outside of a restore
     */
    default Optional<Duration> patience() {
        return Optional.empty();
    }

    /**
     * Declares that this restore has used up its {@linkplain #patience patience}, and has left nothing that {@code remove} would have to
     * undo. The kit then throws {@link KitException.Kind#TRANSIENT} if it has written nothing, and {@link KitException.Kind#INDETERMINATE}
     * if it may have. The cluster tries another node, and this one again if none succeeds.
     */
    default void giveWay() {}

    /**
     * Whether a restore gets the resource back as this node has left it.
     *
     * @return true if this node has removed it in good order, and no other node can have changed it since
     */
    default boolean isUntouched() {
        return false;
    }

    /**
     * Whether a parameter is set to the same value on all nodes of the resource, so that what it describes need not change in a move.
     *
     * @param parameter its name
     * @return false if it is not set, and outside of a restore and of {@link MovePreparation#prepareMove}
     * @since 0.7.0
     */
    default boolean isSameOnAllNodes(String parameter) {
        return false;
    }

    /**
     * Whether the move that is being prepared may lose clients: it belongs to {@code ark node drain --force}, or a drill gives the service back
     * to the node that had it before.
     *
     * @return false outside of {@link MovePreparation#prepareMove}
     * @since 0.7.0
     */
    default boolean isMoveForced() {
        return false;
    }

    /**
     * Whether the move that is being prepared must not wait, because the owner is stopping or sick, or a drill gives the service back. The
     * target then has 15 seconds, whatever {@link #timeLeft} says.
     *
     * @return false outside of {@link MovePreparation#prepareMove}
     * @since 0.7.0
     */
    default boolean isMoveUrgent() {
        return false;
    }

    /**
     * Whether an operator has asked for this preflight, as with {@code ark doctor}.
     *
     * @return false for the periodic preflight, for a rehearsal, and for every other action
     * @since 0.7.0
     */
    default boolean isPreflightRequested() {
        return false;
    }

    /**
     * The nodes of the resource that the cluster has declared lost. They may no longer act, but a machine whose programs all stand still
     * has released nothing, and its kernel keeps answering.
     *
     * @return what the cluster's log said when this action began: by the name of each node, the IP addresses or host names at which the
     *     other nodes reached it
     */
    default Map<String, List<String>> lostNodes() {
        return Map.of();
    }

    /**
     * The addresses at which the other nodes reach this one. A node that loses one of them may be cut off from its cluster.
     *
     * @return the IP addresses in this node's entry of {@code ark.nodes}
     * @since 0.8.0
     */
    default List<String> ownAddresses() {
        return List.of();
    }

    /**
     * What a {@link Replicable} kit must know.
     *
     * @return what the cluster's log said when this action began; empty unless the resource has the policy {@code replication}
     */
    default Optional<Replicable.Context> replication() {
        return Optional.empty();
    }

    /**
     * The move that is being prepared, or the move for which a {@linkplain Replicable primary} is removed, if that may go on
     * as a standby.
     *
     * @return empty outside of {@link MovePreparation#prepareMove} and of such a remove
     */
    default Optional<MovePreparation.Move> move() {
        return Optional.empty();
    }

    /**
     * The parameters of the resource.
     *
     * @return the parameters, validated and with defaults filled in
     */
    Parameters parameters();

    /**
     * The time left until this action is cancelled. The clock also runs while the machine is suspended.
     *
     * @return never negative; zero when the action should have ended
     */
    Duration timeLeft();

    /**
     * The longest time that one write to something outside this node may take, from the passed gate until the reply arrives or
     * the kit gives up for good. The cluster's time budget relies on it: soon after this node's lease has ended, another node
     * acts. Reads should respect it too, so that an unresponsive peer costs no more than this.
     *
     * @return a time that follows from the lease; positive
     */
    Duration longestCall();

    /**
     * The permission to write.
     *
     * @return the gate; check it before each write
     */
    Gate gate();

    /**
     * The log of this resource on this node. Each line already carries tag, action and epoch.
     *
     * @return a logger
     */
    Logger log();

    /**
     * Prepares the start of a program that belongs to this resource. Its processes carry the resource's tag, in their environment and
     * by their control group, and have a session of their own. So the runtime can end them when {@code remove} fails or leaves them
     * running. The processes of a plain {@code new ProcessBuilder} end only with everything else on the node.
     *
     * <p>Set the directory, variables and redirections as usual, but do not replace the builder's command or clear its environment.
     * When a {@link DaemonKit} starts its service, the output goes where that of {@link #spawn} goes; to read it, redirect it to a pipe.
     * Any other kit sends a service's output to a file: a pipe closes when the kit-host is replaced. A program that cannot be started may end with
     * exit code 126 or 127 instead of causing an exception. Processes outlast their action only if it has successfully started the service.
     *
     * <p>On Windows the processes belong to the node only, so a service also needs a {@linkplain #letGo release step}.
     *
     * @param command the program and its arguments
     * @return a new builder, for use during this action
     */
    default ProcessBuilder processBuilder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command));
        builder.environment().put("ARK_TAG", tag());
        return builder;
    }

    /**
     * Checks the gate, and starts a program that belongs to this resource and keeps running. The output of a {@link DaemonKit}'s program
     * goes to the resource's log. Use {@link #processBuilder} to set its directory or variables.
     *
     * @param command the program and its arguments
     * @return its process id
     * @throws KitException if the gate is closed, or the program cannot be started
     * @since 0.7.0
     */
    default long spawn(List<String> command) throws KitException {
        gate().check();
        try {
            return processBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .pid();
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "cannot start " + command.getFirst(),
                    String.valueOf(e.getMessage()),
                    "install it, or correct its path",
                    e);
        }
    }

    /**
     * Registers a release step: a command that the guard runs when this node loses its right to act, even if the kit and the
     * node process are dead. Call it during {@code restore} or {@code recover}, <em>before</em> the write that the step undoes.
     * A {@code remove} that is about to fail may register one, too; the service then moves only if that step succeeds.
     * The steps of one action replace those of the previous action. They run in reverse order, and may run several times.
     *
     * @param step the command to run
     */
    void letGo(LetGoStep step);

    /**
     * Adds a warning to the result: the action succeeds, but something needs attention. The resource is then shown as ISU with
     * this text.
     *
     * @param text what, why, and what to do next, in one line
     */
    void warn(String text);
}
