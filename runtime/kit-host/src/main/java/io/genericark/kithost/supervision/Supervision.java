package io.genericark.kithost.supervision;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.child.Keepers;
import io.genericark.kithost.supervision.ProcessStop.Asked;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the kit-host does around the kit in one start, stop or check. It reports facts; the core decides from them whether the resource has
 * stopped. Used by the action's thread; blocks.
 */
public abstract sealed class Supervision permits DaemonSupervision, DelegatingSupervision {
    /**
     * The end of the action.
     *
     * @param leftovers the processes that the kit's stop has not ended in good order, for display
     */
    public record Result(Reply reply, Optional<Observation> observation, List<String> leftovers) {}

    final SupervisedResource resource;
    final Declaration declaration;
    private @Nullable KitCalls called;
    private @Nullable HangWatch hangWatch;
    private List<Long> woken = List.of();
    private List<String> leftovers = List.of();

    Supervision(SupervisedResource resource, Declaration declaration) {
        this.resource = resource;
        this.declaration = declaration;
    }

    public static boolean covers(ActionRequest request) {
        return Set.of(KitAction.RESTORE, KitAction.RECOVER, KitAction.QUICK_CHECK, KitAction.REMOVE, KitAction.UNFOLLOW)
                .contains(request.action());
    }

    abstract Reply start(KitCalls calls) throws KitException, InterruptedException;

    abstract Reply stop(KitCalls calls) throws InterruptedException;

    abstract Reply check(KitCalls calls);

    /** What is left to do when no other version of the kit will be tried. */
    Reply afterLastVersion(KitCalls calls, Reply reply) throws InterruptedException {
        return reply;
    }

    /** Whether the end of the processes is the end of the service. */
    abstract Processes processes(KitCalls calls);

    /** A start has left a process, which writes to these files. Any thread. */
    public abstract void leftProcess(List<Path> outputFiles);

    /** The kit has sent a signal. Called by the thread of its action, while this action waits for that one. */
    public abstract void signalled(long pid, Signals.Signal signal);

    /** See {@link io.genericark.kitclient.protocol.MarkedContext#tryFollowing}. Any thread. */
    public boolean tryFollowing(List<Path> outputFiles) {
        return false;
    }

    /** Those of a daemon. Any thread. */
    public Optional<Keepers> keepers() {
        return Optional.empty();
    }

    /** The action uses this secret, which the service may print. Any thread. */
    public void mask(String secret) {}

    /** Performs the action with one version of the kit. After an edit, another version may follow. */
    public final Reply perform(KitCalls calls) throws KitException, InterruptedException {
        called = calls;
        KitAction action = calls.request().action();
        if (action == KitAction.RESTORE) {
            resource.beforeRestore();
        } else if (action.changes()) {
            beforeStopOrRepair(calls);
        }
        return switch (action) {
            case RESTORE, RECOVER -> start(calls);
            case REMOVE, UNFOLLOW -> {
                var _ = resource.hasReleaseSteps(calls.context()); // before the guard may discard them
                yield stop(calls);
            }
            default -> check(calls);
        };
    }

    /**
     * Wakes frozen processes, which act on no request, and watches hung ones. The silence of a frozen service says nothing about how it stops.
     */
    private void beforeStopOrRepair(KitCalls calls) {
        ActionRequest request = calls.request();
        boolean isRepair = request.action() == KitAction.RECOVER;
        if (isRepair && resource.hasDrifted()) {
            return;
        } else if (isRepair) {
            resource.endStop();
        }
        if (isRepair || request.facts().check().hasFailed()) {
            resource.silence().hasFailed();
        }
        woken = resource.wake();
        if (!woken.isEmpty()) {
            resource.silence().end();
        }
        // a server in a long command, such as Redis, saves only afterwards
        boolean hasSlowStop = calls.timeouts().remove().compareTo(ActionTimeouts.DEFAULT.remove()) > 0;
        hangWatch = resource.silence()
                .ofHang()
                .filter(silence -> !(hasSlowStop && silence.isBusy()))
                .map(silence -> HangWatch.start(
                        request.tag(),
                        request.action(),
                        resource.everyProcess(),
                        silence,
                        resource.stop(declaration.stopSignal())))
                .orElse(null);
    }

    /** Call it when the action is over with this version of the kit. Repeatable. */
    public final void endWatch() {
        if (hangWatch == null || called == null) {
            return;
        }
        HangWatch.Result result = hangWatch.end();
        hangWatch = null;
        if (result.mayBeSaving()) {
            resource.silence().end();
        } else if (!result.killed().isEmpty()) {
            called.context()
                    .warn(String.join(", ", result.killed())
                            + " hung, and got SIGKILL: it had answered no check, ignored SIG"
                            + declaration.stopSignal() + ", and was not saving");
        }
    }

    /** Takes the place of {@link #perform} if this version cannot be called, as with a wrong parameter. */
    public Reply refuse(KitCalls calls, Reply refusal) throws InterruptedException {
        called = calls;
        return refusal;
    }

    /** Completes the action, after the last version has replied. */
    public final Result finish(Reply last) throws InterruptedException {
        Reply reply;
        try {
            reply = called == null ? last : noted(called, afterLastVersion(called, last));
        } finally {
            endWatch();
        }
        return new Result(
                reply,
                Optional.ofNullable(called)
                        .filter(calls -> calls.request().isObserved())
                        .map(calls -> observation(calls).with(reply.detail())),
                leftovers);
    }

    private Reply noted(KitCalls calls, Reply reply) {
        ActionRequest request = calls.request();
        if (request.isRegularCheck()) {
            resource.checked(reply);
        } else if (request.action() == KitAction.RESTORE && reply.outcome() == Outcome.TIMED_OUT) {
            return reply.with(Outcome.TIMED_OUT, reply.reason() + ". Next: " + adviceOnSlowStart(request));
        } else if (request.action() == KitAction.RECOVER && reply.isOk() && !woken.isEmpty()) {
            warnOfSecondCopy(calls);
        }
        return reply;
    }

    private void warnOfSecondCopy(KitCalls calls) {
        var main = resource.processes().main().stream()
                .flatMap(pid -> ProcessTable.read(pid).stream())
                .collect(Collectors.partitioningBy(process -> woken.contains(process.pid())));
        for (var old : main.getOrDefault(true, List.of())) {
            if (main.getOrDefault(false, List.of()).stream()
                    .anyMatch(other -> other.command().equals(old.command()))) {
                calls.context()
                        .warn("recover has started a second copy next to " + ServiceProcesses.name(old.pid())
                                + ", which was frozen and runs again. Next: make recover of kit "
                                + calls.request().kit() + " stop the service, and wait for its end");
            }
        }
    }

    /** What to do about a restore that has not returned in time. */
    String adviceOnSlowStart(ActionRequest request) {
        return moreTimeToStart(request);
    }

    static String moreTimeToStart(ActionRequest request) {
        return "if the start needs more time, "
                + (request.isObserved()
                        ? "ark resource set " + request.tag() + " --policy restore-timeout=TIME"
                        : "raise timeouts.restore of the kit, which is the default of the policy restore-timeout");
    }

    private Observation observation(KitCalls calls) {
        return new Observation(
                processes(calls),
                resource.hasReleaseSteps(calls.context()),
                checkOf(calls),
                declaration.type() == ServiceType.UNDECLARED
                        ? resource.whenStopped(calls.request())
                        : Observation.Answer.NOT_ASKED,
                declaration.type() == ServiceType.EXTERNAL
                        || (declaration.type() == ServiceType.UNDECLARED
                                && calls.kit().abilities().contains(Ability.NOTHING_TO_RELEASE)),
                declaration.type(),
                Observation.ForcedStop.QUICK,
                Observation.Detail.NONE);
    }

    /** What the kit says about calling its check for a stopped service. */
    static Check checkOf(KitCalls calls) {
        if (calls.request().facts().replication().isPresent()) {
            return Check.REPLICATED;
        }
        Check declared = Check.declaredBy(calls.kit().abilities());
        return declared == Check.UNDECLARED && calls.kit() instanceof LocalCheck check && check.isStandbyCheck()
                ? Check.PROMISED
                : declared;
    }

    /** Ends the resource's processes, and warns of each that has not ended in good order. */
    final Reply endProcesses(KitCalls calls, long sinceNanos, Duration timeout, Asked asked)
            throws InterruptedException {
        ProcessStop.Result result = resource.stop(declaration.stopSignal()).complete(sinceNanos, timeout, asked);
        resource.endStop();
        leftovers = Stream.concat(result.late().stream(), result.killed().stream())
                .distinct()
                .toList();
        String kit = calls.request().kit();
        String signal = "SIG" + declaration.stopSignal();
        if (!result.left().isEmpty()) {
            return Reply.of(
                    Outcome.BROKEN, String.join(", ", result.left()) + " is still running and cannot be killed");
        } else if (!result.killed().isEmpty()) {
            calls.context()
                    .warn(String.join(", ", result.killed()) + " did not end within "
                            + timeout.plusMillis(500).toSeconds()
                            + " s, and got SIGKILL, which may have lost data. Next: if the service was still saving, raise the policy"
                            + " remove-timeout; otherwise make it end at " + signal
                            + (declaration.type() == ServiceType.DAEMON
                                    ? ", or choose another signal with stopSignal"
                                    : "")
                            + ". A wrapper with a trap must pass the signal on");
        } else if (!result.late().isEmpty()) {
            calls.context()
                    .warn(
                            String.join(", ", result.late())
                                    + (asked == Asked.THE_KIT
                                            ? " outlived remove, so ark ended it with " + signal
                                                    + ". Next: make remove of kit " + kit
                                                    + " stop it; the kit of a daemon needs no remove"
                                            : " outlived its parent or its input, and got " + signal
                                                    + " only after half of remove-timeout. Next: make its parent stop it, or start it with exec"));
        }
        return Reply.OK;
    }

    /**
     * Fails a first start, which an operator is watching. A resource that has been in service only gets a warning, so that an edit of its kit
     * costs no failover.
     */
    final Reply contradicted(KitCalls calls, String fact, String next) {
        String text = contradiction(calls, fact, next);
        if (calls.context().ownership().lastOwner().isEmpty()) {
            return Reply.of(Outcome.BROKEN, text);
        }
        calls.context().warn(text);
        return Reply.OK;
    }

    final String contradiction(KitCalls calls, String fact, String next) {
        return "kit " + calls.request().kit() + " declares type = "
                + declaration.type().name().toLowerCase(Locale.ROOT) + ", but " + fact + ". Next: " + next;
    }
}
