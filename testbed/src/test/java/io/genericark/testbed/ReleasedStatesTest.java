package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each state directory that a release has left opens as in 0.7.0: with the same state, and as much history and audit. The file
 * {@code opened.txt} next to each archive has what {@link StoredNode} finds with the classes of 0.7.0. <b>Never write it with a later
 * build.</b>
 *
 * <p>Most clusters were stopped cleanly. In {@code 0.7.0-crash}, nodes of that release were killed one after the other, the last two during a
 * switchover, and each has another snapshot. In {@code 0.7.0-database}, they were killed during the election of a PostgreSQL primary.
 */
@Tag("ci")
class ReleasedStatesTest {
    private static final Path RELEASED =
            Path.of("src/test/resources/io/genericark/testbed/released").toAbsolutePath();

    static Stream<Path> archives() throws IOException {
        try (var all = Files.list(RELEASED)) {
            return all.map(cluster -> cluster.resolve("state.tar.gz")).filter(Files::exists).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void eachNodeOpensWhole(Path archive, @TempDir Path root) throws Exception {
        Debian.must(List.of("tar", "xzf", archive.toString(), "--no-same-owner", "-C", root.toString()));
        var address = TestCluster.address(ProcessHandle.current().pid());

        var opened = new ArrayList<String>();
        try (var directories = Files.newDirectoryStream(root, "state-*")) {
            for (var directory : directories) {
                opened.add(directory.getFileName() + ": " + StoredNode.summary(directory, address));
            }
        }

        assertThat(opened)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(archive.resolveSibling("opened.txt")));
    }
}
