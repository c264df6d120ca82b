package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.Services;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Performs the release step {@code sc.exe stop NAME} without that program, which only asks a service to stop, and fails if it has stopped.
 * Disables the service, so that no recovery action or pending request starts it again; then kills its processes, and waits for their end.
 * Repeatable; blocks.
 */
public final class ServiceRelease {
    private static final String PROGRAM = "sc.exe";
    private static final String VERB = "stop";
    private static final long BETWEEN_CHECKS_MILLIS = 5;

    private ServiceRelease() {}

    /** The release step for a service. */
    public static List<String> step(String service) {
        return List.of(FileAccess.CURRENT.rootDirectory().resolve(PROGRAM).toString(), VERB, service);
    }

    /** The service, if a step is such a one. */
    static Optional<String> serviceOf(List<String> step) {
        return step.size() == 3
                        && step.getFirst().toLowerCase(Locale.ROOT).matches(".*[\\\\/]sc\\.exe")
                        && step.get(1).equals(VERB)
                ? Optional.of(step.getLast())
                : Optional.empty();
    }

    /**
     * Returns why the service may still run. One that shares its process is only asked to stop.
     *
     * @param limitNanos when to give up, by {@link Boottime}
     */
    static Optional<String> run(Services services, String name, long limitNanos)
            throws IOException, InterruptedException {
        if (services.status(name).isEmpty()) {
            return Optional.empty();
        }
        Optional<String> enabled = disable(services, name);
        Set<ProcessHandle> processes = new HashSet<>();
        while (true) {
            var status = services.status(name).filter(now -> now.state() != Services.State.STOPPED);
            if (status.isPresent() && status.get().hasOwnProcess()) {
                processes.addAll(processes(status.get()));
            } else if (status.isPresent()) {
                services.stop(name);
            }
            processes.addAll(
                    processes.stream().flatMap(ProcessHandle::descendants).toList());
            processes.forEach(ProcessHandle::destroyForcibly);
            processes.removeIf(process -> !process.isAlive());
            if (status.isEmpty() && processes.isEmpty()) {
                return enabled;
            }
            if (Boottime.nanos() >= limitNanos) {
                return Optional.of("the service does not end");
            }
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
        }
    }

    /** Disables the service, and returns a failure instead of throwing it: that must not keep the service from being killed. */
    private static Optional<String> disable(Services services, String name) {
        try {
            services.setStartType(name, Services.StartType.DISABLED);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the service may start again, because it cannot be disabled: " + e.getMessage());
        }
    }

    /** The main process of a service and its descendants; none if it has no process of its own. */
    public static Set<ProcessHandle> processes(Services.Status status) {
        Set<ProcessHandle> all = new HashSet<>();
        if (status.hasOwnProcess() && status.pid() != 0) {
            ProcessHandle.of(status.pid()).ifPresent(main -> {
                all.add(main);
                main.descendants().forEach(all::add);
            });
        }
        return all;
    }
}
