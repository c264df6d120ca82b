package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The end-to-end tests rely on this watcher's silence, so it must speak up when there is a reason. */
@Tag("ci")
class OwnersTest {
    private static final String TAG = "watched-" + ProcessHandle.current().pid();

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void endThem() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void itSeesTwoNodesActForItsResourceAndIgnoresOtherResources() throws IOException {
        try (var owners = Owners.watching(TAG)) {
            act("node-c", TAG + "-other");
            var first = act("node-a", TAG);
            var second = act("node-b", TAG);

            eventually().until(() -> !owners.overlaps().isEmpty());

            assertThat(owners.overlaps().getFirst().nodesByProcess())
                    .isEqualTo(Map.of(first, "node-a", second, "node-b"));
            assertThat(owners.now()).containsExactly("node-a", "node-b");
        }
    }

    @Test
    void aCheckActsOnlyWithAnEpoch() throws IOException {
        try (var owners = Owners.watching(TAG)) {
            act("node-a", TAG, Map.of("ARK_ACTION", "quickCheck", "ARK_EPOCH", "0"));
            act("node-b", TAG, Map.of("ARK_ACTION", "quickCheck", "ARK_EPOCH", "1"));

            eventually().untilAsserted(() -> assertThat(owners.now()).containsExactly("node-b"));
        }
    }

    private long act(String node, String tag) throws IOException {
        return act(node, tag, Map.of());
    }

    private long act(String node, String tag, Map<String, String> variables) throws IOException {
        var builder = new ProcessBuilder("cat");
        builder.environment().putAll(variables);
        builder.environment().putAll(Map.of("ARK_GUARD", node, "ARK_TAG", tag));
        started.add(builder.start());
        return started.getLast().pid();
    }
}
