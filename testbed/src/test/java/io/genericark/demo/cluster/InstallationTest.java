package io.genericark.demo.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class InstallationTest {
    private static final Pattern JVM_OPTION = Pattern.compile("-X[^ ;)]+");

    @Test
    void nodesOfTheDemoAndOfTestsGetTheMemoryThatTheLauncherGives() throws IOException {
        var launcher = Path.of(String.valueOf(System.getProperty("ark.root")), "ark");
        var ofTheLauncher = Files.readAllLines(launcher).stream()
                .filter(line -> line.contains("role=agent"))
                .flatMap(line -> JVM_OPTION.matcher(line).results())
                .map(MatchResult::group);

        assertThat(ofTheLauncher).containsExactlyInAnyOrderElementsOf(Installation.NODE_FLAGS);
    }
}
