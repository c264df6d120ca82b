package io.genericark.kithost.calls;

/** A kit that says whether its checks ask only the service, on this machine. If so, the service is silent when a check times out. */
public interface LocalCheck {

    /** Whether the check stays on this machine. False when it asks AWS or another machine, which may be silent instead of the service. */
    boolean isCheckLocal();

    /** Whether its quickCheck is also its standby check, as the {@code status} of an init script is. */
    default boolean isStandbyCheck() {
        return false;
    }
}
