package io.genericark.kithost.calls;

/** A kit that says whether its checks ask only the service, on this machine. If so, the service is silent when a check times out. */
public interface LocalCheck {

    /** Whether the check stays on this machine. False when it asks AWS or another machine, which may be silent instead of the service. */
    boolean isCheckLocal();

    /** Whether the contract of its kind, such as OCF or LSB, promises a check that fails for a stopped service. */
    default boolean promisesToNoticeAStop() {
        return false;
    }
}
