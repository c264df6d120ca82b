package io.genericark.kithost.calls;

/** A kit that says whether its checks ask only the service, on this machine. If so, the service is silent when a check times out. */
public interface LocalCheck {

    /** False when they ask AWS or another machine, which may be silent instead of the service. */
    boolean isCheckLocal();
}
