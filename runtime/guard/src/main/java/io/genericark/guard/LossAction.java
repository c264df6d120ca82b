package io.genericark.guard;

/** What happens to a node's resources when its lease is lost. */
public enum LossAction {
    /** The guard kills all marked processes and runs the release steps, at once. */
    KILL,
    /**
     * As {@link #KILL}, then the machine is rebooted when the lease ran out, or when something was left whatever the
     * cause.
     */
    REBOOT
}
