package io.genericark.kithost.calls;

/** A kit whose check only asks a service manager whether the service runs. */
public interface StateCheck {

    /** Whether a service that hangs would pass the check. */
    boolean missesHangs();
}
