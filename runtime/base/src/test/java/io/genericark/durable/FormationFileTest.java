package io.genericark.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.durable.LogOwnership.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormationFileTest {
    private static final UUID EARLIER = new UUID(1, 1);
    private static final Formation FORMATION =
            Formation.of("c1", new TreeMap<>(Map.of("node-a", new UUID(2, 2), "node-b", new UUID(3, 3))));

    @TempDir
    Path temporary;

    private StateDirectory state;
    private Path logs;
    private FormationFile file;

    @BeforeEach
    void open() throws IOException {
        state = StateDirectory.open(temporary.resolve("state"));
        logs = state.path().resolve("log");
        file = new FormationFile(state, logs);
    }

    @AfterEach
    void close() throws IOException {
        state.close();
    }

    @Test
    void aNewDirectoryIsEmptyAndKeepsItsNonce() throws IOException {
        var first = file.read(EARLIER);
        assertThat(first.hasLog()).isFalse();
        assertThat(file.read(EARLIER)).isEqualTo(first);
    }

    @Test
    void aLogFromBeforeThisFileGoesOnUnderItsOldName() throws IOException {
        Files.createDirectories(logs.resolve(EARLIER.toString()).resolve("current"));
        var own = file.read(EARLIER);
        assertThat(own.formation()).isEqualTo(Formation.joined(EARLIER));
        assertThat(own.entry()).isEqualTo(Entry.FOUNDER);
        assertThat(file.read(EARLIER)).isEqualTo(own);
    }

    @Test
    void whatWasEnteredIsRememberedWithItsFounders() throws IOException {
        var own = file.enter(file.read(EARLIER), FORMATION, Entry.FOUNDER);
        assertThat(own.formation()).isEqualTo(FORMATION);
        assertThat(file.read(EARLIER)).isEqualTo(own);
    }

    @Test
    void aLogThatIsGoneTakesTheNonceWithItAndItsVotes() throws IOException {
        var own = file.enter(file.read(EARLIER), FORMATION, Entry.FOUNDER);
        Files.move(logs, logs.resolveSibling("log.damaged"));
        var later = file.read(EARLIER);
        assertThat(later.hasLog()).isFalse();
        assertThat(later.nonce()).isNotEqualTo(own.nonce());
    }

    @Test
    void aLogThatTheNodeMustNotGoOnWithIsSetAsideAndKept() throws IOException {
        file.enter(file.read(EARLIER), FORMATION, Entry.FOUNDER);
        var votes = Path.of(FORMATION.id().toString(), "current", "raft-meta");
        for (var number : List.of(1, 2)) {
            Files.writeString(logs.resolve(votes), "term=" + number);
            var empty = file.forget();
            assertThat(file.read(EARLIER)).isEqualTo(empty);
            assertThat(state.path().resolve("log.old-" + number).resolve(votes)).hasContent("term=" + number);
            assertThat(logs).doesNotExist();
            file.enter(empty, FORMATION, Entry.ADDED);
        }
    }

    @Test
    void everyNodeNamesTheSameFoundersAlikeAndAnotherDiskOtherwise() {
        var again = new TreeMap<>(FORMATION.founders());
        assertThat(Formation.of("c1", again)).isEqualTo(FORMATION);
        assertThat(Formation.of("c2", again).id()).isNotEqualTo(FORMATION.id());
        again.put("node-b", new UUID(3, 4));
        assertThat(Formation.of("c1", again).id()).isNotEqualTo(FORMATION.id());
    }
}
