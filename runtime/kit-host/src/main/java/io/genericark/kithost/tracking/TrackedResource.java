package io.genericark.kithost.tracking;

import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.process.FileAccess;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import io.genericark.release.Release;
import io.genericark.release.ReleaseFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes one resource on this node. Its actions tell it when they begin and end, and it then looks for the resource's processes and release
 * steps. For one action at a time; blocks on the process table and the disk.
 */
public final class TrackedResource {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedResource.class);
    private static final int MOST_PROCESSES = 16;

    private final String tag;
    private final Path file;
    private final ReleaseFiles steps;
    private TrackingRecord record;

    /** Those of the last search. While one of them runs, a check saves the next search. */
    private List<ProcessHandle> known = List.of();

    private long processesChangedNanos = System.nanoTime();
    private boolean hadProcessesBeforeCheck;
    private ServiceOutput output = new ServiceOutput();
    private Masking secretsOfStart = new Masking();

    /** Reads what was observed earlier. */
    public TrackedResource(HostSettings settings, String tag, String kit) {
        this.tag = tag;
        this.file = settings.adapters().state().resolve("tracking").resolve(FileAccess.CURRENT.nameFor(tag) + ".txt");
        this.steps = new ReleaseFiles(settings.releaseDir());
        this.record = read(file, kit);
    }

    private static TrackingRecord read(Path file, String kit) {
        try {
            return TrackingRecord.read(file, kit);
        } catch (IOException e) {
            LOG.warn("cannot read what was observed earlier, so the resource is observed anew: {}", e.toString());
            return TrackingRecord.empty(kit);
        }
    }

    public boolean isOf(String kit) {
        return record.kit().equals(kit);
    }

    // ---- starts ---------------------------------------------------------------------------------------------------

    public void beforeRestore() {
        output = new ServiceOutput();
        record(record.restoring());
    }

    /** A restore or recover has started a process that it did not wait for, which writes to these files. */
    public synchronized void started(List<Path> outputFiles) {
        outputFiles.forEach(output::add);
        record(record.with(ProcessHistory.STARTED));
    }

    /** @param secrets those that the action has used, and that its processes may print */
    public void afterStart(Masking secrets) {
        secretsOfStart = secrets;
        if (search()) {
            known.forEach(process -> output.addOf(process.pid()));
            record(record.with(ProcessHistory.STARTED));
        }
    }

    /** What the processes of the last start printed last; empty if nothing, or if that is not known. */
    public String lastOutput() {
        return secretsOfStart.apply(output.lastLines());
    }

    // ---- checks ---------------------------------------------------------------------------------------------------

    /** Looks before the check, so that a service which dies during the check is not taken for one that runs without its processes. */
    public void beforeCheck() {
        boolean isStillServing = record.processes() == ProcessHistory.SERVING && isAnyKnownAlive();
        if (isStillServing || !record.processes().mayHaveAny()) {
            hadProcessesBeforeCheck = isStillServing;
            return;
        }
        List<ProcessHandle> before = known;
        hadProcessesBeforeCheck = search();
        if (!hadProcessesBeforeCheck && before.stream().anyMatch(TrackedResource::isAlive)) {
            record(record.with(ProcessHistory.NONE)); // it has overwritten its mark, so the guard would not find it
        }
    }

    public void afterCheck(Outcome outcome) {
        if (outcome == Outcome.HEALTHY || outcome == Outcome.DRIFTED) {
            record(
                    hadProcessesBeforeCheck
                            ? record.with(ProcessHistory.SERVING)
                            : record.healthyWithoutProcesses(
                                    Duration.ofNanos(System.nanoTime() - processesChangedNanos)));
        } else if (outcome == Outcome.FAILED && record.whenStopped() == Answer.UNKNOWN) {
            record(record.answered(Answer.FAILED, record.version()));
        }
    }

    /** A check has asked AWS, so it may say healthy wherever the service is. */
    public void checkAskedElsewhere() {
        record(record.askingElsewhere());
    }

    /** Whether the check has answered for the stopped service as it should, or in its present version. */
    public boolean hasAnswered(String version) {
        return hasNoticedAStop()
                || (record.whenStopped() != Answer.NOT_ASKED && record.version().equals(version));
    }

    public boolean hasNoticedAStop() {
        return record.whenStopped() == Answer.FAILED || record.whenStopped() == Answer.UNANSWERED;
    }

    public void answeredBeforeStart(Answer answer, String version) {
        record(record.answered(answer, version));
    }

    /** An edit may have repaired a check that could not tell. One that said healthy stays out of use until it is asked again. */
    public void runsVersion(Supplier<String> version) {
        if (record.whenStopped() == Answer.UNKNOWN && !record.version().equals(version.get())) {
            record(record.answered(Answer.NOT_ASKED, ""));
        }
    }

    // ---- stops ----------------------------------------------------------------------------------------------------

    public void beforeRemove() {
        if (record.processes() == ProcessHistory.UNRECORDED && search()) {
            record(record.with(ProcessHistory.SERVING));
        }
        lookForSteps();
    }

    // ---- the result -----------------------------------------------------------------------------------------------

    /** @param declared what the kit says about its check */
    public Observation observation(Check declared) {
        lookForSteps();
        return new Observation(
                processes(),
                record.hadSteps(),
                declared == Check.UNDECLARED && record.asksElsewhere() ? Check.PRESUMED_OFF : declared,
                record.whenStopped());
    }

    /**
     * Whether the check that has just run had no process left to wait for. Release steps of the kit's own show that more than processes
     * makes up the service, and so does an earlier run that was healthy without any.
     */
    public boolean hasStartEnded(Check declared) {
        return record.processes() == ProcessHistory.STARTED
                && !hadProcessesBeforeCheck
                && !record.servesWithoutProcesses()
                && (!record.hadSteps() || declared == Check.PROMISED);
    }

    private Observation.Processes processes() {
        return switch (record.processes()) {
            case UNRECORDED, NONE -> Observation.Processes.NONE;
            case EARLIER, STARTED, SERVING -> Observation.Processes.SEEN;
            case OUTLIVED -> Observation.Processes.OUTLIVED;
            case ESCAPED -> Observation.Processes.ESCAPED;
        };
    }

    private void lookForSteps() {
        try {
            if (!record.hadSteps() && steps.hasSteps(tag)) {
                record(record.withSteps());
            }
        } catch (IOException e) {
            LOG.warn("cannot read the release steps of {}, so they do not count: {}", tag, e.toString());
        }
    }

    private boolean search() {
        known = MarkedProcesses.roots(MarkedContext.onThisNode(new ProcessMarker(Release.TAG, tag))).stream()
                .limit(MOST_PROCESSES)
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .toList();
        return !known.isEmpty();
    }

    private boolean isAnyKnownAlive() {
        return known.stream().anyMatch(TrackedResource::isAlive);
    }

    /** The handle notices a process id that was used again, and the table a zombie. */
    private static boolean isAlive(ProcessHandle process) {
        return process.isAlive() && ProcessTable.read(process.pid()).isPresent();
    }

    private void record(TrackingRecord next) {
        if (next.equals(record)) {
            return;
        }
        if (next.processes() != record.processes()) {
            processesChangedNanos = System.nanoTime();
        }
        record = next;
        try {
            next.write(file);
        } catch (IOException e) {
            LOG.warn("cannot save what was observed about {}, so a restart forgets it: {}", tag, e.toString());
        }
    }
}
