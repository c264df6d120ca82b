package io.genericark.authoring.conformance;

import io.genericark.guard.Answer;
import io.genericark.guard.GuardListener;
import io.genericark.guard.ReleaseOutcome;
import io.genericark.guard.ReleaseReport;
import io.genericark.release.FailedRelease;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Waits for the report of the release that was requested. */
record GuardAnswer(CompletableFuture<ReleaseReport> report) implements GuardListener {

    GuardAnswer() {
        this(new CompletableFuture<>());
    }

    @Override
    public void onReleaseDone(ReleaseReport done) {
        report.complete(done);
    }

    @Override
    public void onStuck(String why) {
        failed(why);
    }

    @Override
    public void onDied(String how) {
        failed(how);
    }

    private void failed(String why) {
        report.complete(new ReleaseReport(
                ReleaseReport.Cause.ASKED,
                0,
                ReleaseOutcome.of(List.of(new FailedRelease(FailedRelease.OF_THE_NODE, why))),
                0));
    }

    @Override
    public void onReady(String scheduling) {}

    @Override
    public void onLettingGo(ReleaseReport.Cause cause) {}

    @Override
    public void onClockJumped() {}

    @Override
    public void onLeftRunning() {}

    @Override
    public void onRemoved(String tag, ReleaseOutcome outcome) {}

    @Override
    public void onNothingFound(String tag) {}

    @Override
    public void onLate(long millis) {}

    @Override
    public void onNotice(Answer.Notice notice) {}

    @Override
    public void onStillHeld(String what) {}
}
