package io.genericark.core.history;

import io.genericark.core.command.Command;
import io.genericark.core.resource.FailedCheck;
import java.util.Set;

/** Remembers the failed checks of a resource that is in service still: if it fails for good, they are where that began. */
final class FailedChecks {
    private FailedChecks() {}

    static void note(HistoryStep step) {
        note(step, step.applied.submission().command());
    }

    private static void note(HistoryStep step, Command command) {
        if (command instanceof Command.Batch batch) {
            batch.commands().forEach(each -> note(step, each));
        } else if (command instanceof Command.Report report) {
            var status = step.applied.after().statusOf(report.tag(), report.node());
            if (status.state().inService() && FailedCheck.isNoted(status.note())) {
                var before = step.failedChecks.getOrDefault(report.tag(), Steps.NONE);
                step.failedChecks.put(
                        report.tag(),
                        before.plus(step.events(Set.of(report.tag().value()))));
            } else {
                step.failedChecks.remove(report.tag());
            }
        }
    }
}
