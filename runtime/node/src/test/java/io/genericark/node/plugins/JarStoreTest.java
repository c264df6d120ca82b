package io.genericark.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.kit.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarStoreTest {
    @TempDir
    private Path directory;

    @Test
    void aJarThatNothingNamesStaysOnlyWhileItsChangeMayBeCommitted() throws IOException {
        var store = new JarStore(directory);
        var named = add(store, 1);
        var old = add(store, 2);
        var recent = add(store, 3);
        for (var jar : List.of(named, old)) {
            Files.setLastModifiedTime(directory.resolve(jar.digest()), FileTime.fromMillis(0));
        }

        store.retain(List.of(named));

        assertThat(store.path(named)).exists();
        assertThat(store.path(recent)).exists();
        assertThat(store.path(old)).doesNotExist();
    }

    @Test
    void manyRefusedJarsDoNotFillTheDisk() throws IOException {
        var store = new JarStore(directory);
        for (var i = 0; i < 12; i++) {
            add(store, i);
        }

        store.retain(List.of());

        assertThat(files()).hasSize(8);
    }

    @Test
    void halfAJarLeavesNothing() throws IOException {
        var store = new JarStore(directory);

        assertThatThrownBy(() -> store.add("a.jar", out -> {
                    out.write(1);
                    throw new IOException("cut off");
                }))
                .hasMessage("cut off");

        assertThat(files()).isEmpty();
    }

    private static PluginJar add(JarStore store, int content) throws IOException {
        return store.add("a.jar", out -> out.write(content));
    }

    private List<Path> files() throws IOException {
        try (var all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }
}
