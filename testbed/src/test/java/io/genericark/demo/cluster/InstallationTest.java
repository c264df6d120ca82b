package io.genericark.demo.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
    private static final Path PROJECT = Path.of(String.valueOf(System.getProperty("ark.root")));
    private static final Pattern JVM_OPTION = Pattern.compile("-X[^ ;)]+");

    @Test
    void nodesOfTheDemoAndOfTestsGetTheMemoryThatTheLauncherGives() throws IOException {
        var ofTheLauncher = Files.readAllLines(PROJECT.resolve("ark")).stream()
                .filter(line -> line.contains("role=agent"))
                .flatMap(line -> JVM_OPTION.matcher(line).results())
                .map(MatchResult::group);

        assertThat(ofTheLauncher).containsExactlyInAnyOrderElementsOf(Installation.NODE_FLAGS);
    }

    @Test
    void aSmallerInstallationHasOnlyTheNamedKitsAndTheyCanStillBeRun(@TempDir Path home) throws IOException {
        var whole = new Installation(PROJECT, PROJECT.resolve("dist"));

        var smaller = whole.withOnly(List.of("http-echo", "nginx.mjs"), home);

        assertThat(smaller.scripts().toFile().list()).containsExactlyInAnyOrder("http-echo", "nginx.mjs");
        assertThat(smaller.scripts().resolve("http-echo/restore"))
                .isExecutable()
                .hasSameBinaryContentAs(whole.scripts().resolve("http-echo/restore"));
        assertThat(smaller.plugins()).isEqualTo(whole.plugins());
    }

    @Test
    void aDeletedKitIsNamedWithWhatToDo(@TempDir Path home) {
        var whole = new Installation(PROJECT, PROJECT.resolve("dist"));

        assertThatThrownBy(() -> whole.withOnly(List.of("deleted"), home))
                .hasMessageStartingWith(whole.scripts().resolve("deleted") + " is missing")
                .hasMessageContaining("Next: copy it back");
    }
}
