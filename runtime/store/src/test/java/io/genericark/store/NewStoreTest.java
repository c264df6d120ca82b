package io.genericark.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NewStoreTest {
    private static final ClusterKeys KEYS = ClusterKeys.of(ClusterKey.of("the key of this cluster, long enough"));
    private static final UUID FIRST = new UUID(1, 1);
    private static final UUID SECOND = new UUID(2, 2);

    private final ObjectInMemory object = new ObjectInMemory();

    private Optional<Diagnostic> make(UUID store, Optional<UUID> unusable) {
        return NewStore.make(object.connect(), KEYS, store, unusable);
    }

    @Test
    void anObjectIsReplacedOnlyWhenItIsThatOfTheUnusableStore() {
        assertThat(make(FIRST, Optional.empty())).isEmpty();
        assertThat(make(SECOND, Optional.empty()))
                .hasValueSatisfying(problem -> assertThat(problem.sentence()).contains("is in use already"));
        assertThat(make(SECOND, Optional.of(SECOND))).isPresent();
        assertThat(make(SECOND, Optional.of(FIRST))).isEmpty();
        assertThat(make(FIRST, Optional.of(FIRST))).isPresent();
    }

    @Test
    void anObjectSealedWithALostKeyIsReplacedOnlyInThePlaceOfTheUnusableStore() {
        var lost = ClusterKeys.of(ClusterKey.of("the earlier key of this cluster, long enough"));
        assertThat(NewStore.make(object.connect(), lost, FIRST, Optional.empty()))
                .isEmpty();
        assertThat(make(SECOND, Optional.empty())).isPresent();
        assertThat(make(SECOND, Optional.of(FIRST))).isEmpty();
        assertThat(make(FIRST, Optional.of(SECOND))).isEmpty();
    }

    @Test
    void aDamagedObjectIsReplacedInThePlaceOfTheUnusableStore() {
        assertThat(make(FIRST, Optional.empty())).isEmpty();
        var whole = object.content().duplicate();
        object.restore(whole.limit(whole.limit() - 1));
        assertThat(make(SECOND, Optional.empty())).isPresent();
        assertThat(make(SECOND, Optional.of(FIRST))).isEmpty();
    }

    @Test
    void whatAnotherProgramOrALaterVersionHasWrittenIsNeverReplaced() {
        for (var content : List.of("a letter", "ark.store/2\nlater")) {
            object.restore(StandardCharsets.US_ASCII.encode(content));
            assertThat(make(SECOND, Optional.of(FIRST))).isPresent();
        }
    }
}
