package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Message;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All names that are stored or sent, in one file. A class or a component that is renamed must keep its name there. What is new may
 * be added with {@code -Dark.regenerate=true}; any other difference needs a new format and a migration.
 */
class StoredFormatTest {
    private static final Path FILE = Path.of("src/test/resources/stored-format.txt");

    @Test
    void everyCommandHasOneRowInTheTable() {
        assertThat(CommandTable.ROWS)
                .<Class<?>>extracting(CommandTable.Row::type)
                .containsExactlyInAnyOrderElementsOf(Samples.leaves(Command.class));
        assertThat(CommandTable.ROWS).extracting(CommandTable.Row::storedName).doesNotHaveDuplicates();
    }

    @Test
    void keepsItsNames() throws IOException {
        var lines = lines(FormatLevels.NEWEST);
        if (Boolean.getBoolean("ark.regenerate")) {
            Files.write(FILE, lines);
        }
        assertThat(lines).isEqualTo(Files.readAllLines(FILE));
    }

    @ParameterizedTest
    @MethodSource("earlierLevels")
    void atAnEarlierLevelNothingIsWrittenThatOlderNodesDoNotRead(int level) throws IOException {
        assertThat(lines(level).stream().map(StoredFormatTest::unmarked))
                .as("what is new belongs into FormatLevels")
                .containsExactlyElementsOf(writtenAt(level).stream()
                        .map(StoredFormatTest::unmarked)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("earlierLevels")
    void whatOlderNodesHaveWrittenIsReadAndComesBackInTheSameBytes(int level) throws IOException {
        for (var line : writtenAt(level)) {
            if (line.startsWith("{\"command\"")) {
                assertThat(text(Codec.encode(Codec.decodeSubmission(line.getBytes(UTF_8)))))
                        .isEqualTo(line);
            } else if (line.startsWith("{")) {
                assertThat(text(Codec.encodeState(Codec.decodeState(line.getBytes(UTF_8)))))
                        .isEqualTo(line);
            }
        }
    }

    /** A literal among the values of a message may be a string, or a template without values. Every level reads both. */
    private static String unmarked(String line) {
        return line.replaceAll("\\{\"template\":(\"text with [^}]*\"),\"values\":\\[]}", "$1");
    }

    static IntStream earlierLevels() {
        return IntStream.range(FormatLevels.OLDEST, FormatLevels.NEWEST);
    }

    /** As the version that introduced the level wrote it. */
    private static List<String> writtenAt(int level) throws IOException {
        return Files.readAllLines(FILE.resolveSibling("stored-format-" + level + ".txt"));
    }

    /** Every command and the state, with all values that nodes of this level read, and the constants of all enums. */
    private static List<String> lines(int level) {
        var lines = new ArrayList<String>();
        var enums = new TreeSet<String>();
        for (var row : CommandTable.ROWS) {
            var type = row.type();
            var command = (Command) Samples.full(type, level);
            if (FormatLevels.of(command) <= level) {
                lines.add(text(Codec.encode(new Submission(command, "admin", 0), level)));
                collect(type, level, enums);
            }
        }
        lines.add(text(Codec.encodeState((ClusterState) Samples.full(ClusterState.class, level))));
        collect(ClusterState.class, level, enums);
        lines.addAll(enums);
        return lines;
    }

    private static String text(byte[] json) {
        return new String(json, UTF_8);
    }

    /** The constants of each enum type that a record contains. */
    private static void collect(Type type, int level, Set<String> found) {
        if (type instanceof ParameterizedType generic) {
            List.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, level, found));
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            found.add(Samples.constants(plain, level).toString());
        } else if (type instanceof Class<?> plain && plain.isRecord() && plain != Message.class) {
            for (var component : Objects.requireNonNull(plain.getRecordComponents())) {
                if (FormatLevels.added(plain, component.getName())
                        .filter(property -> property.since() > level)
                        .isEmpty()) {
                    collect(component.getGenericType(), level, found);
                }
            }
        }
    }
}
