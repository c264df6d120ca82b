package io.genericark.aws;

import io.genericark.api.Ability;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Parameters;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Warmable;
import io.genericark.aws.Change.Necessity;
import io.genericark.aws.calls.GatedWrite;
import io.genericark.aws.calls.GracePeriod;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.PreflightFindings;
import io.genericark.aws.calls.Scheduler;
import io.genericark.aws.calls.WarmUpClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Base class for kits that observe a state and plan the changes to it. The four actions and the dry run are derived from that.
 *
 * <ul>
 *   <li>{@code restore} and {@code recover}: observe, plan, (gate, apply) for each change, observe, until nothing is left
 *       to change. If a change is throttled or its reply is lost, the state is read again and the change retried. One failed
 *       change does not stop the others. What the service needs has the time of the action, and the exception lists what is missing of it.
 *       The rest has the {@link GracePeriod}, and then causes a warning. {@code recover} first logs what it found.
 *       A restore that makes no progress may end earlier; see {@link Deadline}.
 *   <li>{@code quickCheck}: glance and plan. FAILED only if the kit says that the resource is {@linkplain ServiceState out of
 *       service}. In service, a missing change or an unread part means DRIFTED, and an obstacle is a warning. A failed read is UNKNOWN.
 *       A check that contradicts a recent restore is DRIFTED, until a recover fails; see {@link RecentRestores}.
 *   <li>dry run: observe and plan.
 *   <li>{@code prepareMove}: on the target, observe, plan, and make dry runs. {@link MoveJudge} refuses a move that would lose clients.
 *   <li>warm-up: {@code warmUp}.
 * </ul>
 *
 * <p>{@code observe} and {@code apply} run on virtual threads, so that a cancelled action does not wait for a blocked
 * call. Safe for any number of resources at the same time.
 *
 * @param <S> the observed state
 * @param <T> the changes
 */
public abstract class ReconcilingKit<S, T extends Change> implements RecoveryKit, Plannable, Warmable, MovePreparation {

    final Scheduler scheduler;
    final PendingWarnings pendingWarnings = new PendingWarnings();
    final SlowParts slowParts = new SlowParts();

    private final Pause pause;
    private final RecentRestores recent;
    /** By tag, the parameters of the last restore, unless a remove has undone it. */
    private final Map<String, Map<String, String>> inPlace = new ConcurrentHashMap<>();
    /** By tag, the warning of a restore that got no answer. The service waits for the check after it, which would get none either. */
    private final Map<String, String> unread = new ConcurrentHashMap<>();

    /** A kit that sleeps between attempts. */
    protected ReconcilingKit() {
        this(Thread::sleep);
    }

    /** A kit that waits between attempts with {@code pause}. */
    protected ReconcilingKit(Pause pause) {
        this(pause, Scheduler.SYSTEM);
    }

    /** A kit whose calls run on this scheduler. */
    protected ReconcilingKit(Pause pause, Scheduler scheduler) {
        this.pause = pause;
        this.scheduler = scheduler;
        this.recent = new RecentRestores(scheduler::nanos);
    }

    /** Reads everything that the plan needs. Changes nothing; bounded by the time left. */
    protected abstract S observe(KitContext ctx) throws KitException;

    /**
     * Reads the state after all planned changes were written. May be limited to what the writes can have changed. If the result is
     * not the desired state, everything is read again.
     */
    protected S observeWritten(KitContext ctx) throws KitException {
        return observe(ctx);
    }

    /** Reads everything for a {@code recover}, which may use what slow reads have found since an earlier action began them. */
    protected S observeForRepair(KitContext ctx) throws KitException {
        return observe(ctx);
    }

    /** Reads everything on the target of a planned move. Fails if any part of this node's own region does not answer. */
    protected S observeForMove(KitContext ctx) throws KitException {
        return observe(ctx);
    }

    /** The region whose API a restore on this node cannot do without, for messages. */
    protected String region(KitContext ctx) throws KitException {
        return "AWS";
    }

    /**
     * The writes that the target of a planned move tries, and the clients that depend on them.
     *
     * @throws KitException if the state shows that the restore would fail
     */
    protected MoveTrial moveTrial(KitContext ctx, S seen) throws KitException {
        var _ = neededChanges(ctx, seen);
        return MoveTrial.needing(List.of());
    }

    /** Whether every node wants the same state in AWS, so that a takeover has nothing to change. Makes no call. */
    protected boolean isSameEverywhere(KitContext ctx) throws KitException {
        return false;
    }

    private boolean needsNoChange(KitContext ctx) throws KitException {
        return ctx.ownership().lastOwner().isPresent() && isSameEverywhere(ctx);
    }

    /** The changes without which the resource would not be in service here. Throws the obstacle if no change can achieve that. */
    protected final List<T> neededChanges(KitContext ctx, S seen) throws KitException {
        Reconciliation<T> plan = plan(ctx.parameters(), seen);
        if (plan.service() == ServiceState.IN_SERVICE) {
            return List.of();
        }
        if (plan.changes().isEmpty() && !plan.obstacles().isEmpty()) {
            throw plan.obstacles().getFirst();
        }
        return plan.changes().stream()
                .filter(change -> change.necessity() == Necessity.NEEDED)
                .toList();
    }

    /** Reads what a {@code quickCheck} needs, if that is less than everything. */
    protected S glance(KitContext ctx) throws KitException {
        return observe(ctx);
    }

    /** Reads everything while no client waits for it: for a dry run or a preflight. */
    protected S survey(KitContext ctx) throws KitException {
        return observe(ctx);
    }

    /** Plans the changes from the observed to the desired state. Pure: the same arguments give the same plan. */
    protected abstract Reconciliation<T> plan(Parameters wanted, S seen) throws KitException;

    /** Makes one change. The gate has been passed for one write, which must be sent only once, and on this thread: see {@link GatedWrite}. */
    protected abstract void apply(KitContext ctx, T change) throws KitException;

    /**
     * Makes each call of this kit once, for the warm-up, on clients that send nothing and return replies that the kit supplies. The
     * content of the replies does not matter, but they should have the form of real ones, so that the same code parses them.
     */
    protected abstract void warmUp(WarmUpClients aws) throws KitException;

    /**
     * Waits for whatever would delay the change, such as a {@code RequestBudget}. Runs before the gate and does not count towards the
     * time for the answer, so that a write is sent as soon as it has passed the gate.
     */
    protected void awaitTurn(KitContext ctx, T change) throws KitException {}

    /** What it means for clients that these changes are pending, for the warning; empty if the kit does not know. Pure. */
    protected String effectOfPending(S seen, List<T> pending) {
        return "";
    }

    /** How many writes of one action may run at the same time. */
    protected int width() {
        return Parallel.WIDTH;
    }

    /** How long this action keeps retrying. */
    protected RetryPolicy persistence(KitContext ctx) throws KitException {
        return RetryPolicy.AS_LONG_AS_THERE_IS_TIME;
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.NO_CHECK_AFTER_REMOVE, Ability.NOTHING_TO_RELEASE);
    }

    @Override
    public final void warmUp() throws KitException {
        try (WarmUpClients aws = new WarmUpClients()) {
            warmUp(aws);
        }
    }

    /** Refuses a move that would lose clients. Also leaves the target with credentials, clients and connections. */
    @Override
    public void prepareMove(KitContext ctx) throws KitException {
        if (ctx.move().filter(move -> move.side() == MovePreparation.Side.OWNER).isPresent()) {
            return;
        }
        if (needsNoChange(ctx) && isInOrderOrSilent(ctx)) {
            return;
        }
        TargetCheck check = new TargetCheck(ctx, scheduler, pause);
        String region = check.read("the name of its region", () -> region(ctx));
        S seen = check.read(region, () -> observeForMove(ctx));
        MoveTrial trial = moveTrial(ctx, seen);
        WriteTrials writes = new WriteTrials(check, region, trial.writes());
        MoveJudge.judge(trial, region, writes.denials(), ctx.isMoveForced());
        writes.awaitQuota();
    }

    /** Whether one read shows the resource in service, or fails for a reason that may pass. It has the grace period, as in the restore. */
    private boolean isInOrderOrSilent(KitContext ctx) throws KitException {
        try {
            S seen = read(ctx, GracePeriod.of(ctx.longestCall()), this::observeForMove);
            return plan(ctx.parameters(), seen).service() == ServiceState.IN_SERVICE;
        } catch (KitException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return TargetCheck.mayPass(e);
        }
    }

    @Override
    public final void restore(KitContext ctx) throws KitException {
        unread.remove(ctx.tag());
        boolean isUntouched = ctx.parameters().asTexts().equals(inPlace.remove(ctx.tag())) && ctx.isUntouched();
        boolean isInPlace = isUntouched || needsNoChange(ctx);
        Deadline deadline = isInPlace ? Deadline.ofReturn(ctx) : Deadline.ofTakeover(ctx);
        var convergence = new Convergence<>(this, this::observe, this::plan, ctx, pause, deadline);
        try {
            if (ctx.ownership().lastOwner().isPresent()) {
                convergence.takeOver();
            } else {
                convergence.run();
            }
            recent.add(ctx);
        } catch (KitException e) {
            if (!deadline.explains(e)) {
                throw e;
            }
            String what = "this node cannot use " + regionIfKnown(ctx);
            if (!isInPlace) {
                ctx.giveWay();
                throw new KitException(
                        convergence.hasSent() ? KitException.Kind.INDETERMINATE : KitException.Kind.TRANSIENT,
                        what + ", so it gives way to another node",
                        deadline.why(e),
                        "",
                        e);
            }
            String because = isUntouched
                    ? "no other node has changed " + ctx.tag() + " since it was in service here"
                    : ctx.tag() + " is the same on all nodes, so it needs no change";
            String warning =
                    what + ": " + deadline.why(e) + "; " + because + ". Next: nothing; each check reads it again";
            ctx.warn(warning);
            unread.put(ctx.tag(), warning);
        }
        inPlace.put(ctx.tag(), ctx.parameters().asTexts());
    }

    /** The name comes from the metadata service, which may be what does not answer. */
    private String regionIfKnown(KitContext ctx) throws KitException {
        Future<String> name = Parallel.one(scheduler, Duration.ofMillis(500), () -> region(ctx));
        return name.state() == Future.State.SUCCESS ? name.resultNow() : "AWS";
    }

    @Override
    public final void recover(KitContext ctx) throws KitException {
        try {
            new Convergence<>(this, this::observeForRepair, this::plan, ctx, pause, Deadline.ofAction(ctx))
                    .runAndShow();
        } catch (KitException e) {
            recent.remove(ctx);
            throw e;
        }
        recent.add(ctx);
    }

    /** Makes the changes of a {@code remove} until none is left; fails if one cannot be made. */
    protected final void release(KitContext ctx, Release<S, T> release) throws KitException {
        recent.remove(ctx);
        inPlace.remove(ctx.tag());
        new Convergence<>(
                        this,
                        this::observe,
                        (wanted, seen) -> Reconciliation.ofRemove(release.changes(wanted, seen)),
                        ctx,
                        pause,
                        Deadline.ofAction(ctx))
                .run();
    }

    /**
     * Checks for a {@link Preflight} of the kit whether everything can be read, what prevents a restore, and what {@code trial}
     * finds.
     */
    protected final List<Finding> examine(KitContext ctx, Trial<S> trial) throws KitException {
        return examine(ctx, trial, plan -> remarks(ctx, plan));
    }

    /**
     * The plan's remarks as warnings. What was not read may be readable at any moment, so it is unknown, and not a problem
     * that the cluster keeps.
     */
    private static List<Finding> remarks(KitContext ctx, Reconciliation<?> plan) {
        return Stream.concat(
                        plan.unread().stream().map(it -> new Finding(Severity.UNKNOWN, "AWS state", it.text(), "")),
                        plan.remarks().stream().map(it -> new Finding(Severity.WARNING, ctx.tag(), it, "")))
                .toList();
    }

    /**
     * Like {@link #examine(KitContext, Trial)}, but leaves out the findings that come from the plan's warnings and from what could not be
     * read. Use it if {@code trial} reports the same facts in more detail, so that the preflight does not list each of them twice.
     */
    protected final List<Finding> examineWithoutRemarks(KitContext ctx, Trial<S> trial) throws KitException {
        return examine(ctx, trial, _ -> List.of());
    }

    private List<Finding> examine(KitContext ctx, Trial<S> trial, Function<Reconciliation<T>, List<Finding>> remarks)
            throws KitException {
        S seen;
        try {
            seen = read(ctx, ctx.timeLeft(), this::survey);
        } catch (KitException e) {
            if (Thread.currentThread().isInterrupted() && !isOutOfTime(ctx)) {
                throw e; // it has given way to a repair, and the node asks again only after a failure
            }
            List<Finding> unseen = new ArrayList<>(List.of(PreflightFindings.unseen(explained(ctx, e))));
            unseen.addAll(surroundings());
            return List.copyOf(unseen);
        }
        Reconciliation<T> plan = plan(ctx.parameters(), seen);
        List<Finding> findings = new ArrayList<>();
        if (plan.unread().isEmpty()) {
            findings.add(new Finding(Severity.OK, "AWS state", "everything that a check needs was read", ""));
        }
        plan.obstacles().forEach(it -> findings.add(new Finding(Severity.ERROR, it.what(), it.why(), it.next())));
        findings.addAll(remarks.apply(plan));
        try {
            findings.addAll(trial.of(seen));
        } catch (KitException e) {
            throw explained(ctx, e);
        }
        findings.addAll(surroundings());
        return List.copyOf(findings);
    }

    /** Additional findings from the reads, such as {@code AwsClients.clockFindings}. */
    protected List<Finding> surroundings() {
        return List.of();
    }

    /** Tests the writes that a restore may need, without making them. */
    @FunctionalInterface
    protected interface Trial<S> {
        /** One finding for each write; blocks, and ends when this thread is interrupted. */
        List<Finding> of(S seen) throws KitException;
    }

    /** Plans the changes that take the resource out of service. Pure. */
    @FunctionalInterface
    protected interface Release<S, T extends Change> {
        /** The changes still to make; none if the resource is out of service. */
        List<T> changes(Parameters wanted, S seen) throws KitException;
    }

    /** Plans the changes from the observed to the desired state. Pure. */
    @FunctionalInterface
    interface Planner<S, T extends Change> {
        /** The plan for these parameters. */
        Reconciliation<T> plan(Parameters wanted, S seen) throws KitException;
    }

    @Override
    public final Health quickCheck(KitContext ctx) {
        String warning = unread.remove(ctx.tag());
        if (warning != null) {
            return Health.unknown(warning);
        }
        try {
            return health(ctx, observeAndPlan(ctx, this::glance).due());
        } catch (KitException e) {
            return Health.unknown(String.valueOf(explained(ctx, e).getMessage()));
        }
    }

    /** Adds cause and advice to the failure of a check that the runtime has interrupted at its timeout. */
    private static KitException explained(KitContext ctx, KitException e) {
        return Parallel.isCutOff(e) && isOutOfTime(ctx)
                ? new KitException(
                        e.kind(),
                        e.what(),
                        "the calls to AWS took longer than a check may take",
                        "allow more time: ark resource set " + ctx.tag() + " --policy check-timeout=DURATION",
                        e)
                : e;
    }

    private static boolean isOutOfTime(KitContext ctx) {
        return ctx.timeLeft().toSeconds() < 1;
    }

    /** The health of a resource in this state. */
    protected final Health health(KitContext ctx, Reconciliation<? extends Change> plan) {
        if (plan.service() == ServiceState.IN_SERVICE) {
            recent.confirm(ctx);
        }
        return switch (plan.service()) {
            case IN_SERVICE -> {
                Reconciliation<? extends Change> shown = slowParts.describe(ctx, plan, _ -> false);
                yield inService(shown, pendingWarnings.repeat(ctx, shown.changes()));
            }
            case OUT_OF_SERVICE ->
                plan.obstacles().isEmpty() && recent.mayLag(ctx)
                        ? Health.drifted("AWS may still show an old state:  " + whyNot(plan))
                        : Health.failed(whyNot(plan));
            case UNKNOWN ->
                Health.unknown(
                        plan.obstacles().isEmpty()
                                ? whyNot(plan)
                                : String.valueOf(plan.obstacles().getFirst().getMessage()));
        };
    }

    /** @param pending what the last repair has said about the same changes */
    private static Health inService(Reconciliation<? extends Change> plan, Optional<String> pending) {
        String warnings = Stream.of(why(plan, Necessity.WISHED), texts(plan.obstacles()), plan.remarks().stream())
                .flatMap(reasons -> reasons)
                .collect(Collectors.joining("; "));
        String missing = Stream.of(
                        why(plan, Necessity.NEEDED),
                        why(plan, Necessity.DEFERRABLE),
                        plan.unread().stream().map(Unread::text))
                .flatMap(reasons -> reasons)
                .collect(Collectors.joining("; "));
        if (!missing.isEmpty() && pending.isPresent()) {
            // in the order of a repair's warnings, so that both have the same text
            return Health.drifted(Stream.of(plan.notes().stream(), pending.stream(), texts(plan.obstacles()))
                    .flatMap(parts -> parts)
                    .collect(Collectors.joining("; ")));
        }
        if (!missing.isEmpty()) {
            return Health.drifted(warnings.isEmpty() ? missing : missing + "; " + warnings);
        }
        return warnings.isEmpty() ? Health.healthy() : Health.healthy(warnings);
    }

    private static String whyNot(Reconciliation<? extends Change> plan) {
        String reasons = Stream.concat(
                        plan.obstacles().stream().map(obstacle -> obstacle.what() + ": " + obstacle.why()),
                        why(plan, Necessity.NEEDED))
                .collect(Collectors.joining("; "));
        return reasons.isEmpty() ? Convergence.NOTHING_LEFT : reasons;
    }

    private static Stream<String> why(Reconciliation<? extends Change> plan, Necessity necessity) {
        return plan.changes().stream()
                .filter(change -> change.necessity() == necessity)
                .map(change -> change.step().why());
    }

    @Override
    public final Plan plan(KitContext ctx) throws KitException {
        Reconciliation<T> plan = observeAndPlan(ctx, this::survey);
        List<Step> steps = plan.changes().stream().map(Change::step).toList();
        return new Plan(
                steps,
                Stream.concat(texts(plan.obstacles()), plan.notes().stream()).toList());
    }

    private static Stream<String> texts(List<KitException> obstacles) {
        return obstacles.stream().map(obstacle -> String.valueOf(obstacle.getMessage()));
    }

    /** Reads the state. */
    @FunctionalInterface
    interface Observer<S> {
        S at(KitContext ctx) throws KitException;
    }

    private Reconciliation<T> observeAndPlan(KitContext ctx, Observer<S> observer) throws KitException {
        return plan(ctx.parameters(), read(ctx, ctx.timeLeft(), observer));
    }

    <R> R read(KitContext ctx, Duration limit, Observer<R> observer) throws KitException {
        return Parallel.result(Parallel.one(scheduler, limit, () -> observer.at(ctx)), "reading from AWS");
    }
}
