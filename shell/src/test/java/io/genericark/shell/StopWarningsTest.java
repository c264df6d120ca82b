package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.view.StopWarnings;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopWarningsTest extends WithWebService {
    @Test
    void aStopThatNeededASignalIsAWarning() {
        assertThat(warningsAfter(Message.dynamic("2 processes were killed")))
                .containsExactly("resource web is out of service on node-a: 2 processes were killed");
    }

    @Test
    void aServiceThatNeedsAMomentToAnswerIsNoWarning() {
        assertThat(warningsAfter(Message.of(MessageId.START_UNCONFIRMED, "port 80 is closed")))
                .isEmpty();
    }

    @Test
    void aStartThatWasRepeatedIsNoWarning() {
        var before = cluster.state();
        report(Message.dynamic("quickCheck after that restore: port 80 is closed"));
        cluster.work();

        assertThat(warningsSince(before)).isEmpty();
    }

    @Test
    void aStopThatNeededASignalIsAWarningAfterARestartToo() {
        var before = cluster.state();
        cluster.submit(new Command.Restart(WEB));
        report(Message.dynamic("2 processes were killed"));
        cluster.work();

        assertThat(cluster.state().statusOf(WEB, Scene.A).state()).isEqualTo(ResourceState.ISP);
        assertThat(warningsSince(before))
                .containsExactly("resource web is out of service on node-a: 2 processes were killed");
    }

    private List<String> warningsAfter(Message note) {
        var before = cluster.state();
        report(note);
        return warningsSince(before);
    }

    private void report(Message note) {
        var epoch = cluster.state().placementOf(WEB).epoch();
        cluster.submit(new Command.Report(Scene.A, 1, epoch, WEB, ResourceState.OSU, note, 0));
    }

    private List<String> warningsSince(ClusterState before) {
        return StopWarnings.since(cluster.state(), before.index(), before.events()).stream()
                .map(ClusterEvent::text)
                .toList();
    }
}
