package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.WrittenMark;
import io.genericark.kithost.calls.Accounts;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.child.JarProcesses;
import io.genericark.kithost.supervision.Declaration;
import io.genericark.kithost.supervision.KitCalls;
import io.genericark.kithost.supervision.Reply;
import io.genericark.kithost.supervision.Supervision;
import io.genericark.process.FileAccess;
import io.genericark.process.Uninterruptibly;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One action: calls the kit with an {@link ActionContext}, and turns what it returns or throws into the result for the node. Runs once, on
 * the thread that calls {@link #perform}. Other threads may call {@link #stop}, which closes the gate and interrupts the running thread.
 */
final class ActionRun {

    private static final int LOGGED_FRAMES = 20;
    private static final String OWN_CLASSES = "io.genericark.kithost.";

    private final ActionRequest request;
    private final ActionContext context;
    private final TrackedResources resources;

    private @Nullable Supervision supervision;
    private @Nullable RecoveryKit supervised;
    private volatile List<String> leftovers = List.of();
    private volatile Optional<Observation> observation = Optional.empty();
    private volatile Optional<WrittenMark> mark = Optional.empty();
    private volatile @Nullable Thread thread;

    ActionRun(
            ActionRequest request,
            HostSettings settings,
            String hostId,
            Rights rights,
            TrackedResources resources,
            Consumer<FromHost> out) {
        this(new ActionContext(request, settings, hostId, rights, resources, out), resources);
    }

    private ActionRun(ActionContext context, TrackedResources resources) {
        this.request = context.request();
        this.context = context;
        this.resources = resources;
    }

    Logger log() {
        return context.log();
    }

    ActionRequest request() {
        return request;
    }

    /** Stops the action; the first cause counts. Repeatable. */
    void stop(Outcome cause) {
        context.closeGate(cause);
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /** Runs the action and returns its result. Never throws, whatever the kit throws. */
    FromHost.Finished perform(Catalogue catalogue) {
        context.startClock();
        thread = Thread.currentThread();
        if (request.action().changes()) {
            resources.beforeChange(request);
        }

        KitCall.Answer answer = context.stopCause().isEmpty() ? observed(catalogue) : whenThrown(null);
        // the standby of a replicated resource may run although its restore has not started
        boolean nothingRuns = answer.outcome().hasLeftNothing()
                && context.hasParameters()
                && context.replication().isEmpty();
        if ((isRemoved(answer) && !request.isConfirmedLater()) || nothingRuns) {
            resources.discard(request.tag());
        }
        context.closeGate(Outcome.CANCELLED); // for threads that the kit left behind
        return finished(answer, context.elapsed().toMillis());
    }

    /** The result of an action that leaves its queue before its turn. */
    FromHost.Finished withdrawn(Outcome outcome, String why) {
        return finished(KitCall.Answer.of(outcome, why), 0);
    }

    /** The result when its thread cannot be stopped. Logs where that thread is. */
    FromHost.Finished abandoned(String why) {
        Thread running = thread;
        if (running != null) {
            Arrays.stream(running.getStackTrace())
                    .limit(LOGGED_FRAMES)
                    .forEach(frame -> log().warn("did not stop at {}", frame));
        }
        Outcome cause = context.stopCause().orElse(null);
        boolean unanswered =
                cause == Outcome.TIMED_OUT && isReadOnly() && context.outcomeOfTimedOutCheck() == Outcome.UNANSWERED;
        Outcome outcome = cause == null ? Outcome.TIMED_OUT : cause;
        return finished(
                KitCall.Answer.of(unanswered ? Outcome.UNANSWERED : outcome, why),
                context.elapsed().toMillis());
    }

    /** Calls the kit, and notes what that shows about the resource. */
    private KitCall.Answer observed(Catalogue catalogue) {
        if (!Supervision.covers(request)) {
            return call(catalogue);
        }
        KitCall.Answer answer = call(catalogue);
        Thread.interrupted(); // the kit is done, and an interrupted thread cannot read files
        Supervision last = supervision;
        if (last == null) { // the kit was not loaded
            return answer;
        }
        Supervision.Result result;
        try {
            result = last.finish(reply(answer));
        } catch (InterruptedException e) {
            return whenThrown(e);
        }
        if (context.isStart()
                ? !result.reply().outcome().hasLeftNothing()
                : request.isRegularCheck() && request.isObserved()) {
            updateForcedStop(result.observation());
        }
        observation = result.observation()
                .map(seen -> Probing.completed(seen, Objects.requireNonNull(supervised)))
                .map(seen -> context.forcedStops()
                        .map(stops -> seen.with(stops.of(seen)))
                        .orElse(seen));
        leftovers = result.leftovers();
        return answer(result.reply());
    }

    /** A failure leaves the earlier step in place, and must not fail a service that runs. */
    private void updateForcedStop(Optional<Observation> seen) {
        try {
            if (context.forcedStops().isPresent()) {
                context.forcedStops().get().update(seen);
            }
        } catch (IOException e) {
            context.warn("the release step of " + request.tag() + " cannot be updated: " + e);
        }
    }

    /** Returns the answer if the step cannot be saved: then nothing may be started. */
    private Optional<KitCall.Answer> registerForcedStop() {
        try {
            if (request.action() == KitAction.RESTORE && context.forcedStops().isPresent()) {
                context.forcedStops().get().beforeStart();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(KitCall.Answer.of(
                    Outcome.NOT_STARTED,
                    "nothing was started, because the release step that would stop it cannot be saved: "
                            + e.getMessage()));
        }
    }

    private KitCall.Answer call(Catalogue catalogue) {
        try {
            return request.traced()
                    ? call(catalogue.find(request.kit()))
                    : catalogue.inService().perform(request, context, this::call);
        } catch (Throwable e) {
            KitCall.Answer answer = whenThrown(e);
            return answer.outcome() == Outcome.TIMED_OUT
                            && !context.hasParameters()
                            && KitsInService.isRepeated(request)
                    ? KitCall.Answer.of(Outcome.NOT_LOADED, answer.reason())
                    : beforeTheKit(answer);
        }
    }

    private KitCall.Answer prepareAndAct(RecoveryKit kit) {
        Optional<KitCall.Answer> refusal = prepare(kit);
        return refusal.isPresent() ? refusal.get() : act(kit, request.action());
    }

    private KitCall.Answer examineData(RecoveryKit kit) {
        try {
            return KitCall.Answer.examined(
                    new Marking(kit, context, resources).objection().stream().toList());
        } catch (InterruptedException e) {
            return whenThrown(e);
        }
    }

    private KitCall.Answer call(RecoveryKit kit) {
        if (request.action() == KitAction.REQUIREMENTS) {
            Optional<KitCall.Answer> lacking = prepare(kit);
            return lacking.isPresent() ? lacking.get() : examineData(kit);
        } else if (!Supervision.covers(request)) {
            return prepareAndAct(kit);
        }
        try {
            if (supervision != null) {
                supervision.endWatch();
            }
            Supervision chosen = resources.supervision(request, declaration(kit));
            supervision = chosen;
            supervised = kit;
            context.superviseBy(chosen);
            var marking = new Marking(kit, context, resources);
            Optional<KitCall.Answer> refusal = prepare(kit);
            refusal = refusal.isPresent() ? refusal : marking.refusal().or(this::registerForcedStop);
            var calls = new Calls(kit);
            if (refusal.isPresent()) {
                return answer(chosen.refuse(calls, reply(refusal.get())));
            }
            Reply reply = new Probing(calls, context, resources.children()).after(chosen.perform(calls));
            mark = marking.after(reply.outcome());
            return answer(reply);
        } catch (Throwable e) {
            return whenThrown(e);
        }
    }

    private Declaration declaration(RecoveryKit kit) {
        return Declaration.of(kit, request.parameters());
    }

    /** Reads the parameters and finds the kit's user. Returns the answer if the kit cannot be called. */
    private Optional<KitCall.Answer> prepare(RecoveryKit kit) {
        try {
            if (kit instanceof LocalCheck checked && checked.isCheckLocal()) {
                context.assumeLocalCheck();
            }
            boolean examines = request.action() == KitAction.REQUIREMENTS
                    || request.action().ability().equals(Optional.of(Ability.PREFLIGHT));
            List<Preflight.Finding> lacking = examines ? lacks(kit) : List.of();
            if (!lacking.isEmpty()) {
                return Optional.of(KitCall.Answer.examined(lacking));
            }
            context.readParameters(kit);
            Declaration declaration = declaration(kit);
            String user = declaration.user().orElse("");
            context.runAs(request.action() == KitAction.RESTORE ? Accounts.toRunAs(user) : Accounts.lastFound(user));
            context.surroundBy(declaration.surroundings());
            return Optional.empty();
        } catch (Throwable e) {
            return Optional.of(beforeTheKit(whenThrown(e)));
        }
    }

    /** The secrets and the user without which no action of the kit can run. */
    private List<Preflight.Finding> lacks(RecoveryKit kit) throws InterruptedException {
        var problems = new ArrayList<>(context.unreadableSecrets());
        try {
            var _ = Accounts.toRunAs(declaration(kit).user().orElse(""));
        } catch (KitException e) {
            problems.add(e);
        }
        return problems.stream()
                .map(e -> new Preflight.Finding(Preflight.Severity.ERROR, e.what(), e.why(), e.next()))
                .toList();
    }

    private KitCall.Answer act(RecoveryKit kit, KitAction action) {
        context.beforeCall();
        KitCall.Answer answer = null;
        try {
            answer = KitCall.perform(kit, action, request, context);
            Optional<String> failure = context.reportedFailure();
            return answer.outcome() == Outcome.OK && failure.isPresent()
                    ? KitCall.Answer.of(Outcome.BROKEN, failure.get())
                    : answer;
        } catch (Throwable e) {
            logCallStack(e);
            if (e instanceof KitException thrown
                    && context.hasGivenWay()
                    && context.stopCause().isEmpty()) {
                return KitCall.Answer.of(
                        thrown.kind() == KitException.Kind.TRANSIENT ? Outcome.GAVE_WAY : Outcome.GAVE_WAY_UNSURE,
                        Reasons.of(e));
            }
            return whenThrown(e);
        } finally {
            boolean areTheService = answer != null && action.leavesProcesses();
            if (context.hasBuiltProcesses() && !areTheService && JarProcesses.end(context)) {
                context.leftProcess(List.of());
            }
        }
    }

    /** Adds what the kit's last call has reported through its context. */
    private Reply reply(KitCall.Answer answer) {
        Detail detail = Detail.NONE;
        if (answer.outcome() == Outcome.FAILED && context.hasFoundNoService()) {
            detail = Detail.STOPPED;
        } else if (answer.outcome() == Outcome.BROKEN
                && context.reportedFailure().isPresent()) {
            detail = Detail.RETURNED_FAILURE;
        }
        return new Reply(answer.outcome(), answer.reason(), answer.warning(), detail, context.hasAskedElsewhere());
    }

    private static KitCall.Answer answer(Reply reply) {
        return reply.outcome() == Outcome.HEALTHY
                ? KitCall.Answer.healthy(reply.warning())
                : KitCall.Answer.of(reply.outcome(), reply.reason());
    }

    /** The kit as the supervision of this action calls it. */
    private final class Calls implements KitCalls {
        private final RecoveryKit kit;

        Calls(RecoveryKit kit) {
            this.kit = kit;
        }

        @Override
        public RecoveryKit kit() {
            return kit;
        }

        @Override
        public ActionRequest request() {
            return request;
        }

        @Override
        public HostContext context() {
            return context;
        }

        @Override
        public Reply call(KitAction action) {
            return reply(act(kit, action));
        }

        @Override
        public Reply callWithin(KitAction action, Duration timeout) throws InterruptedException {
            return new ActionRun(context.forStep(action, timeout), resources).asStep(kit);
        }

        @Override
        public ChildResult runAsRoot(ExecRequest program) throws KitException, InterruptedException {
            ActionContext step = context.forStep(request.action(), context.timeLeft());
            step.startClock();
            step.readParameters(kit);
            try {
                return new ActionProcesses(
                                resources.children(), step, request.action(), FileAccess.CURRENT.rootDirectory())
                        .runLogged(program);
            } finally {
                var _ = JarProcesses.end(step);
            }
        }
    }

    /** Runs this action within another one, on a thread of its own. */
    private Reply asStep(RecoveryKit kit) throws InterruptedException {
        var answer = new AtomicReference<>(
                KitCall.Answer.of(Outcome.UNKNOWN, request.action().word() + " did not end"));
        context.startClock();
        Thread running = Thread.ofPlatform()
                .name(Thread.currentThread().getName() + "." + request.action().word())
                .daemon()
                .unstarted(() -> answer.set(MaskedAnswer.of(prepareAndAct(kit), context.masking())));
        thread = running;
        running.start();
        try {
            if (!running.join(context.timeout())) {
                stop(Outcome.TIMED_OUT);
                running.join();
            }
        } catch (InterruptedException e) {
            stop(Outcome.CANCELLED);
            Uninterruptibly.await(running::join, Duration.ofDays(1)); // if it is stuck, the host exits much earlier
            throw e;
        }
        Reply reply = reply(Objects.requireNonNull(answer.get()));
        return new Reply(
                reply.outcome(),
                reply.reason(),
                String.join("; ", context.warnings()),
                reply.detail(),
                reply.hasAskedElsewhere());
    }

    /** Logs where a Java kit has thrown. A script logs its own stack. */
    private void logCallStack(Throwable thrown) {
        if (log().isDebugEnabled()) {
            Arrays.stream(thrown.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().startsWith(OWN_CLASSES))
                    .limit(LOGGED_FRAMES)
                    .forEach(frame -> log().debug("at {}", frame));
        }
    }

    private boolean isRemoved(KitCall.Answer answer) {
        return isRemove() && answer.outcome() == Outcome.OK;
    }

    private boolean isRemove() {
        return request.action() == KitAction.REMOVE || request.action() == KitAction.UNFOLLOW;
    }

    /** A failure before the kit is called has started nothing, so there is nothing to remove. */
    private KitCall.Answer beforeTheKit(KitCall.Answer answer) {
        if (request.action() == KitAction.PREPARE_MOVE) {
            return KitCall.Answer.of(Outcome.NOT_LOADED, answer.reason()); // no refusal by the kit
        }
        boolean started = request.action() != KitAction.RESTORE || answer.outcome() == Outcome.CANCELLED;
        return started ? answer : KitCall.Answer.of(Outcome.NOT_STARTED, answer.reason());
    }

    private KitCall.Answer whenThrown(@Nullable Throwable thrown) {
        Outcome cause = context.stopCause().orElse(null);
        if (cause == null && context.timeLeft().isZero()) {
            cause = Outcome.TIMED_OUT;
        }
        // a kit's advice has the placeholder where the kit does not know its resource, as while it reads its parameters
        String said = thrown == null
                ? ""
                : Reasons.of(thrown).replace("ark resource set TAG ", "ark resource set " + request.tag() + " ");
        if (cause != null) {
            String why = cause == Outcome.TIMED_OUT
                    ? request.action().word() + " took longer than " + request.timeoutMillis() + " ms"
                    : request.action().word() + " was cancelled";
            Outcome outcome = cause == Outcome.TIMED_OUT && isReadOnly() ? context.outcomeOfTimedOutCheck() : cause;
            return KitCall.Answer.of(outcome, said.isEmpty() ? why : why + " (" + said + ")");
        }
        Outcome outcome = thrown instanceof KitException e ? Outcome.of(e.kind()) : Outcome.BROKEN;
        return KitCall.Answer.of(isReadOnly() ? Outcome.UNKNOWN : outcome, said);
    }

    private boolean isReadOnly() {
        return request.action().isReadOnly();
    }

    private FromHost.Finished finished(KitCall.Answer given, long millis) {
        KitCall.Answer answer = MaskedAnswer.of(given, context.masking());
        String warning = String.join("; ", context.warnings());
        String both = answer.warning().isEmpty() || warning.isEmpty()
                ? answer.warning() + warning
                : answer.warning() + "; " + warning;
        return new FromHost.Finished(
                request.actionId(),
                answer.outcome(),
                Reasons.line(answer.reason()),
                Reasons.line(both),
                millis,
                answer.plan(),
                answer.traces(),
                answer.findings(),
                answer.copies(),
                answer.snapshot(),
                leftovers,
                answer.position(),
                answer.primary(),
                answer.verdict(),
                answer.files(),
                observation,
                mark);
    }
}
