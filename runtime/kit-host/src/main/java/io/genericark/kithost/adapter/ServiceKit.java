package io.genericark.kithost.adapter;

import io.genericark.api.Ability;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitFamily;
import io.genericark.kithost.calls.StateCheck;
import io.genericark.kithost.child.Children;
import io.genericark.process.Services;
import io.genericark.process.Services.StartType;
import io.genericark.process.Services.State;
import io.genericark.process.Services.Status;
import io.genericark.release.ServiceRelease;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A kit for a service of Windows. It owns the service's start type: manual from a restore on, so that no boot starts it, and disabled from a
 * remove on, so that no recovery action, trigger or dependent service does. Windows starts the service's process, which is therefore in no
 * job of the node: when the lease ends, a {@link ServiceRelease} kills it.
 *
 * <p>Thread-safe; blocks as the service manager does.
 */
final class ServiceKit extends AdapterKit implements Preflight, StandbyCheck, StateCheck {
    static final String PREFIX = "service:";
    static final KitFamily FAMILY = new KitFamily("service", "Windows", "any service of this machine", List.of());

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@$ -]{1,256}");
    private static final long BETWEEN_CHECKS_MILLIS = 50;

    /** How often a remove checks that the processes of a stopped service have ended, before it kills them. */
    private static final int CHECKS_BEFORE_KILL = 100;

    private final String name;
    private final Services services;

    private interface Call<T> {
        T make() throws IOException;
    }

    private ServiceKit(String name, Services services, Children children) {
        super(
                new KitDescriptor(PREFIX + name, "1", "the service " + name, List.of(), UnitTimeouts.USUAL.actions()),
                children);
        this.name = name;
        this.services = services;
    }

    /** The kit for a service, which need not exist. */
    static ServiceKit of(String name, Services services, Children children) throws KitException {
        if (!NAME.matcher(name).matches()) {
            throw Adapters.unusable(
                    PREFIX + name,
                    "'" + name + "' is not a valid service name",
                    "write the SERVICE_NAME that `sc.exe query` shows, not the display name");
        }
        if (name.equalsIgnoreCase(Services.ARK)) {
            throw Adapters.unusable(PREFIX + name, "that service is the node itself", "name another service");
        }
        return new ServiceKit(name, services, children);
    }

    @Override
    public boolean missesHangs() {
        return true;
    }

    @Override
    String source() {
        return FAMILY.source();
    }

    @Override
    String hash() {
        return "";
    }

    /** Registers no step for a service that the guard could not kill. */
    @Override
    void announce(KitContext ctx) throws KitException {
        requireUsable(status(name), KitException.Kind.NOT_STARTED);
        ctx.letGo(new LetGoStep(ServiceRelease.step(name)));
    }

    /** The kit's descriptor. A service in a shared process is refused; a missing one is not, because it may be installed later. */
    @Override
    KitDescriptor describe() throws KitException {
        Optional<Status> status = status(name);
        if (status.isPresent()) {
            requireUsable(status, KitException.Kind.DENIED);
        }
        return descriptor();
    }

    private void requireUsable(Optional<Status> status, KitException.Kind kind) throws KitException {
        Finding obstacle = obstacle(status).orElse(null);
        if (obstacle != null) {
            throw new KitException(kind, obstacle.what(), obstacle.why(), obstacle.next());
        }
    }

    private Optional<Finding> obstacle(Optional<Status> status) {
        String what = "service " + name + " cannot be protected";
        if (status.isEmpty()) {
            return Optional.of(new Finding(
                    Severity.ERROR,
                    what,
                    "this machine has no such service",
                    "install it, or use the SERVICE_NAME that `sc.exe query state= all` shows"));
        }
        return status.get().hasOwnProcess()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.ERROR,
                        what,
                        "it has no process of its own, so the guard could not kill it alone",
                        "stop it; then, if its maker allows that: sc.exe config \"" + name + "\" type= own"));
    }

    @Override
    void restore(AdapterRun run) throws KitException {
        Status before = settled(run, name);
        if (before.state() == State.PAUSED) {
            stop(run);
        }
        start(run);
    }

    @Override
    void recover(AdapterRun run) throws KitException {
        restore(run); // a recovery action of Windows may have restarted it already
    }

    private void start(AdapterRun run) throws KitException {
        run.ctx().gate().check();
        setStartType(StartType.MANUAL);
        try {
            services.start(name);
        } catch (IOException e) {
            throw failed("did not start", String.valueOf(e.getMessage()));
        }
        Status after = settled(run, name);
        if (after.state() != State.RUNNING) {
            throw failed("did not start", "it is " + words(after));
        }
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.MANAGED, Ability.QUICK_RELEASE);
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        during(KitAction.REMOVE, ctx, run -> {
            Optional<Status> status = status(name);
            if (status.filter(Status::hasOwnProcess).isPresent()) {
                setStartType(StartType.DISABLED);
                stop(run);
            } else if (status.filter(shared -> shared.state() != State.STOPPED).isPresent()) {
                requireUsable(status, KitException.Kind.DENIED); // it may be a part of Windows, so it is left alone
            }
            return true;
        });
    }

    /** Windows stops no service while another one that depends on it runs. */
    private void stop(AdapterRun run) throws KitException {
        for (String dependent : ask(() -> services.runningDependents(name))) {
            run.ctx().log().info("stopping the service {}, which depends on {}", dependent, name);
            stop(run, dependent);
        }
        Set<ProcessHandle> processes = ServiceRelease.processes(settled(run, name));
        stop(run, name);
        for (int checks = 0; processes.stream().anyMatch(ProcessHandle::isAlive); checks++) {
            if (checks >= CHECKS_BEFORE_KILL) {
                processes.forEach(ProcessHandle::destroyForcibly);
            }
            run.pause(BETWEEN_CHECKS_MILLIS, "service " + name + " has stopped, but its processes have not ended");
        }
    }

    private void stop(AdapterRun run, String service) throws KitException {
        while (settled(run, service).state() != State.STOPPED) {
            try {
                services.stop(service);
            } catch (IOException e) {
                throw failed("did not stop", (service.equals(name) ? "" : service + ": ") + e.getMessage());
            }
            run.pause(BETWEEN_CHECKS_MILLIS, "service " + service + " has not stopped");
        }
    }

    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        Status status = status(name).orElse(null);
        if (status == null) {
            return Health.failed("this machine has no service " + name);
        }
        String words = "service " + name + " is " + words(status);
        return switch (status.state()) {
            case RUNNING ->
                status.startType() == StartType.AUTOMATIC
                        ? Health.healthy(startsAtBoot() + ". Next, on " + ctx.node() + ": " + makeManual())
                        : Health.healthy();
            case STOPPED, PAUSED -> Health.failed(words);
            case STARTING, STOPPING -> Health.unknown(words);
        };
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        return List.of(obstacle(status(name))
                .orElse(new Finding(Severity.OK, "service " + name, "it is installed, with a process of its own", "")));
    }

    @Override
    public List<Finding> standbyCheck(KitContext ctx) throws KitException {
        Status status = status(name).orElse(null);
        if (status != null && !status.hasOwnProcess() && status.state() != State.STOPPED) {
            return obstacle(Optional.of(status)).stream().toList();
        }
        if (status != null && status.state() != State.STOPPED) {
            String next = makeManual() + "; then: net stop \"" + name + "\"";
            return List.of(new Finding(Severity.ERROR, "service " + name + " is " + words(status), "", next));
        }
        return status != null && status.startType() == StartType.AUTOMATIC
                ? List.of(new Finding(Severity.WARNING, startsAtBoot(), "", makeManual()))
                : List.of();
    }

    private String startsAtBoot() {
        return "service " + name + " starts at boot, even if the cluster runs it on another node";
    }

    private String makeManual() {
        return "sc.exe config \"" + name + "\" start= demand";
    }

    private static String words(Status status) {
        String state = status.state().name().toLowerCase(Locale.ROOT);
        return status.state() == State.STOPPED && !status.exit().isEmpty() ? state + ": " + status.exit() : state;
    }

    /** The status as soon as the service is neither starting nor stopping. */
    private Status settled(AdapterRun run, String service) throws KitException {
        while (true) {
            Status status = status(service).orElseThrow(() -> failed("cannot be used", service + " was deleted"));
            if (status.state() != State.STARTING && status.state() != State.STOPPING) {
                return status;
            }
            run.pause(BETWEEN_CHECKS_MILLIS, "service " + service + " is still " + words(status));
        }
    }

    private Optional<Status> status(String service) throws KitException {
        return ask(() -> services.status(service));
    }

    private void setStartType(StartType type) throws KitException {
        ask(() -> {
            services.setStartType(name, type);
            return true;
        });
    }

    private static <T> T ask(Call<T> call) throws KitException {
        try {
            return call.make();
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "the service manager refuses",
                    String.valueOf(e.getMessage()),
                    "run the node as the service ark, or as an administrator",
                    e);
        }
    }

    private KitException failed(String what, String why) {
        return new KitException(
                KitException.Kind.BROKEN,
                "service " + name + " " + what,
                why,
                "see the logs System and Application in the Event Viewer");
    }
}
