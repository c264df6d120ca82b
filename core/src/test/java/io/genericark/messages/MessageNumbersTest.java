package io.genericark.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.genericark.core.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageNumbersTest {
    private static final Path GIVEN = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."))
            .resolve("core/src/test/resources/io/genericark/messages/numbers.txt");
    private static final String ENTRY = """
            ARK9901 info
            text: {} was tried
            cause: A test.
            action: None.
            cause.ja: テストです。
            action.ja: 対処は不要です。
            """;

    /** Regenerating only adds lines to the file, so it cannot hide a change. */
    @Test
    void aMessageKeepsItsNumber() throws IOException {
        var present = MessageCatalogue.get().entries().stream()
                .flatMap(entry -> entry.templates().stream().map(template -> entry.number() + " " + template))
                .toList();
        var given = new TreeSet<>(Files.readAllLines(GIVEN));
        if (Boolean.getBoolean("ark.regenerate") && given.addAll(present)) {
            Files.write(GIVEN, given);
        }

        assertThat(given).allSatisfy(line -> {
            var parts = line.split(" ", 2);
            assertThat(MessageCatalogue.numberOf(parts[1].replace("{}", "web")))
                    .as("log monitors match on the number of '%s'", parts[1])
                    .isEqualTo(parts[0]);
            var names = Collections.nCopies(parts[1].split("\\{}", -1).length - 1, "web");
            assertThat(MessageCatalogue.numberOf(Message.of(parts[1], names.toArray())))
                    .isEqualTo(parts[0]);
        });
        assertThat(given)
                .as("to record new numbers, run this test with -Dark.regenerate=true")
                .containsAll(present);
    }

    @Test
    void causeAndActionAreInBothLanguagesAndNameTheSameCommands() {
        assertThat(MessageCatalogue.get().entries()).allSatisfy(entry -> {
            assertThat(entry.number()).matches("ARK[1-9][0-9]{3}");
            assertThat(entry.english().cause() + entry.english().action()).matches("[ -~]+");
            assertThat(entry.japanese().cause()).containsPattern("\\p{IsHiragana}");
            assertThat(entry.japanese().action()).containsPattern("\\p{IsHiragana}");
            assertThat(code(entry.japanese())).as(entry.number()).isEqualTo(code(entry.english()));
        });
    }

    private static Set<String> code(CatalogueEntry.Explanation explanation) {
        var parts = (explanation.cause() + explanation.action()).split("`", -1);
        var code = new TreeSet<String>();
        for (var i = 1; i < parts.length; i += 2) {
            code.add(parts[i]);
        }
        return code;
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "cause", "action", "cause.ja", "action.ja"})
    void anIncompleteEntryIsRefused(String field) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new MessageCatalogue(ENTRY.replace("\n" + field + ": ", "\n# ")))
                .withMessage("ARK9901 info has no " + field);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ARK1105", "ark1105", "1105", "ＡＲＫ１１０５", "１１０５"})
    void aNumberIsFoundAsPeopleTypeIt(String typed) {
        assertThat(MessageCatalogue.get().entry(typed).map(CatalogueEntry::number))
                .hasValue("ARK1105");
    }

    @ParameterizedTest
    @CsvSource({
        "2401, ENGLISH, %1 is in maintenance",
        "2204, ENGLISH, failover of %1",
        "2204, JAPANESE, %1 のフェイルオーバー",
        "2305, ENGLISH, restore of %1",
        "2308, ENGLISH, switchover of %1 from %2"
    })
    void anEntryShowsThePlainWording(String number, Language language, String text) {
        assertThat(MessageCatalogue.get().entry(number).orElseThrow().texts(language))
                .contains(text);
    }

    @Test
    void aNumberIsGivenOnce() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new MessageCatalogue(ENTRY + "\n" + ENTRY))
                .withMessage("ARK9901 is used twice");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node-a is lost                                                   | ARK1105",
                "node-a is lost: suspected by node-b node-c, a majority of 3      | ARK1105",
                "web is OSF on a: the connection to db is lost: timeout           | ARK2104",
                "web moves to b, epoch 2: a is lost; b has the best priority      | ARK2220",
                "web moves to b, epoch 2: quickCheck of web failed on a: down     | ARK2220",
                "web moves to b, epoch 2: switchover to b requested: a is lost    | ARK2201",
                "switchover of web from a to b: in service                        | ARK2308",
                "switchover of web from a to b: in service on a, not on b         | ARK2316",
                "restore of web on b: in service on a, not on b, 2 times          | ARK2317",
                "web failed on a (x: y; z), b (w); it is not retried there until cleared | ARK2110",
                "on a, the state disk cannot be written: a is lost                | ARK7101",
                "the state disk cannot be written                                 | ARK7101",
                "on a, a later version has found something: b is lost             | ARK1119",
                "on a, /etc/ark/alerts.conf:3: type is 'fax': valid values are    | ARK8108",
                "solved on a: the state disk cannot be written                    | ARK1120",
                "the link to the moon is lost                                     | ''",
                "''                                                               | ''",
            })
    void theBeginningOfAMessageDecidesItsNumber(String text, String number) {
        assertThat(MessageCatalogue.numberOf(text)).isEqualTo(number);
    }
}
