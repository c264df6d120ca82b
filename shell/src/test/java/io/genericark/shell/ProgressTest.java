package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import org.junit.jupiter.api.Test;

class ProgressTest {
    @Test
    void aMoveThatTheOldNodeBlocksEndsWithTheReasonAndTheWayOut() {
        var progress = Progress.toService(Scene.RELEASE_BLOCKED.snapshot(), new Tag("mail"), Scene.B);

        assertThat(progress).isInstanceOf(Progress.Failed.class);
        assertThat(progress.text())
                .startsWith("mail may still run on node-a and is not started elsewhere: remove of mail failed")
                .contains(". Next: ");
    }

    @Test
    void aStopIsNotDoneWhileAFormerOwnerMayStillRunTheResource() {
        var mail = new Tag("mail");

        var progress = Progress.outOfService(stopped(Scene.RELEASE_FAILED, mail), mail);

        assertThat(progress).isInstanceOf(Progress.Failed.class);
        assertThat(progress.text()).startsWith("mail may still run on node-a. Next: ");
    }

    @Test
    void aStopWaitsForTheReleaseOfALostOwner() {
        var disk = new Tag("data-disk");

        var progress = Progress.outOfService(stopped(Scene.RELEASE_AWAITED, disk), disk);

        assertThat(progress).isInstanceOf(Progress.Going.class);
        assertThat(progress.text()).contains("for node-a's release of data-disk");
    }

    private static ClusterSnapshot stopped(Scene scene, Tag tag) {
        var before = scene.snapshot();
        var state = ClusterMachine.apply(
                        before.state(),
                        before.state().index() + 1,
                        new Submission(new Command.Remove(tag), "alice", before.nowMillis()))
                .state();
        return new ClusterSnapshot(
                new DryRun(state, before.nowMillis()).carryOut().state(), before.report(), before.nowMillis());
    }
}
