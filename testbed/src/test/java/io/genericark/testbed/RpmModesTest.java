package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plugin that makes the {@code .rpm} ignores the modes of files: each executable needs a rule. */
class RpmModesTest {
    private static final Path ROOT = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));
    private static final Pattern RULE = Pattern.compile("<prefix>([^<]+)</prefix></when><mode>0755</mode>");

    @ParameterizedTest
    @CsvSource({"scripts, /opt/ark/scripts/", "packages/systemd, /opt/ark/systemd/"})
    void eachExecutableStaysOne(String source, String target) throws IOException {
        var prefixes = RULE.matcher(Files.readString(ROOT.resolve("packages/pom.xml")))
                .results()
                .map(rule -> Objects.requireNonNull(rule.group(1)))
                .toList();
        var directory = ROOT.resolve(source);

        try (var files = Files.walk(directory)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                            .map(file -> target + directory.relativize(file)))
                    .isNotEmpty()
                    .allMatch(installed -> prefixes.stream().anyMatch(installed::startsWith));
        }
    }
}
