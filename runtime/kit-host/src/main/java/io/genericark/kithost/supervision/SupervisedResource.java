package io.genericark.kithost.supervision;

import io.genericark.api.DaemonKit.StopSignal;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.calls.HostContext;
import io.genericark.logging.OutputFiles;
import io.genericark.process.FileAccess;
import io.genericark.process.ProcessStat;
import io.genericark.process.Signals;
import io.genericark.release.ReleaseFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What the kit-host keeps of a resource between its actions. It can all be lost. For one action at a time. */
public final class SupervisedResource {
    private final String tag;
    private final HostSettings settings;
    private final ServiceProcesses processes;
    private final DaemonOutput output;
    private final Silence silence = new Silence(this::everyProcess);
    private final DaemonFamily family;
    private final CrashReport crashes;
    private StartedProcesses started;
    private Answer whenStopped = Answer.NOT_ASKED;
    private @Nullable ProcessStop stop;
    private @Nullable Reply unfinishedRemove;
    private boolean hadReleaseSteps;
    private boolean hasDrifted;
    private boolean hasVanished;
    private Lookalikes lookalikes = Lookalikes.UNKNOWN;

    public SupervisedResource(HostSettings settings, String tag) {
        this.tag = tag;
        this.settings = settings;
        this.processes = ServiceProcesses.of(tag);
        this.output = new DaemonOutput(
                OutputFiles.of(settings.output(), tag),
                work().resolve("keepers").resolve(FileAccess.CURRENT.nameFor(tag)));
        this.crashes = new CrashReport(output);
        this.family = new DaemonFamily(processes);
        this.started = new StartedProcesses(processes);
    }

    /** The supervision of one action. */
    public Supervision supervision(Declaration declaration) {
        return declaration.type() == ServiceType.DAEMON
                ? new DaemonSupervision(this, declaration)
                : new DelegatingSupervision(this, declaration);
    }

    ServiceProcesses processes() {
        return processes;
    }

    Set<ProcessHandle> everyProcess() {
        return processes.all().stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .collect(Collectors.toSet());
    }

    /** Lets frozen processes run, and returns them. */
    List<Long> wake() {
        List<Long> frozen = everyProcess().stream()
                .map(ProcessHandle::pid)
                .filter(ProcessStat::isStopped)
                .toList();
        frozen.forEach(pid -> Signals.process(pid, Signals.Signal.CONT));
        return frozen;
    }

    DaemonFamily family() {
        return family;
    }

    CrashReport crashes() {
        return crashes;
    }

    Silence silence() {
        return silence;
    }

    DaemonOutput output() {
        return output;
    }

    /** The directory below which the kit-host keeps the output of programs. */
    Path work() {
        return settings.work().toAbsolutePath();
    }

    /** The stop that an earlier action has begun, or a new one. */
    ProcessStop stop(StopSignal signal) {
        if (stop == null) {
            stop = new ProcessStop(processes, signal);
        }
        return stop;
    }

    /** The processes have ended, or have been found to serve. */
    void endStop() {
        stop = null;
        unfinishedRemove = null;
    }

    /** What the kit has replied to a remove whose processes were still saving when its action ended. */
    Optional<Reply> unfinishedRemove() {
        return Optional.ofNullable(unfinishedRemove);
    }

    void setUnfinishedRemove(Reply reply) {
        unfinishedRemove = reply;
    }

    void beforeRestore() {
        silence.end();
        hadReleaseSteps = false;
        started = new StartedProcesses(processes);
        whenStopped = Answer.NOT_ASKED;
    }

    StartedProcesses started() {
        return started;
    }

    /** The answer before the last restore, or else the one that the cluster's log has kept. */
    Answer whenStopped(ActionRequest request) {
        return whenStopped == Answer.NOT_ASKED ? request.facts().check().whenStopped() : whenStopped;
    }

    void setWhenStopped(Answer answer) {
        whenStopped = answer;
    }

    /** Whether it has had any since its last restore. The guard discards those that have succeeded. */
    boolean hasReleaseSteps(HostContext ctx) {
        try {
            hadReleaseSteps = hadReleaseSteps || new ReleaseFiles(settings.releaseDir()).hasOwnSteps(tag);
        } catch (IOException e) {
            ctx.log().warn("cannot read the release steps, so they do not count: {}", e.toString());
        }
        return hadReleaseSteps;
    }

    /** Whether the last regular check has found no process of a daemon, and ark has neither started nor stopped it since. */
    boolean hasVanished() {
        return hasVanished;
    }

    void setVanished(boolean next) {
        hasVanished = next;
    }

    /** Whether the last regular check has found it in service with a wrong detail. */
    boolean hasDrifted() {
        return hasDrifted;
    }

    /** The processes that look like those of the daemon at its last start or check. */
    Lookalikes lookalikes() {
        return lookalikes;
    }

    void noteCommands() {
        var seen = Lookalikes.of(processes.main());
        lookalikes = seen.commands().isEmpty() ? lookalikes : seen;
    }

    /** Notes a regular check. */
    void checked(Reply reply) {
        silence.checked(reply.outcome());
        hasDrifted = reply.outcome() == Outcome.DRIFTED;
        if (reply.outcome().isInService()) {
            endStop();
            lookalikes = lookalikes.servingNow();
        }
    }
}
