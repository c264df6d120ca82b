package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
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
}
