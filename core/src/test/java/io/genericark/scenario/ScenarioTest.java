package io.genericark.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import io.genericark.testing.EnglishProse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays each file in {@code scenarios} and compares the traces. {@code -Dark.regenerate=true} rewrites the traces: read
 * the difference before you commit it.
 */
class ScenarioTest {
    private static final Path SCENARIOS = Path.of(
            Objects.requireNonNullElse(System.getProperty("ark.root"), ".."),
            "core",
            "src",
            "test",
            "resources",
            "scenarios");
    private static final String TWO_OWNERS = "  !!  ";
    private static final Pattern QUOTED = Pattern.compile("(?m)^(?! )[^\"\n]*\"([^\"\n]+)\"");
    private static final List<String> SIMULATED = List.of("no answer in time", "its process is gone");
    private static final String MAY_HAVE_TWO = "# known limit: ";

    @TestFactory
    List<DynamicTest> promises() throws IOException {
        var only = Pattern.compile(Objects.requireNonNullElse(System.getProperty("ark.scenario"), ""));
        return files().stream()
                .filter(f -> only.matcher(String.valueOf(f.getFileName())).lookingAt())
                .map(f -> DynamicTest.dynamicTest(promise(f), f.toUri(), () -> keepsItsPromise(f)))
                .toList();
    }

    static final class Replay implements UnaryOperator<String> {
        @Override
        public String apply(String scenario) {
            return replay(ScenarioFile.parse(scenario), new Director()).render();
        }
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(SCENARIOS)) {
            return files.filter(f -> f.toString().endsWith(".txt")).sorted().toList();
        }
    }

    private static String promise(Path file) {
        return file.getFileName() + ": " + ScenarioFile.parse(read(file)).promise();
    }

    private static void keepsItsPromise(Path file) throws IOException {
        var expected = read(file);
        var director = new Director();
        var actual = replay(ScenarioFile.parse(expected), director).render();
        if (Boolean.getBoolean("ark.regenerate")) {
            Files.writeString(file, actual);
        } else {
            assertThat(file)
                    .as("the trace has changed; if the new one is right: mvn test -Dark.regenerate=true")
                    .hasContent(actual);
        }
        if (!expected.contains(MAY_HAVE_TWO)) {
            assertThat(actual).as("a resource runs on one node at most").doesNotContain(TWO_OWNERS);
        }
        var quoted = QUOTED.matcher(expected)
                .results()
                .map(words -> String.valueOf(words.group(1)))
                .toList();
        director.events().forEach(event -> isNumberedAndTranslated(event.message(), quoted));
    }

    /** English may remain only where the script, or a simulated kit, has said it. */
    private static void isNumberedAndTranslated(Message event, List<String> quoted) {
        var japanese = Stream.concat(quoted.stream(), SIMULATED.stream())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .reduce(Language.JAPANESE.text(event), (rest, words) -> rest.replace(words, "…"));

        assertThat(MessageCatalogue.numberOf(event))
                .as("the number of: %s", event)
                .isNotEmpty();
        assertThat(japanese)
                .as("pass ark's own words as a Message, and translate them in ja.json")
                .matches(text -> !EnglishProse.isIn(text));
    }

    private static ScenarioFile replay(ScenarioFile scenario, Director director) {
        var played = new ArrayList<ScenarioFile.Block>();
        for (var block : scenario.blocks()) {
            played.add(new ScenarioFile.Block(block.script(), director.play(block.script())));
        }
        return new ScenarioFile(scenario.promise(), played);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
