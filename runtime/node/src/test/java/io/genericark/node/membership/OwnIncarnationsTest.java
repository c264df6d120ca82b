package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.durable.IdentityFile;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnIncarnationsTest {
    @TempDir
    Path temporary;

    @Test
    void coversWhatTheDirectoryHasTakenAndNothingElse() throws IOException {
        try (var state = StateDirectory.open(temporary)) {
            open(state, 100);
            var second = open(state, 200);
            assertThat(second.newest()).isEqualTo(200);
            assertThat(second.next(250)).isEqualTo(250);
            assertThat(second.covers(0)).isTrue();
            assertThat(second.covers(100)).isTrue();
            assertThat(second.covers(200)).isTrue();
            assertThat(second.covers(250)).isTrue();
            assertThat(second.covers(150))
                    .as("taken by a newer state than the copy that this is")
                    .isFalse();
            assertThat(second.covers(300)).as("taken by another machine").isFalse();
        }
    }

    /**
     * The others know the old one until the node has joined again; it must not discard its new log because of that.
     */
    @Test
    void coversWhatIsWrittenOffAndNothingNewer() throws IOException {
        try (var state = StateDirectory.open(temporary)) {
            var own = open(state, 100);
            own.writeOff(300);
            assertThat(own.newest()).isEqualTo(301);
            assertThat(own.covers(300)).isTrue();
            assertThat(own.covers(302)).as("taken by another machine").isFalse();
            own.writeOff(200);
            assertThat(own.newest()).isEqualTo(301);
        }
    }

    private static OwnIncarnations open(StateDirectory state, long wallMillis) throws IOException {
        return new OwnIncarnations(new IdentityFile(state), "c1", new NodeId("node-a"), () -> wallMillis);
    }
}
