package io.genericark.kithost.adapter;

import io.genericark.process.Services;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A service manager without processes, with the refusals that Microsoft documents. A start or stop is pending for one query. */
final class StandInServices implements Services {
    final List<String> calls = new ArrayList<>();

    private final Map<String, Service> all = new HashMap<>();

    static final class Service {
        State state = State.STOPPED;
        StartType startType = StartType.MANUAL;
        boolean hasOwnProcess = true;

        /** If not empty, the service stops again with this error after each start. */
        String failure = "";

        final List<String> dependents = new ArrayList<>();
    }

    /** The service with this name, which is created if it is new. */
    Service service(String name) {
        return all.computeIfAbsent(name, _ -> new Service());
    }

    @Override
    public Optional<Status> status(String name) {
        return Optional.ofNullable(all.get(name)).map(service -> {
            var status = new Status(service.state, 0, service.failure, service.startType, service.hasOwnProcess);
            service.state = switch (service.state) {
                case STARTING -> service.failure.isEmpty() ? State.RUNNING : State.STOPPED;
                case STOPPING -> State.STOPPED;
                case STOPPED, RUNNING, PAUSED -> service.state;
            };
            return status;
        });
    }

    @Override
    public void start(String name) throws IOException {
        if (service(name).startType == StartType.DISABLED) {
            throw new IOException("it is disabled (error 1058)");
        }
        if (service(name).state == State.STOPPED) {
            calls.add("start " + name);
            service(name).state = State.STARTING;
        }
    }

    @Override
    public void stop(String name) throws IOException {
        if (!runningDependents(name).isEmpty()) {
            throw new IOException("dependent services run (error 1051)");
        }
        if (service(name).state == State.RUNNING || service(name).state == State.PAUSED) {
            calls.add("stop " + name);
            service(name).state = State.STOPPING;
        }
    }

    @Override
    public List<String> runningDependents(String name) {
        return service(name).dependents.stream()
                .filter(dependent -> service(dependent).state != State.STOPPED)
                .toList();
    }

    @Override
    public void setStartType(String name, StartType type) {
        service(name).startType = type;
    }

    @Override
    public void install(String name, String description, List<String> command, StartType type) {
        throw new UnsupportedOperationException("a kit installs no service");
    }

    @Override
    public OwnService connect(String name) {
        throw new UnsupportedOperationException("a kit-host is no service");
    }
}
