package io.genericark.kithost.adapter;

import io.genericark.api.Ability;
import io.genericark.api.ComparedFiles;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitFamily;
import io.genericark.kithost.calls.StateCheck;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.Children;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A kit for a systemd unit: restore starts it, remove stops it, its parts, what would start it again, and what it has triggered.
 * recover restarts it, and quickCheck asks systemd for its state. A unit that has ended is failed even if systemd restarts it; that restart
 * then counts as the recovery.
 *
 * <p>systemd starts the unit's processes, so they carry no mark: when the lease expires, the guard kills and stops the unit.
 *
 * <p>Thread-safe; blocks as {@code systemctl} does.
 */
final class SystemdKit extends AdapterKit
        implements Preflight, StandbyCheck, MovePreparation, ComparedFiles, StateCheck {

    private static final Pattern UNIT = Pattern.compile("[A-Za-z0-9._@\\\\-]{1,255}");
    private static final Pattern TEMPLATE = Pattern.compile("(.+@)(\\.[a-z]+)?");
    private static final String RELEASE = ReleaseScript.resource("unit.sh");

    private final String unit;
    private final AdapterSettings settings;
    private final Children children;
    private final UnitHistory history;
    private final UnitOrder order;
    private final DiskGuards disks;

    private SystemdKit(
            String unit,
            AdapterSettings settings,
            Children children,
            UnitHistory history,
            UnitOrder order,
            DiskGuards disks) {
        super(
                new KitDescriptor(
                        "systemd:" + unit, "1", "the systemd unit " + unit, List.of(), UnitTimeouts.USUAL.actions()),
                children);
        this.unit = unit;
        this.settings = settings;
        this.children = children;
        this.history = history;
        this.order = order;
        this.disks = disks;
    }

    /**
     * The kit for a unit, which need not exist; {@code .service} may be left out of the name.
     *
     * @param history shared by all kits of this machine
     */
    static SystemdKit of(
            String unit,
            AdapterSettings settings,
            Children children,
            UnitHistory history,
            UnitOrder order,
            DiskGuards disks)
            throws KitException {
        if (!UNIT.matcher(unit).matches()) {
            throw Adapters.unusable(
                    "systemd:" + unit,
                    "'" + unit + "' is not a valid unit name",
                    "write it as `systemctl list-units` shows it, such as systemd:nginx.service");
        }
        Matcher template = TEMPLATE.matcher(unit);
        if (template.matches()) {
            throw Adapters.unusable(
                    "systemd:" + unit,
                    unit + " is a template, which cannot be started itself",
                    "name an instance, such as systemd:" + template.group(1) + "main");
        }
        return new SystemdKit(unit, settings, children, history, order, disks);
    }

    /** The family of all units; empty without systemctl. */
    static Optional<KitFamily> family(AdapterSettings settings) {
        return program(settings.systemctl())
                .map(file -> new KitFamily("systemd", file.toString(), "any unit of this machine", List.of()));
    }

    private static Optional<Path> program(String name) {
        if (name.contains("/")) {
            return Optional.of(Path.of(name)).filter(Files::isExecutable);
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    String source() {
        return settings.systemctl();
    }

    @Override
    String hash() {
        return "";
    }

    /** The kit's descriptor, with the unit's own timeouts. */
    @Override
    KitDescriptor describe() throws InterruptedException {
        return UnitTimeouts.ask(settings.systemctl(), unit, children).applyTo(descriptor());
    }

    @Override
    public boolean missesHangs() {
        return history.missesHangs(unit);
    }

    private boolean isMount() {
        return unit.endsWith(".mount");
    }

    /** What and Options of an active unit come from the mount table, where a bind mount looks like its disk. */
    private Optional<DiskGuard> disk(Systemctl systemctl, UnitState state) throws KitException {
        if (!isMount()) {
            return Optional.empty();
        }
        Map<String, String> mount = systemctl.properties(unit, "Where,What,Options");
        return disks.of(
                mount.getOrDefault("Where", ""),
                state.isOut() ? mount.getOrDefault("What", "") : "",
                state.isOut() ? mount.getOrDefault("Options", "") : "");
    }

    private void leaveReleaseStep(KitContext ctx, Optional<DiskGuard> disk) throws KitException {
        String systemctl = program(settings.systemctl())
                .orElseThrow(() -> Systemctl.unanswered(settings.systemctl() + " is not installed"))
                .toString();
        String path = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
        ctx.letGo(new ReleaseScript()
                .environment(Map.of(
                        "PATH",
                        path,
                        "systemctl",
                        systemctl,
                        "unit",
                        unit,
                        "drop_ins",
                        order.directory().map(Path::toString).orElse("")))
                .lines(DiskGuard.release(disk, ctx, RELEASE))
                .write(settings.releaseScripts(), ctx.tag()));
    }

    private Systemctl systemctl(AdapterRun run) {
        return new Systemctl(settings.systemctl(), run);
    }

    /**
     * Starts the unit, or restarts it where a start would wait for systemd's own restart, or change nothing because systemd
     * calls the unit active.
     */
    @Override
    void restore(AdapterRun run) throws KitException {
        bringUp(run, before -> before.isRestarting() || history.isDeserted(before) ? "restart" : "start");
    }

    /** A start changes nothing if systemd has restarted the unit since it failed. */
    @Override
    void recover(AdapterRun run) throws KitException {
        bringUp(
                run,
                before -> before.isActive() && history.isRepairedBySystemd(before) && !history.isDeserted(before)
                        ? "start"
                        : "restart");
    }

    private void bringUp(AdapterRun run, Function<UnitState, String> chooseVerb) throws KitException {
        Systemctl systemctl = systemctl(run);
        UnitState before = systemctl.showBeforeStart(unit);
        requireUsable(systemctl, before);
        Optional<DiskGuard> disk = disk(systemctl, before);
        DiskGuard.start(disk, run, () -> {
            leaveReleaseStep(run.ctx(), disk);
            run.ctx().gate().check();
            start(run, before, chooseVerb.apply(before));
        });
    }

    private void start(AdapterRun run, UnitState before, String verb) throws KitException {
        Systemctl systemctl = systemctl(run);
        List<String> units = withParts(before);
        units.addAll(before.triggered());
        systemctl.forgetFailures(units);
        boolean takesTimer = TimerHandovers.isTimer(unit) && before.isOut();
        if (takesTimer) {
            TimerHandovers.beforeStart(systemctl, unit);
        }
        ChildResult result = systemctl.order(verb, List.of(unit));
        UnitState after = systemctl
                .settled(List.of(unit), state -> state.isChanging() && !state.isRestarting())
                .getFirst();
        history.begin(after);
        history.noteWatchdog(unit, after);
        if (!after.isActive()) {
            throw new KitException(
                    KitException.Kind.BROKEN,
                    unit + " did not " + verb,
                    "it is " + after.words() + Systemctl.said(result),
                    after.active().equals("inactive") && result.succeeded()
                            ? "see `systemctl status " + unit + "`: a condition in the unit file may not be met. If its"
                                    + " command is meant to exit, set RemainAfterExit=yes in the unit"
                            : "see `systemctl status " + unit + "` and its journal");
        }
        if (takesTimer) {
            for (String job : after.triggered()) {
                history.jobs().forget(job);
                Optional<String> doubt = history.timers().afterStart(systemctl, unit, job, timerStops());
                if (doubt.isPresent()) {
                    history.jobs().addDoubt(systemctl, job, doubt.get());
                }
            }
        }
        order.add(systemctl, after).ifPresent(run.ctx()::warn);
        warning(systemctl, after, run.ctx().node()).ifPresent(run.ctx()::warn);
    }

    private Path timerStops() {
        return settings.state().resolve("stopped-timers");
    }

    private List<String> withParts(UnitState state) {
        List<String> units = new ArrayList<>(List.of(unit));
        units.addAll(state.parts());
        return units;
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.MANAGED, Ability.QUICK_RELEASE).stream()
                .filter(ability -> ability != Ability.QUICK_RELEASE || !isMount()) // queued writes take their time
                .filter(ability -> ability != Ability.PREPARE_MOVE || isMount() || UnitJobs.areStartedBy(unit))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void prepareMove(KitContext ctx) throws KitException {
        if (isMount()) {
            during(KitAction.PREPARE_MOVE, ctx, run -> {
                Systemctl systemctl = systemctl(run);
                DiskGuard.prepareMove(disk(systemctl, systemctl.show(unit)), run);
                return true;
            });
        } else if (ctx.move().filter(move -> move.side() == Side.TARGET).isPresent()) {
            history.timers().prepare(unit, ctx);
        } else if (!ctx.isMoveForced() && !ctx.isMoveUrgent()) {
            during(KitAction.PREPARE_MOVE, ctx, run -> {
                Systemctl systemctl = systemctl(run);
                UnitJobs.prepareToLeave(systemctl, systemctl.show(unit));
                return true;
            });
        }
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        during(KitAction.REMOVE, ctx, run -> {
            Systemctl systemctl = systemctl(run);
            UnitState before = systemctl.show(unit);
            order.remove(systemctl, before);
            if (before.load().equals("not-found") && before.isOut()) {
                return true;
            }
            DiskGuard.stop(disk(systemctl, before), run, () -> stop(systemctl, before));
            return true;
        });
    }

    private void stop(Systemctl systemctl, UnitState before) throws KitException {
        List<String> units = new ArrayList<>(before.triggers()); // first: a waiting client would start the unit again
        units.addAll(withParts(before));
        Instant began = Instant.now();
        // A socket starts an instance for each connection, so only a stopped one knows them all.
        UnitState stopped = stop(systemctl, units).get(before.triggers().size());
        if (!stopped.triggered().isEmpty()) {
            boolean haveEnded = UnitJobs.letFinish(systemctl, stopped);
            var _ = stop(systemctl, stopped.triggered());
            if (haveEnded && before.isActive() && TimerHandovers.isTimer(unit)) {
                TimerHandovers.noteStop(
                        timerStops(), unit, began, systemctl.run().ctx());
            }
        }
    }

    /** Stops these units, and returns their states. */
    private static List<UnitState> stop(Systemctl systemctl, List<String> units) throws KitException {
        ChildResult result = systemctl.order("stop", units);
        List<UnitState> states = systemctl.settled(units, UnitState::isChanging);
        for (UnitState after : states) {
            if (!after.isOut()) {
                throw new KitException(
                        KitException.Kind.BROKEN,
                        after.id() + " did not stop",
                        "it is " + after.words() + Systemctl.said(result),
                        "see `systemctl status " + after.id() + "` and its journal");
            }
        }
        return states;
    }

    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        return during(KitAction.QUICK_CHECK, ctx, run -> {
            Systemctl systemctl = systemctl(run);
            UnitState state = systemctl.show(unit);
            boolean isRestarted = history.isRestarted(state);
            boolean isDeserted = history.isDeserted(state);
            if (ctx.epoch() > 0) { // otherwise an administrator asks, and the node's next check must see the same
                history.note(state);
                history.noteWatchdog(unit, state);
            }
            String words = unit + " is " + state.words();
            if (state.isOut()) {
                return Health.failed(words);
            }
            if (state.isRestarting() || isRestarted) {
                return Health.failed(words + ": it exited unexpectedly, and systemd restarts it");
            }
            if (isDeserted) {
                return Health.failed(words + ": its processes have ended");
            }
            if (ctx.epoch() > 0
                    && state.isActive()) { // it may have been started by hand, or the last attempt has failed
                order.add(systemctl, state).ifPresent(ctx::warn);
            }
            return state.isActive()
                    ? warning(systemctl, state, ctx.node()).map(Health::healthy).orElse(Health.healthy())
                    : Health.unknown(words);
        });
    }

    @Override
    public List<Preflight.Finding> preflight(KitContext ctx) throws KitException {
        return during(KitAction.PREFLIGHT, ctx, run -> {
            Systemctl systemctl = systemctl(run);
            UnitState state = systemctl.show(unit);
            Optional<LoadProblem> problem = loadProblem(systemctl, state);
            if (problem.isPresent()) {
                return List.of(new Preflight.Finding(
                        Preflight.Severity.ERROR,
                        problem.get().what(),
                        problem.get().why(),
                        problem.get().next()));
            }
            List<Preflight.Finding> findings = new ArrayList<>(List.of(new Preflight.Finding(
                    Preflight.Severity.OK, "unit " + state.id(), "systemd has loaded it; no start was tried", "")));
            var needs = new UnitNeeds(systemctl);
            findings.addAll(needs.of(state.id()));
            for (String started :
                    state.isOut() ? state.triggered() : List.<String>of()) { // not the connections of a socket
                findings.addAll(needs.of(started));
            }
            if (TimerHandovers.isTimer(unit)) {
                TimerHandovers.preflight(systemctl, unit).ifPresent(findings::add);
            }
            return findings;
        });
    }

    /** Reports a unit that runs on this standby, and warns of a stopped one that something other than the cluster would start. */
    @Override
    public List<Preflight.Finding> standbyCheck(KitContext ctx) throws KitException {
        return during(KitAction.STANDBY_CHECK, ctx, run -> {
            Systemctl systemctl = systemctl(run);
            UnitState state = systemctl.show(unit);
            Optional<Preflight.Finding> outdated = DiskGuard.outdatedMount(disk(systemctl, state), run);
            if (outdated.isPresent()) {
                return List.of(outdated.get());
            }
            Optional<UnitStarters.Starter> starter = UnitStarters.onStandby(systemctl, state);
            List<UnitState> running = Stream.concat(Stream.of(state), systemctl.show(state.triggered()).stream())
                    .filter(each -> !each.isOut())
                    .toList();
            if (!running.isEmpty()) {
                String stop = starter.map(other -> other.remedy() + "; ").orElse("") + "systemctl stop "
                        + running.stream().map(UnitState::id).collect(Collectors.joining(" "));
                UnitState first = running.getFirst();
                return List.of(
                        new Preflight.Finding(Preflight.Severity.ERROR, first.id() + " is " + first.words(), "", stop));
            }
            return starter.stream()
                    .map(other -> new Preflight.Finding(Preflight.Severity.WARNING, other.words(), "", other.remedy()))
                    .toList();
        });
    }

    @Override
    public List<String> comparedFiles(KitContext ctx) throws KitException {
        return during(KitAction.COMPARED_FILES, ctx, run -> {
            Systemctl systemctl = systemctl(run);
            String own = systemctl.shown(unit, UnitFiles.PROPERTIES + ",Triggers,Accept");
            Map<String, String> values = UnitState.properties(own);
            StringBuilder shown = new StringBuilder(own);
            // only the owner has the instances of a socket's connections
            if (!values.getOrDefault("Accept", "").equals("yes")) {
                for (String triggered : UnitState.names(values, "Triggers")) {
                    shown.append('\n').append(systemctl.shown(triggered, UnitFiles.PROPERTIES));
                }
            }
            return UnitFiles.read(shown.toString());
        });
    }

    /** Warnings about an active unit. */
    private Optional<String> warning(Systemctl systemctl, UnitState state, String node) throws KitException {
        List<String> warnings = new ArrayList<>();
        for (UnitState job : UnitJobs.jobs(systemctl, state)) {
            warnings.addAll(history.jobs().of(systemctl, job));
        }
        TimerHandovers.neverDue(systemctl, state).ifPresent(warnings::add);
        if (state.isWrapper()) {
            warnings.add(state.id() + " runs no process itself, so failures go unnoticed; protect "
                    + String.join(", ", state.parts()) + " instead");
        }
        UnitStarters.atBoot(systemctl, state)
                .map(other -> other.words() + ", even if the cluster runs it on another node. Next, on " + node + ": "
                        + other.remedy())
                .ifPresent(warnings::add);
        return warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", warnings));
    }

    private void requireUsable(Systemctl systemctl, UnitState state) throws KitException {
        Optional<LoadProblem> problem = loadProblem(systemctl, state);
        if (problem.isPresent()) {
            throw new KitException(
                    state.isOut() ? KitException.Kind.NOT_STARTED : KitException.Kind.DENIED,
                    problem.get().what(),
                    problem.get().why(),
                    problem.get().next());
        }
    }

    /** The first problem of the unit, or of one that it triggers. */
    private Optional<LoadProblem> loadProblem(Systemctl systemctl, UnitState state) throws KitException {
        String node = systemctl.run().ctx().node();
        List<UnitState> triggered = systemctl.show(state.triggered());
        return LoadProblem.of(unit, state, node)
                .or(() -> triggered.stream()
                        .flatMap(each -> LoadProblem.of(each.id(), each, node).stream())
                        .findFirst());
    }
}
