package io.genericark.kithost.host;

import io.genericark.api.DataDirectory;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.WrittenMark;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.data.DataMarks;
import io.genericark.kithost.data.MarkFile;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Adds the {@link DataMarks} to the actions of a kit that declares a data directory. Used by the action's thread; blocks. */
record Marking(RecoveryKit kit, ActionContext context, TrackedResources resources) {
    /** A renewal is part of a check, which must stay quick on a disk that is frozen for a snapshot. */
    private static final Duration LONGEST_RENEWAL = Duration.ofSeconds(2);

    /** The answer to a start on the wrong data. */
    Optional<KitCall.Answer> refusal() throws InterruptedException {
        Outcome refused = context.request().action() == KitAction.RESTORE ? Outcome.NOT_STARTED : Outcome.DENIED;
        return context.isStart()
                ? objection().map(found -> KitCall.Answer.of(refused, Reasons.of(asException(found))))
                : Optional.empty();
    }

    private static KitException asException(Preflight.Finding found) {
        return new KitException(KitException.Kind.DENIED, found.what(), found.why(), found.next());
    }

    Optional<Preflight.Finding> objection() throws InterruptedException {
        DataMarks.Subject subject = subject(context.timeLeft()).orElse(null);
        try {
            if (subject == null) {
                return Optional.empty();
            }
            return context.isStart() ? DataMarks.objection(subject) : DataMarks.doubt(subject);
        } catch (IOException e) {
            return Optional.of(new Preflight.Finding(
                    Preflight.Severity.ERROR,
                    "the file ark-mark in " + subject.file().directory() + " cannot be read",
                    String.valueOf(e.getMessage()),
                    "check that disk, and that the directory's owner may read the file"));
        }
    }

    /** The mark for the log, if the service runs. Until this owner has written one, older copies stay valid. */
    Optional<WrittenMark> after(Outcome outcome) throws InterruptedException {
        ActionRequest request = context.request();
        boolean hasStarted = context.isStart() && outcome == Outcome.OK;
        boolean runs = request.isRegularCheck() && (outcome.isInService() || outcome == Outcome.UNSUPPORTED);
        DataMarks.Subject subject = hasStarted || runs
                ? subject(hasStarted ? context.timeLeft() : LONGEST_RENEWAL).orElse(null)
                : null;
        if (subject == null || context.stopCause().isPresent()) {
            return Optional.empty();
        }
        Optional<WrittenMark> mark = Optional.empty();
        try {
            mark = hasStarted
                    ? resources.marks().afterStart(subject)
                    : resources.marks().afterCheck(subject);
        } catch (IOException e) {
            context.log().warn("cannot write ark-mark in {}: {}", subject.file().directory(), e.getMessage());
        }
        if (mark.isEmpty()) {
            context.warn("ark cannot write ark-mark in " + subject.file().directory()
                    + ", so another node could start on other data. Next: ark logs " + request.tag());
        }
        return mark.or(() -> DataMarks.failure(subject));
    }

    private Optional<DataMarks.Subject> subject(Duration longest) {
        Optional<Path> directory = kit instanceof DataDirectory declared && !Platform.isWindows()
                ? declared.dataDirectory(context.parameters()).filter(Path::isAbsolute)
                : Optional.empty();
        return context.request()
                .facts()
                .mark()
                .flatMap(facts -> directory.map(path -> new DataMarks.Subject(
                        context.tag(),
                        context.node(),
                        context.epoch(),
                        facts,
                        new MarkFile(path, argv -> run(argv, longest)))));
    }

    /** As a step with processes of its own, which are not taken for the service. */
    private ChildResult run(List<String> argv, Duration longest) throws IOException, InterruptedException {
        Duration timeout =
                Collections.min(List.of(longest, context.timeLeft().dividedBy(2).plusMillis(1)));
        ActionContext step = context.forStep(KitAction.QUICK_CHECK, timeout);
        step.startClock();
        try {
            step.readParameters(kit);
            Optional<ChildResult> result = new ActionProcesses(
                            resources.children(), step, KitAction.QUICK_CHECK, FileAccess.CURRENT.rootDirectory())
                    .during(processes -> {
                        try {
                            return Optional.of(processes.run(ExecRequest.of(argv, timeout)));
                        } catch (InterruptedException e) {
                            return Optional.empty();
                        }
                    });
            return result.orElseThrow(InterruptedException::new);
        } catch (KitException | UncheckedIOException e) {
            throw new IOException(Reasons.of(e), e);
        }
    }
}
