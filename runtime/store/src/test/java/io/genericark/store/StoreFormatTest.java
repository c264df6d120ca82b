package io.genericark.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.NodeId;
import io.genericark.core.state.StoreVote;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.voter.VoterState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StoreFormatTest {
    private static final ClusterKey KEY = ClusterKey.of("the key of this cluster, long enough");
    private static final StoreRecord RECORD =
            new StoreRecord(new UUID(3, 4), 17, new StoreVote(new NodeId("node-a"), 5, true, 2), VoterState.EMPTY);

    private final StoreFormat format = new StoreFormat("s3://bucket/key", ClusterKeys.of(KEY));

    @Test
    void whatOneNodeWritesTheOtherReads() throws Exception {
        assertThat(format.open(format.seal(RECORD, KEY)).record()).isEqualTo(RECORD);
        var resting = RECORD.next(new StoreVote(null, 5, false, 2));
        assertThat(format.open(format.seal(resting, KEY)).record()).isEqualTo(resting);
    }

    @Test
    void whatIsNotOursIsRefusedWithTheCauseAndTheNextStep() {
        assertRefused(
                ByteBuffer.wrap("[default]\nregion = eu-west-1".getBytes(StandardCharsets.UTF_8)), "not written by");
        assertRefused(ByteBuffer.allocate(0), "not written by");
        assertRefused(ByteBuffer.wrap("ark.store/2\nxyz".getBytes(StandardCharsets.UTF_8)), "ark.store/2");
        var other = ClusterKey.of("the key of another cluster, long enough");
        assertRefused(format.seal(RECORD, other), "cluster key");
        var cut = format.seal(RECORD, KEY);
        assertRefused(cut.slice(0, cut.limit() - 1), "has changed");
    }

    private void assertRefused(ByteBuffer content, String why) {
        assertThatThrownBy(() -> format.open(content))
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll("s3://bucket/key", why, "Next:");
    }
}
