package io.genericark.api;

import java.util.Optional;

/**
 * A kit whose service is the processes that its {@code restore} leaves. The runtime supervises them, so the kit needs no pid file and no
 * test for "already running":
 *
 * {@snippet :
 * public void restore(KitContext ctx) throws KitException {
 *     ctx.spawn(List.of("/opt/shop/server", "--port", "8080"));
 * }
 * }
 *
 * <p>The runtime calls {@code restore} only when no process of the resource runs, and then waits until {@code quickCheck} passes. To stop
 * the service, it sends the {@link #stopSignal}, and SIGKILL when the timeout of {@code remove} is over. It never calls the default
 * methods for actions below: override those that your service needs.
 *
 * @since 0.7.0
 */
public interface DaemonKit extends RecoveryKit {

    /** The signals that ask a daemon to stop. Windows has none, and ends the processes at once. */
    enum StopSignal {
        /** The usual one. */
        TERM,
        /** As from Ctrl-C. */
        INT,
        /** Some servers then answer their open requests first. */
        QUIT,
        /** As from a closed terminal. */
        HUP,
        /** Its meaning is up to the program. */
        USR1,
        /** Its meaning is up to the program. */
        USR2,
        /** Some servers then end their workers in good order. */
        WINCH,
        /** For a program that has nothing to save. */
        KILL
    }

    /**
     * The signal that asks the service to stop. Always returns the same value.
     *
     * @return {@link StopSignal#TERM} by default
     */
    default StopSignal stopSignal() {
        return StopSignal.TERM;
    }

    /**
     * The user as whom the kit's programs run, with that user's groups and home directory. Always returns the same value.
     *
     * @return empty for the user of the runtime
     */
    default Optional<String> user() {
        return Optional.empty();
    }

    /**
     * The directory, variables and limits of the kit's programs. Always returns the same value.
     *
     * @return {@link Surroundings#NONE} by default
     * @since 0.8.0
     */
    default Surroundings surroundings() {
        return Surroundings.NONE;
    }

    /** Override this to ask the service to stop in its own way. It has half of the timeout; only then does the runtime send the signal. */
    @Override
    default void remove(KitContext ctx) throws KitException {}

    /** Override this to send the service a request. Without it, the service is healthy while its main process runs. */
    @Override
    default Health quickCheck(KitContext ctx) throws KitException {
        return Health.healthy();
    }

    /** Override this to repair the service without a restart. Without it, the runtime stops the service and calls {@code restore}. */
    @Override
    default void recover(KitContext ctx) throws KitException {
        restore(ctx);
    }
}
