package io.genericark.kithost.supervision;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.supervision.ProcessStop.Asked;
import io.genericark.process.Boottime;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The kits that start and stop their service themselves: those of the types {@code managed} and {@code external}, and those without a type.
 * Only the last may run the service by their own processes, and have a check that must earn its trust.
 */
final class DelegatingSupervision extends Supervision {

    /** How long a program that an external kit has left may take, such as one that sends a notification. */
    private static final long HELPER_MILLIS = 5_000;

    private static final long PAUSE_MILLIS = 20;

    private volatile boolean isStopping;

    DelegatingSupervision(SupervisedResource resource, Declaration declaration) {
        super(resource, declaration);
    }

    @Override
    Reply start(KitCalls calls) throws InterruptedException {
        if (calls.request().action() == KitAction.RESTORE) {
            resource.endStop();
        }
        if (hasNoType()) {
            return new StartCheck(calls, resource).start();
        }
        KitAction action = calls.request().action();
        Reply reply = calls.call(action);
        if (!reply.isOk() || action != KitAction.RESTORE) {
            return reply;
        } else if (declaration.type() == ServiceType.EXTERNAL && hasLastingProcess(calls)) {
            return contradicted(
                    calls,
                    "restore has left "
                            + String.join(
                                    ", ",
                                    ServiceProcesses.names(resource.processes().main())) + " running",
                    "declare type = daemon, or make restore wait for that program");
        }
        return reply;
    }

    private boolean hasLastingProcess(KitCalls calls) throws InterruptedException {
        long since = Boottime.nanos();
        long longest = Math.min(HELPER_MILLIS, calls.context().timeLeft().toMillis() / 2);
        while (resource.processes().exist()) {
            if (ProcessStop.millisSince(since) >= longest) {
                return true;
            }
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    @Override
    Reply stop(KitCalls calls) throws InterruptedException {
        KitAction action = calls.request().action();
        if (!declaration.has(action)) {
            return endProcesses(calls, Boottime.nanos(), calls.context().timeLeft(), Asked.NOBODY);
        }
        isStopping = true;
        Optional<Reply> earlier = resource.unfinishedRemove();
        if (earlier.isPresent()) {
            return earlier.get();
        }
        resource.stop(declaration.stopSignal()).beforeRemove();
        return calls.call(action);
    }

    /**
     * Ends what has outlasted the remove. A process that gets its signal late has the whole time to save from then on, which is more than
     * this action has. So the action is postponed once, and the node's next one goes on with the wait.
     */
    private Reply endLeftovers(KitCalls calls, Reply removed) throws InterruptedException {
        ProcessStop stop = resource.stop(declaration.stopSignal());
        Duration timeout = calls.context().timeLeft();
        long since = Boottime.nanos();
        if (resource.unfinishedRemove().isPresent()) {
            since = stop.lateSignalNanos().orElse(since);
        } else if (calls.request().isObserved()) {
            List<Long> saving = stop.awaitSaving(since, timeout);
            if (!saving.isEmpty() && stop.lateSignalNanos().isPresent()) {
                resource.setUnfinishedRemove(removed);
                return Reply.of(
                        Outcome.NOT_LOADED,
                        String.join(", ", ServiceProcesses.names(saving))
                                + " got SIGTERM late, and gets the rest of its time to save");
            }
        }
        Reply ended = endProcesses(calls, since, timeout, Asked.THE_KIT);
        return removed.isOk() ? ended : removed;
    }

    /** After a remove that has failed, the guard kills what is left. So the processes first get their signal and the time to save. */
    @Override
    Reply afterLastVersion(KitCalls calls, Reply reply) throws InterruptedException {
        if (hasNoType()
                && Set.of(KitAction.RESTORE, KitAction.RECOVER)
                        .contains(calls.request().action())) {
            resource.started().afterStart(calls.context().masking());
        } else if (isStopping && !reply.isOk()) {
            resource.started().afterFailedRemove();
        }
        return isStopping && reply.outcome() != Outcome.TIMED_OUT && reply.outcome() != Outcome.CANCELLED
                ? endLeftovers(calls, reply)
                : reply;
    }

    @Override
    Reply check(KitCalls calls) {
        if (!hasNoType() || !calls.request().isRegularCheck()) {
            return calls.call(KitAction.QUICK_CHECK);
        }
        Reply reply = resource.started().during(() -> calls.call(KitAction.QUICK_CHECK));
        if (reply.isOk() && resource.started().haveEnded()) {
            new StartCheck(calls, resource).afterProcessesEnded();
        }
        return reply;
    }

    @Override
    Processes processes(KitCalls calls) {
        return hasNoType()
                ? resource.started().seen(calls.request().facts().check().ranByProcesses())
                : Processes.NONE;
    }

    @Override
    public void leftProcess(List<Path> outputFiles) {
        resource.started().add(outputFiles);
    }

    @Override
    public void signalled(long pid, Signals.Signal signal) {
        if (isStopping && signal == Signals.Signal.TERM) {
            resource.stop(declaration.stopSignal()).sentByTheKit(pid, signal);
        }
    }

    private boolean hasNoType() {
        return declaration.type() == ServiceType.UNDECLARED;
    }
}
