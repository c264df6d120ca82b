package io.genericark.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.genericark.codec.Codec;
import io.genericark.core.Message;
import io.genericark.core.MessageCause;
import io.genericark.core.MessageCode;
import io.genericark.core.MessageId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class MessageNumbersTest {

    private static final String ENTRY = """
            ARK9901 info
            cause: A test.
            action: None.
            cause.ja: テストです。
            action.ja: 対処は不要です。
            """;

    /** Below format level 8 a diagnostic has only the text, and {@code numbers.txt} has the numbers of the released versions. */
    @Test
    void aConstantHasTheNumberOfItsTextAndAnExplanation() {
        assertThat(MessageId.values()).allSatisfy(id -> {
            var text = id.template().replaceAll("(?<=[a-z}?])\\{}", "").replace("{}", "web");

            assertThat(MessageCatalogue.numberOf(text)).as(text).isEqualTo(id.number());
            assertThat(MessageCatalogue.get().entry(id.number()))
                    .as(id.number())
                    .isPresent();
        });
    }

    @Test
    void aConstantIsFoundAgainInAStoredMessage() {
        assertThat(MessageId.values()).allSatisfy(id -> {
            var stored = Codec.mapper().writeValueAsString(withNames(id.template()));

            assertThat(Codec.mapper().readValue(stored, Message.class).id()).isEqualTo(id);
        });
    }

    @Test
    void aConstantIsTranslatedByItsName() {
        var keys = JsonMapper.shared().readTree(Language.resource("ja.json")).propertyNames();

        assertThat(MessageId.values()).allMatch(id -> keys.contains(id.name()));
    }

    @Test
    void anEarlierWordingKeepsItsNumber() {
        var lines = new String(Language.resource("numbers.txt"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"));

        assertThat(lines).hasSizeGreaterThan(380).allSatisfy(line -> {
            var parts = line.split(" ", 2);
            assertThat(MessageCatalogue.numberOf(parts[1].replace("{}", "web")))
                    .as(line)
                    .isEqualTo(parts[0]);
            assertThat(MessageCatalogue.numberOf(withNames(parts[1]))).as(line).isEqualTo(parts[0]);
            assertThat(MessageCatalogue.get().entry(parts[0])).as(line).isPresent();
        });
    }

    @Test
    void aCauseGivesItsNumberByItsConstantAndItsStoredWordsGiveTheSame() {
        var missed = Message.of(MessageCause.TARGET_MISSED, "a", "b");
        var move = Message.of(" from {} to {}", "a", "b");
        var on = Message.of(" on {}", "b");
        var unconfirmed = Message.of(MessageCause.START_UNCONFIRMED, "no answer");

        assertNumber("ARK2220", moved(Message.of(MessageCause.OWNER_LOST, "a")));
        assertNumber("ARK2220", moved(Message.of(MessageCause.OWNER_RESTARTED, "a")));
        assertNumber("ARK2220", moved(Message.of(MessageCode.GIVEN_UP, "quickCheck", "web", "a", "down")));
        assertNumber("ARK1213", Message.of(MessageId.RELEASING_ALL, Message.of(MessageCause.NODE_STARTING, "a")));
        assertNumber("ARK1213", Message.of(MessageId.RELEASING_ALL, Message.of(MessageCause.NODE_LEFT, "a")));
        assertNumber(
                "ARK2120",
                Message.of("{}: {}", Message.of(MessageId.RESOURCE_OUT_OF_SERVICE, "web", "a"), unconfirmed));
        assertNumber("ARK2316", Message.of("{}: {}", Message.of(MessageId.SWITCHOVER_OPERATION, "web", move), missed));
        assertNumber("ARK2316", Message.of("{}: {}", Message.of(MessageId.SWITCHBACK_OPERATION, "web", move), missed));
        assertNumber("ARK2317", Message.of("{}: {}", Message.of(MessageId.RESTORE_OPERATION, "web", on), missed));
        var restart = Message.of("{}: {}", Message.of(MessageId.RESTART_OPERATION, "web", on), missed);
        assertNumber("ARK2317", Message.of("{}, {} times", restart, 2));
    }

    private static void assertNumber(String number, Message message) {
        var stored = Codec.mapper().readValue(Codec.mapper().writeValueAsString(message), Message.class);
        assertThat(MessageCatalogue.numberByCause(stored)).as(message.text()).hasValue(number);
        assertThat(MessageCatalogue.numberOf(stored)).as(message.text()).isEqualTo(number);
        assertThat(MessageCatalogue.numberOf(message.text())).as(message.text()).isEqualTo(number);
    }

    @Test
    void onlyTheFirstCauseOfAMoveCountsAndNeverTheTextOfAUser() {
        var lost = Message.of(MessageCause.OWNER_LOST, "a");

        assertThat(MessageCatalogue.numberOf(moved(Message.of(MessageCode.SWITCHOVER_REQUESTED, "b", lost))))
                .isEqualTo("ARK2201");
        assertThat(MessageCatalogue.numberOf(moved(Message.literal(lost.template()))))
                .isEqualTo("ARK2201");
    }

    private static Message moved(Message cause) {
        var choice = Message.of("{} has the best priority ({}) of the nodes that can take it", "b", 2);
        return Message.of(MessageId.SERVICE_MOVED, "web", "b", 2, Message.joined(List.of(cause, choice)));
    }

    private static Message withNames(String template) {
        return Message.dynamic(
                template,
                Collections.nCopies(template.split("\\{}", -1).length - 1, "web")
                        .toArray());
    }

    @Test
    void causeAndActionAreInBothLanguagesAndNameTheSameCommands() {
        assertThat(MessageCatalogue.get().entries()).allSatisfy(entry -> {
            assertThat(entry.number()).matches("ARK[1-9][0-9]{3}");
            assertThat(entry.templates()).as(entry.number()).isNotEmpty();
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
    @ValueSource(strings = {"cause", "action", "cause.ja", "action.ja"})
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
