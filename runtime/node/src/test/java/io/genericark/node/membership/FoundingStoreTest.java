package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.ObjectInMemory;
import io.genericark.store.SharedObject;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class FoundingStoreTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final UUID NEW = new UUID(1, 1);

    private final AtomicLong now = new AtomicLong();
    private final ObjectInMemory object = new ObjectInMemory();
    private final FoundingStore a = at(A, object);
    private final FoundingStore b = at(B, object);

    private FoundingStore at(NodeId self, ObjectInMemory place) {
        return at(self, place::connect);
    }

    private FoundingStore at(NodeId self, Supplier<SharedObject> open) {
        return new FoundingStore(
                self,
                new TreeSet<>(List.of(A, B)),
                open,
                ClusterKeys.of(ClusterKey.of("the key of this cluster, long enough")),
                now::get,
                Runnable::run);
    }

    private boolean asks(FoundingStore node, UUID formation) {
        var _ = node.isFound(formation);
        now.addAndGet(60_000_000_000L);
        return node.isFound(formation);
    }

    private static String problem(FoundingStore node) {
        return node.problems().stream().map(Diagnostic::sentence).findFirst().orElse("");
    }

    @Test
    void theSecondNodeEntersWhenItFindsWhatTheFirstOneMade() {
        assertThat(asks(b, NEW)).isFalse();
        assertThat(problem(b)).contains("node-b does not find the store memory:object");
        assertThat(asks(a, NEW)).as("it waits for an invitation").isFalse();
        assertThat(problem(a)).contains("node-b has not found the store that node-a made");
        assertThat(asks(b, NEW)).isTrue();
        assertThat(object.writes()).as("created, tried, and marked as checked").isEqualTo(3);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theMakerSaysWhyAStoreThatRefusesEveryReplacementFormsNoClusterAndPauses() {
        var path = object.connect();
        path.behaves(ObjectInMemory.Network.CONFLICTS);
        var maker = at(A, () -> path);
        assertThat(asks(maker, NEW)).isFalse();
        assertThat(problem(maker)).contains("cannot be the third vote", "refused a write over the version that it has");

        var reads = object.reads();
        now.addAndGet(1_000_000_000L);
        assertThat(maker.isFound(NEW)).isFalse();
        assertThat(object.reads()).isEqualTo(reads);
        assertThat(asks(b, NEW)).isFalse();

        path.behaves(ObjectInMemory.Network.FINE);
        asks(maker, NEW);
        assertThat(asks(b, NEW)).isTrue();
    }

    @Test
    void anObjectOfAnotherClusterIsNeverUsed() {
        asks(a, new UUID(2, 2));
        var before = object.content();
        assertThat(asks(a, NEW)).isFalse();
        assertThat(problem(a)).contains("it belongs to another cluster");
        assertThat(asks(b, NEW)).isFalse();
        assertThat(problem(b)).contains("it belongs to another cluster");
        assertThat(object.content()).isEqualTo(before);
    }

    @Test
    void nodesThatSeeDifferentPlacesDoNotEnter() {
        var elsewhere = at(B, new ObjectInMemory());
        asks(a, NEW);
        assertThat(asks(elsewhere, NEW)).isFalse();
        assertThat(problem(elsewhere)).contains("mounted on both");
    }
}
