package io.genericark.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EnvelopeTest {
    private static final ClusterKey OLD = ClusterKey.of("the old key of a cluster, long enough");
    private static final ClusterKey NEW = ClusterKey.of("the new key of a cluster, long enough");
    private static final byte[] LABEL = bytes("test/1");
    private static final byte[] CONTENT = bytes("password=secret");

    @Test
    void whoeverHasTheKeyReadsItAndNobodyElseSeesAnything() {
        byte[] sealed = Envelope.seal(OLD, LABEL, CONTENT);
        assertThat(new String(sealed, StandardCharsets.ISO_8859_1)).doesNotContain("password", "secret");
        assertThat(Envelope.open(ClusterKeys.of(OLD), LABEL, sealed))
                .isInstanceOfSatisfying(Envelope.Opened.Genuine.class, genuine -> {
                    assertThat(genuine.content()).isEqualTo(ByteBuffer.wrap(CONTENT));
                });
        assertThat(Envelope.open(ClusterKeys.of(NEW), LABEL, sealed)).isInstanceOf(Envelope.Opened.OtherKey.class);
    }

    @Test
    void theSameContentIsSealedDifferentlyEachTime() {
        assertThat(Envelope.seal(OLD, LABEL, CONTENT)).isNotEqualTo(Envelope.seal(OLD, LABEL, CONTENT));
    }

    @Test
    void aKeyThatIsBeingReplacedStillOpensItAndSaysSo() {
        byte[] sealed = Envelope.seal(OLD, LABEL, CONTENT);
        assertThat(Envelope.open(ClusterKeys.of(List.of(NEW, OLD)), LABEL, sealed))
                .isInstanceOfSatisfying(
                        Envelope.Opened.Genuine.class,
                        genuine -> assertThat(genuine.key()).isEqualTo(OLD));
    }

    @Test
    void everyChangedByteIsNoticed() {
        ClusterKeys keys = ClusterKeys.of(OLD);
        byte[] sealed = Envelope.seal(OLD, LABEL, CONTENT);
        assertThat(IntStream.range(0, sealed.length)).allSatisfy(i -> {
            byte[] changed = sealed.clone();
            changed[i] ^= 1;
            assertThat(Envelope.open(keys, LABEL, changed)).isNotInstanceOf(Envelope.Opened.Genuine.class);
        });
        assertThat(Envelope.open(keys, bytes("test/2"), sealed)).isInstanceOf(Envelope.Opened.Damaged.class);
        assertThat(Envelope.open(keys, LABEL, new byte[3])).isInstanceOf(Envelope.Opened.Damaged.class);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
