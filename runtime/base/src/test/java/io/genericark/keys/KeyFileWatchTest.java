package io.genericark.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileWatchTest {
    private static final String OLD = "R/Kq1zZ2pWcJm8uY4sTn0vXbLd7hGfQe+Ai5oU3rE9w=";
    private static final String NEW = "mW8xT5kQ0nZ1bV7cJ4hL2gF9dS6aP3oI+uY/rE0tR1q=";

    private final ClusterKeys keys = ClusterKeys.of(ClusterKey.of(OLD));

    @TempDir
    Path directory;

    private Path file = Path.of("cluster.key");
    private int changes;
    private KeyFileWatch watch = new KeyFileWatch(file, keys, () -> changes++);

    @BeforeEach
    void write() throws IOException {
        file = directory.resolve("cluster.key");
        watch = new KeyFileWatch(file, keys, () -> changes++);
        write(OLD);
    }

    @Test
    void aChangeCountsOnceItWasReadTheSameWayTwice() throws IOException {
        assertThat(watch.check()).isEmpty();
        write(NEW + "\n" + OLD);
        assertThat(watch.check()).isEmpty();
        assertThat(keys.inForce()).containsExactly(ClusterKey.of(OLD));
        assertThat(watch.check()).isEmpty();
        assertThat(keys.inForce()).containsExactly(ClusterKey.of(NEW), ClusterKey.of(OLD));
        assertThat(watch.check()).isEmpty();
        assertThat(changes).isOne();
    }

    @Test
    void aFileThatIsBeingWrittenRemovesNoKey() throws IOException {
        write(NEW + "\n" + OLD);
        watch.check();
        watch.check();
        write(NEW);
        watch.check();
        write(NEW + "\n" + OLD);
        watch.check();
        watch.check();
        assertThat(keys.inForce()).containsExactly(ClusterKey.of(NEW), ClusterKey.of(OLD));
        assertThat(changes).isOne();
    }

    @Test
    void whatCannotBeUsedIsToldAndTheKeysInForceStay() throws IOException {
        write("");
        assertThat(checkedTwice()).contains("holds no key");
        Files.delete(file);
        assertThat(checkedTwice()).contains("does not exist");
        write(OLD + "\n" + NEW);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(checkedTwice()).contains("OTHERS_READ");
        Files.delete(file);
        Files.createDirectory(file);
        assertThat(checkedTwice()).contains("not a regular file");
        Files.delete(file);
        write("# comment\n".repeat(10_000) + NEW);
        assertThat(checkedTwice()).contains("larger than");
        assertThat(keys.inForce()).containsExactly(ClusterKey.of(OLD));
        assertThat(changes).isZero();
    }

    @Test
    void aKeyThatNoOtherNodeKnowsYetDoesNotReplaceAllOthers() throws IOException {
        write(NEW);
        assertThat(checkedTwice()).contains("none of the keys in use");
        write(OLD + NEW); // joined without a line end
        assertThat(checkedTwice()).contains("none of the keys in use");
        assertThat(keys.inForce()).containsExactly(ClusterKey.of(OLD));
    }

    private String checkedTwice() {
        watch.check();
        return watch.check().orElseThrow();
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
