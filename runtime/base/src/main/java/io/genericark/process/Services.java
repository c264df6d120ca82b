package io.genericark.process;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The service control manager of Windows. Thread-safe; a call may block for half a minute while another service is busy. */
public interface Services {
    /** The name under which a node is installed. */
    String ARK = "ark";

    /** The system property that tells a process under which name the manager has started it. */
    String OWN_NAME = "ark.service";

    /** This machine's service manager under Windows; empty on Linux. */
    static Optional<Services> ofMachine() {
        return Platform.CURRENT.services();
    }

    /** What a service is doing. */
    enum State {
        STOPPED,
        STARTING,
        RUNNING,
        STOPPING,
        /** The service is paused, or is pausing or continuing. */
        PAUSED
    }

    /** Who starts a service. */
    enum StartType {
        /** Windows, at boot. */
        AUTOMATIC,
        /** The service starts on request: by an administrator, a dependent service, a trigger or a recovery action. */
        MANUAL,
        /** Nobody. It is the only way to cancel a restart that a recovery action has queued. */
        DISABLED
    }

    /**
     * A service at one moment.
     *
     * @param pid 0 while it has no process
     * @param exit why it last stopped; empty if it gave no error
     * @param hasOwnProcess false for a driver, and for a service that may share its process with others
     */
    record Status(State state, long pid, String exit, StartType startType, boolean hasOwnProcess) {}

    /** The status of a service; empty if there is none of this name. */
    Optional<Status> status(String name) throws IOException;

    /** Returns when its process has begun. Does nothing unless it is stopped. */
    void start(String name) throws IOException;

    /** Asks a service to stop. Does nothing if it is stopped, starting or stopping. */
    void stop(String name) throws IOException;

    /** The services that run and depend on it, in the order in which they can be stopped. */
    List<String> runningDependents(String name) throws IOException;

    void setStartType(String name, StartType type) throws IOException;

    /** Creates or updates a service that runs as the system, is restarted when it fails, and has time to stop before a shutdown. */
    void install(String name, String description, List<String> command, StartType type) throws IOException;

    /** Connects this process, which the manager has started, to the manager. Once, within 30 seconds of the start. */
    OwnService connect(String name) throws IOException;

    /** This process as a service. It counts as starting until {@link #running}. */
    interface OwnService {
        /** @param stop runs on a thread of its own when the service is asked to stop, and must end the process */
        void running(Runnable stop);

        /** Call it last. A failure that nobody has asked for is left unreported, so that the manager restarts the service. */
        void ending(int exitCode);
    }
}
