package io.genericark.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.HistoryMachine;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFilesTest {
    private static final UUID LOG = new UUID(1, 1);
    private static final UUID OTHER_LOG = new UUID(2, 2);

    @TempDir
    private Path root = Path.of("");

    private final SmallLog log = new SmallLog();
    private HistoryFiles files = new HistoryFiles(root);

    @BeforeEach
    void open() {
        files = new HistoryFiles(root.resolve("history"), 4, 20_000);
    }

    private HistoryEntry.Ended change(String parameter) {
        var command = log.change(parameter);
        var ended = HistoryMachine.apply(OpenOperations.NONE, command).ended();
        return new HistoryEntry.Ended(command.index(), ended.getFirst());
    }

    private History all() {
        return files.find(operation -> true, UnaryOperator.identity(), 1_000);
    }

    private List<Path> inDirectory() throws IOException {
        try (Stream<Path> all = Files.list(root.resolve("history"))) {
            return all.sorted().toList();
        }
    }

    private Path newest() throws IOException {
        return inDirectory().getLast();
    }

    @Test
    void operationsComeBackAsTheyWereAlsoWithWordsOfAnyAlphabet() throws IOException {
        var entries = List.<HistoryEntry>of(change("ポート"), change("\u001b[2J\n"));
        files.append(LOG, entries);
        assertThat(all().operations())
                .containsExactlyElementsOf(entries.stream()
                        .map(entry -> ((HistoryEntry.Ended) entry).operation())
                        .toList());
        assertThat(all().gaps()).isEmpty();
    }

    @Test
    void neitherTheNumberOfFilesNorTheirSizeGrowsWithoutBound() throws IOException {
        var last = change("p0");
        for (var i = 1; i < 1_000; i++) {
            last = change("p" + i);
            files.append(LOG, List.of(last));
        }
        assertThat(inDirectory())
                .hasSize(4)
                .allSatisfy(file -> assertThat(Files.size(file)).isLessThanOrEqualTo(20_000));
        assertThat(all().operations()).hasSizeBetween(50, 999).endsWith(last.operation());
    }

    @Test
    void theLatestAreFoundFirst() throws IOException {
        var operations = new ArrayList<Operation>();
        for (var i = 0; i < 100; i++) {
            var entry = change("p" + i);
            operations.add(entry.operation());
            files.append(LOG, List.of(entry));
        }
        assertThat(inDirectory()).hasSizeGreaterThan(1);
        assertThat(files.find(operation -> true, UnaryOperator.identity(), 70).operations())
                .containsExactlyElementsOf(operations.subList(30, 100));
    }

    @Test
    void theRestOfAHalfWrittenLineIsWrittenAgain() throws IOException {
        var first = change("first");
        var second = change("second");
        files.append(LOG, List.of(first, second));
        var whole = Files.readString(newest());
        Files.writeString(newest(), whole.substring(0, whole.length() - 30));

        assertThat(files.written(LOG)).isEqualTo(new LastEntries(first.index(), 1));
        files.append(LOG, List.of(second));

        assertThat(newest()).hasContent(whole);
    }

    @Test
    void damagedLinesAreNamedAndAllOthersAreRead() throws IOException {
        files.append(LOG, List.of(change("first"), change("second"), change("third")));
        var lines = new ArrayList<>(Files.readAllLines(newest()));
        lines.set(2, lines.get(2).replace("\"id\"", "\u0000\u0000\""));
        Files.write(newest(), lines);

        assertThat(all().operations()).hasSize(2);
        assertThat(all().gaps())
                .singleElement()
                .extracting(HistoryGap::why)
                .asString()
                .contains(newest().toString(), "damaged", "1 line");
    }

    @Test
    void onlyTheStepsOfTheOperationsThatAreFoundAreRead() throws IOException {
        var entries = List.of(change("first"), change("second"));
        files.append(LOG, List.copyOf(entries));
        Files.writeString(newest(), Files.readString(newest()).replaceFirst("\"kept\":\\[", "$0[],"));

        assertThat(files.find(_ -> true, UnaryOperator.identity(), 1))
                .isEqualTo(new History(List.of(entries.getLast().operation()), List.of()));
        assertThat(all().operations()).containsExactly(entries.getLast().operation());
        assertThat(all().gaps()).hasSize(1);
    }

    @Test
    void bytesThatAreNoTextAreDamageToo() throws IOException {
        files.append(LOG, List.of(change("first")));
        Files.write(newest(), new byte[] {(byte) 0xff, (byte) 0xfe, 0, '\n'}, StandardOpenOption.APPEND);
        files.append(LOG, List.of(change("second")));

        assertThat(all().operations()).hasSize(2);
        assertThat(all().gaps()).hasSize(1);
    }

    @Test
    void aFileOfANewerVersionIsNamedAndKept() throws IOException {
        files.append(LOG, List.of(change("first")));
        var newer = newest();
        var text = Files.readString(newer).replace("ark.operations/1", "ark.operations/2");
        Files.writeString(newer, text);

        assertThat(files.written(LOG)).isEqualTo(LastEntries.NOTHING);
        files.append(LOG, List.of(change("second")));

        assertThat(newer).hasContent(text);
        assertThat(all().operations()).hasSize(1);
        assertThat(all().gaps())
                .singleElement()
                .extracting(HistoryGap::why)
                .asString()
                .contains(newer.toString(), "ark.operations/2", "reads ark.operations/1");
    }

    @Test
    void eachLogHasFilesOfItsOwn() throws IOException {
        files.append(LOG, List.of(change("first")));
        files.append(OTHER_LOG, List.of(change("second")));

        assertThat(inDirectory()).hasSize(2);
        assertThat(files.written(LOG)).isEqualTo(LastEntries.NOTHING);
        assertThat(files.written(OTHER_LOG).count()).isEqualTo(1);
        assertThat(all().operations()).hasSize(2);
    }

    @Test
    void aCheckpointComesBackAsItWas() throws IOException {
        var restoring = HistoryMachine.apply(OpenOperations.NONE, log.restore()).open();
        assertThat(restoring.operations()).hasSize(1);
        var checkpoint = new Checkpoint(LOG, restoring);
        files.save(checkpoint);
        assertThat(files.checkpoint()).contains(checkpoint);

        Files.writeString(root.resolve("history/open.json"), "{\"format\"");
        assertThat(files.checkpoint()).isEmpty();
    }

    @Test
    void aDiskThatIsFullKeepsWhatWasWrittenBefore() throws IOException {
        files.append(LOG, List.of(change("first")));
        Files.createSymbolicLink(root.resolve("history/open.json.tmp"), Path.of("/dev/full"));

        assertThatThrownBy(() -> files.save(new Checkpoint(LOG, OpenOperations.NONE)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("No space left");
        assertThat(all().operations()).hasSize(1);
    }

    @Test
    void withoutFilesThereIsNothing() {
        assertThat(all()).isEqualTo(new History(List.of(), List.of()));
        assertThat(files.checkpoint()).isEmpty();
        assertThat(files.written(LOG)).isEqualTo(LastEntries.NOTHING);
    }
}
