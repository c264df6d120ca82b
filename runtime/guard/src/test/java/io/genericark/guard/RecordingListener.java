package io.genericark.guard;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Records a guard's answers by kind. */
final class RecordingListener implements GuardListener {
    final BlockingQueue<String> ready = new LinkedBlockingQueue<>();
    final BlockingQueue<ReleaseReport.Cause> lettingGo = new LinkedBlockingQueue<>();
    final BlockingQueue<ReleaseReport> releaseDone = new LinkedBlockingQueue<>();
    final BlockingQueue<String> leftRunning = new LinkedBlockingQueue<>();
    final BlockingQueue<String> removed = new LinkedBlockingQueue<>();
    final BlockingQueue<String> stillHeld = new LinkedBlockingQueue<>();
    final BlockingQueue<Answer.Notice> notices = new LinkedBlockingQueue<>();
    final BlockingQueue<String> stuck = new LinkedBlockingQueue<>();
    final BlockingQueue<String> died = new LinkedBlockingQueue<>();

    @Override
    public void onReady(String scheduling) {
        ready.add(scheduling);
    }

    @Override
    public void onLettingGo(ReleaseReport.Cause cause) {
        lettingGo.add(cause);
    }

    @Override
    public void onReleaseDone(ReleaseReport report) {
        releaseDone.add(report);
    }

    @Override
    public void onClockJumped() {}

    @Override
    public void onLeftRunning() {
        leftRunning.add("left running");
    }

    @Override
    public void onRemoved(String tag, ReleaseOutcome outcome) {
        removed.add(tag + " " + outcome);
    }

    @Override
    public void onNothingFound(String tag) {
        removed.add(tag + " had nothing to end");
    }

    @Override
    public void onLate(long millis) {
        // Depends on the machine; nothing is asserted about it.
    }

    @Override
    public void onNotice(Answer.Notice notice) {
        notices.add(notice);
    }

    @Override
    public void onStillHeld(String what) {
        stillHeld.add(what);
    }

    @Override
    public void onStuck(String why) {
        stuck.add(why);
    }

    @Override
    public void onDied(String how) {
        died.add(how);
    }
}
