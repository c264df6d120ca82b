package io.genericark.kithost.supervision;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.Detail;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.Keepers;
import io.genericark.kithost.supervision.DaemonOutput.Rest;
import io.genericark.kithost.supervision.ProcessStop.Asked;
import io.genericark.process.Account;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessActivity;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The type {@code daemon}: the processes that the kit's restore leaves are the service.
 *
 * <pre>
 * restore      nothing if the service is healthy; otherwise stop what runs, call restore unless another copy passes the
 *              check, and wait for the check
 * recover      only the kit's own, which must leave a process. The core repeats the check, and restarts a daemon without one
 * remove       the kit's own, for half of the time; then the signal, and in the end SIGKILL
 * quickCheck   failed if no process is left; otherwise the kit's own. Without one, failed if the main process has crashed
 * </pre>
 *
 * The wait only saves the kit a loop. The core's check that follows decides whether the start has succeeded.
 */
final class DaemonSupervision extends Supervision {

    /** How long the processes of a kit without a check must last. Most wrong configurations end a program sooner. */
    private static final long SETTLE_MILLIS = 1_000;

    /** The check of a stopped service may get no answer. */
    private static final Duration BEFORE_A_START = Duration.ofSeconds(2);

    private static final int LINES_BY_HAND = 200;
    private static final long SHORTEST_PAUSE_MILLIS = 5;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    private final ServiceOutput logFiles = new ServiceOutput();
    private Processes processes = Processes.SEEN;
    private volatile boolean hasBegunStop;

    DaemonSupervision(SupervisedResource resource, Declaration declaration) {
        super(resource, declaration);
    }

    @Override
    Reply start(KitCalls calls) throws KitException, InterruptedException {
        HostContext ctx = calls.context();
        ctx.gate().check();
        if (calls.request().action() == KitAction.RECOVER) {
            return recover(calls);
        }
        boolean runs = resource.processes().exist();
        if (runs && !hasLostMain() && ask(calls).outcome().isInService()) {
            return Reply.OK;
        } else if (runs) {
            var _ = resource.wake();
            Reply stopped = stopWithin(calls, calls.timeouts().remove());
            if (resource.processes().exist()) {
                return stopped.with(Outcome.BROKEN, stopped.reason());
            } else if (!stopped.isOk()) {
                ctx.log().warn("{}; no process is left, so the service is started again", stopped.reason());
            }
            ctx.gate().check();
        }
        resource.output().end();
        Reply free = runs ? Reply.OK : awaitNoOtherCopy(calls);
        return free.isOk() ? launch(calls, KitAction.RESTORE) : free;
    }

    private Reply recover(KitCalls calls) throws KitException, InterruptedException {
        if (!declaration.has(KitAction.RECOVER)) {
            return Reply.of(Outcome.UNSUPPORTED, "kit " + calls.request().kit() + " has no recover");
        }
        resource.output().adopt(resource.processes(), resource.work());
        Reply free = resource.hasVanished() ? awaitNoOtherCopy(calls) : Reply.OK;
        return free.isOk() ? launch(calls, KitAction.RECOVER) : free;
    }

    /**
     * Keeps ark from starting a daemon next to one that was started by hand: before its first start, or after its processes have vanished
     * while another looks like them. A check that notices a crash late then gets the time of a stop. A new owner does not ask,
     * because its check may still see the last one, as through a file on a shared disk.
     */
    private Reply awaitNoOtherCopy(KitCalls calls) throws InterruptedException {
        ActionRequest request = calls.request();
        boolean hasVanished = resource.hasVanished();
        boolean mayHaveCopy = hasVanished
                ? resource.lookalikes().mayExist()
                : calls.context().ownership().lastOwner().isEmpty()
                        && resource.lookalikes().commands().isEmpty();
        if (!mayHaveCopy
                || !request.isObserved()
                || !declaration.has(KitAction.QUICK_CHECK)
                || request.facts().check().policy() == CheckFacts.Policy.OFF
                || Check.declaredBy(calls.kit().abilities()) != Check.DECLARED_ON) {
            return Reply.OK;
        }
        long since = Boottime.nanos();
        long longest = hasVanished
                ? Math.min(
                        calls.timeouts().remove().toMillis(),
                        calls.context().timeLeft().toMillis() / 2)
                : 0;
        while (askWithin(calls, BEFORE_A_START).outcome().isInService()
                && (!hasVanished || resource.lookalikes().mayExist())) {
            if (ProcessStop.millisSince(since) >= longest) {
                return Reply.of(
                        Outcome.BROKEN,
                        contradiction(
                                calls,
                                "its quickCheck passes although ark has no process of it",
                                "if a copy runs outside of the cluster, stop it; if the check cannot notice a stop, set checkAfterRemove = false"));
            }
            Thread.sleep(LONGEST_PAUSE_MILLIS);
        }
        return Reply.OK;
    }

    private Reply launch(KitCalls calls, KitAction action) throws KitException, InterruptedException {
        HostContext ctx = calls.context();
        ctx.gate().check();
        resource.setVanished(false);
        if (action == KitAction.RESTORE) {
            resource.family().forget();
        }
        resource.output().begin();
        resource.crashes().wasAliveAfter(ProcessActivity.oomKills());
        long position = resource.output().position();
        try {
            Reply ready = new DaemonSurroundings(resource, calls).before(action);
            Reply reply = ready.isOk() ? calls.call(action) : ready;
            resource.output().keepers().closeInlet();
            if (!reply.isOk()) {
                return reply;
            } else if (action == KitAction.RESTORE || !declaration.has(KitAction.QUICK_CHECK)) {
                return awaitService(calls);
            } else if (!resource.processes().exist()) {
                return Reply.of(Outcome.BROKEN, withoutProcesses(calls));
            }
            resource.family().afterRepair();
            return Reply.OK;
        } finally {
            resource.output().keepers().closeInlet();
            resource.output().copy(Rest.LATER);
            showByHand(calls, position);
        }
    }

    /** Whoever runs an action by hand, as with {@code ark kit run}, sees only the log of that action. */
    private void showByHand(KitCalls calls, long position) {
        if (!calls.request().isObserved()) {
            resource.output()
                    .linesAfter(position, LINES_BY_HAND)
                    .forEach(calls.context().log()::info);
        }
    }

    @Override
    String adviceOnSlowStart(ActionRequest request) {
        return "if restore runs the daemon in the foreground, make it return: end the daemon's line with &, or use ctx.spawn; "
                + moreTimeToStart(request);
    }

    /** Ends when the check passes, when no process is left, or when the time is over. A check that cannot tell has only its own timeout. */
    private Reply awaitService(KitCalls calls) throws InterruptedException {
        long since = Boottime.nanos();
        boolean hasOnlyDoubted = true;
        String why = "";
        while (resource.processes().exist()) {
            resource.output().copy(Rest.LATER);
            Reply checked = ask(calls);
            Outcome seen = checked.outcome();
            // the last check has only what is left of the time
            why = why.isEmpty() || seen == Outcome.FAILED ? checked.reason() : why;
            long waited = ProcessStop.millisSince(since);
            hasOnlyDoubted &= seen == Outcome.UNKNOWN;
            boolean isUp = seen.isInService() && (declaration.has(KitAction.QUICK_CHECK) || waited >= SETTLE_MILLIS);
            long pause = Math.clamp(waited / 8, SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
            if (isUp && resource.processes().exist()) {
                resource.noteCommands();
                if (calls.request().action() == KitAction.RECOVER) {
                    resource.family().afterRepair();
                }
                resource.family().update(calls.timeouts().restore());
                return asDeclaredUser(calls);
            }
            boolean isOver = calls.context().timeLeft().minus(KitCalls.RESERVE).toMillis() <= pause;
            if (hasOnlyDoubted
                    && (isOver || waited >= calls.timeouts().quickCheck().toMillis())) {
                return Reply.OK;
            } else if (isOver) {
                return seen.isInService() ? Reply.OK : Reply.of(Outcome.BROKEN, outOfTime(calls, why));
            }
            Thread.sleep(pause);
        }
        return Reply.of(Outcome.BROKEN, withoutProcesses(calls));
    }

    private static String outOfTime(KitCalls calls, String why) {
        return "the start ran out of time: quickCheck did not pass within "
                + calls.context().timeout().plusMillis(500).toSeconds() + " s"
                + (why.isEmpty() ? "" : " (" + why + ")") + ". Next: " + moreTimeToStart(calls.request());
    }

    private Reply ask(KitCalls calls) throws InterruptedException {
        return askWithin(calls, calls.timeForCheck());
    }

    private Reply askWithin(KitCalls calls, Duration longest) throws InterruptedException {
        return declaration.has(KitAction.QUICK_CHECK) ? calls.checkWithin(longest) : Reply.of(Outcome.HEALTHY, "");
    }

    private Reply asDeclaredUser(KitCalls calls) {
        return calls.context()
                .account()
                .filter(account -> !hasProcessOf(account))
                .map(account -> contradicted(
                        calls,
                        "no process of it runs as its user " + account.name(),
                        "start the daemon with ctx.spawn, or delete user"))
                .orElse(Reply.OK);
    }

    private boolean hasProcessOf(Account account) {
        return resource.processes().all().stream()
                .flatMap(pid -> ProcessTable.read(pid).stream())
                .anyMatch(process -> process.uid() == account.uid());
    }

    private String withoutProcesses(KitCalls calls) throws InterruptedException {
        String printed = howItEnded();
        if (declaration.has(KitAction.QUICK_CHECK) && ask(calls).outcome().isInService()) {
            return contradiction(
                    calls,
                    "its quickCheck passes although no process of the start is left" + printed,
                    "if another program keeps the service, as systemd or Docker does, declare type = managed; if a copy"
                            + " runs outside of the cluster, stop it");
        }
        return "no process of the start is left" + printed + ". Next: ark logs "
                + calls.request().tag()
                + "; if another program keeps the service, declare type = managed; if nothing on the node has to end, type = external";
    }

    /** The end of a sentence about processes that have ended. */
    private String howItEnded() {
        resource.output().end();
        return resource.crashes()
                        .ofDaemon(resource.family().lastMain())
                        .map(end -> ": " + end)
                        .orElse("")
                + lastOutput();
    }

    private String lastOutput() {
        String lines = Stream.concat(resource.crashes().lastLines().stream(), Stream.of(logFiles.lastLines()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" | "));
        return lines.isEmpty() ? "" : "; it printed last: " + lines;
    }

    /** With {@code NONE}, the core asks the check. A crash that has left no copy counts as a stop, because the check may be stale. */
    @Override
    Reply stop(KitCalls calls) throws InterruptedException {
        processes = resource.processes().exist() ? Processes.SEEN : Processes.NONE;
        Reply stopped = stopWithin(calls, calls.context().timeLeft());
        if (resource.hasVanished()
                && processes == Processes.NONE
                && awaitNoOtherCopy(calls).isOk()) {
            processes = Processes.SEEN;
        }
        resource.setVanished(false);
        return stopped;
    }

    /** The signal needs neither the parameters nor the user, so a daemon can save even if its secret is gone. */
    @Override
    public Reply refuse(KitCalls calls, Reply refusal) throws InterruptedException {
        if (calls.request().action() == KitAction.REMOVE) {
            var _ = resource.wake();
            var _ = endProcesses(calls, Boottime.nanos(), calls.context().timeLeft(), Asked.NOBODY);
        }
        return super.refuse(calls, refusal);
    }

    /** A remove that has failed may have asked the service to stop all the same. */
    private Reply stopWithin(KitCalls calls, Duration timeout) throws InterruptedException {
        long since = Boottime.nanos();
        HostContext ctx = calls.context();
        hasBegunStop = true;
        resource.family().forget();
        resource.output().adopt(resource.processes(), resource.work());
        long position = resource.output().position();
        boolean hasRemove = declaration.has(KitAction.REMOVE);
        Reply removed = hasRemove
                ? calls.callWithin(KitAction.REMOVE, timeout.dividedBy(2).plusMillis(1))
                : Reply.OK;
        if (!removed.warning().isEmpty()) {
            ctx.warn(removed.warning());
        }
        Reply ended = endProcesses(calls, since, timeout, hasRemove ? Asked.THE_KIT : Asked.NOBODY);
        resource.output().end();
        showByHand(calls, position);
        if (ended.isOk()) {
            new DaemonSurroundings(resource, calls).afterStop();
        }
        return ended.isOk() && !removed.isOk() ? Reply.of(Outcome.BROKEN, removed.reason()) : ended;
    }

    /** Where the service should be stopped, the kit's check looks for a copy that ark has not started. */
    @Override
    Reply check(KitCalls calls) {
        OptionalLong oomKills = ProcessActivity.oomKills();
        boolean runs = resource.processes().exist();
        boolean isRegular = calls.request().isRegularCheck();
        boolean hasCheck = declaration.has(KitAction.QUICK_CHECK);
        if (!isRegular && !runs) {
            processes = Processes.NONE;
        }
        if (isRegular && runs) {
            resource.family().update(calls.timeouts().restore());
            if (!resource.family().hasCrashed()) {
                resource.crashes().wasAliveAfter(oomKills);
            }
        }
        Reply reply;
        if (!runs && (isRegular || !hasCheck)) {
            reply = new Reply(Outcome.FAILED, "no process of it is left" + howItEnded(), "", Detail.STOPPED, false);
        } else {
            reply = hasCheck ? calls.call(KitAction.QUICK_CHECK) : Reply.of(Outcome.HEALTHY, "");
            reply = isRegular
                    ? new DaemonSurroundings(resource, calls).withinMemory(withMainProcess(calls, reply))
                    : reply;
        }
        if (isRegular) {
            resource.setVanished(!runs);
            if (runs && resource.lookalikes().commands().isEmpty()) { // a daemon that an earlier kit-host has started
                resource.noteCommands();
            }
            resource.output().adopt(resource.processes(), resource.work());
            resource.output().copy(Rest.LATER);
        }
        return reply;
    }

    /** A check that passes outweighs the exit of a main process: a restart would interrupt clients that are being served. */
    private Reply withMainProcess(KitCalls calls, Reply checked) {
        Succession.Exit exit = resource.family().exit().orElse(null);
        if (exit == null) {
            return checked;
        }
        boolean hasCheck = declaration.has(KitAction.QUICK_CHECK);
        boolean hasCrashed = resource.family().hasCrashed();
        long pid = exit.process().pid();
        String fact = "its main process "
                + resource.crashes().ofProcess(pid).orElse(exit.process().name() + " (" + pid + ") has exited");
        if (hasCrashed && (!hasCheck || checked.outcome() == Outcome.FAILED)) {
            return new Reply(
                    Outcome.FAILED,
                    (hasCheck ? checked.reason() + "; " + fact : fact + ", and has left " + remaining()) + lastOutput(),
                    "",
                    hasCheck ? checked.detail() : Detail.STOPPED,
                    checked.hasAskedElsewhere());
        } else if (hasCrashed || !hasCheck || exit.stage() == Succession.Stage.RUNNING) {
            calls.context()
                    .warn(fact + ", and has left " + remaining() + ". Next: if that was a crash, ark resource restart "
                            + calls.request().tag()
                            + "; if it only starts the server, let restore wait for it");
        }
        return checked;
    }

    private String remaining() {
        return String.join(
                ", ",
                ServiceProcesses.names(
                        resource.processes().main().stream().limit(3).toList()));
    }

    /** Whether only the children of a daemon without a check are left. */
    private boolean hasLostMain() {
        return !declaration.has(KitAction.QUICK_CHECK) && resource.family().hasCrashed();
    }

    @Override
    Processes processes(KitCalls calls) {
        return processes;
    }

    @Override
    public void leftProcess(List<Path> outputFiles) {
        outputFiles.forEach(logFiles::add);
    }

    @Override
    public void signalled(long pid, Signals.Signal signal) {
        if (hasBegunStop) {
            resource.stop(declaration.stopSignal()).sentByTheKit(pid, signal);
        }
    }

    @Override
    public Optional<Keepers> keepers() {
        return Optional.of(resource.output().keepers());
    }

    @Override
    public void mask(String secret) {
        resource.output().mask(secret);
    }

    @Override
    public boolean tryFollowing(List<Path> outputFiles) {
        return resource.output().tryFollowing(outputFiles);
    }
}
