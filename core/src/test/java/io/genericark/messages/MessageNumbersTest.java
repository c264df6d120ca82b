package io.genericark.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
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

    @Test
    void everyNumberHasAnExplanation() {
        assertThat(MessageId.values())
                .filteredOn(id -> !id.number().isEmpty())
                .allMatch(id -> MessageCatalogue.get().entry(id.number()).isPresent());
    }

    @Test
    void aConstantIsTranslatedByItsName() {
        var keys = JsonMapper.shared().readTree(Language.resource("ja.json")).propertyNames();

        assertThat(MessageId.values()).allMatch(id -> keys.contains(id.name()));
    }

    @Test
    void aCauseGivesAMessageAnotherNumber() {
        var missed = Message.of(MessageId.TARGET_MISSED, "a", "b");
        var move = Message.of(" from {} to {}", "a", "b");
        var on = Message.of(" on {}", "b");
        var unconfirmed = Message.of(MessageId.START_UNCONFIRMED, "no answer");

        assertNumber("ARK1111", Message.of(MessageId.NODE_MODE_CHANGED, "a", Message.of(MessageId.MODE_DRAINED)));
        assertNumber("ARK2220", moved(Message.of(MessageId.NODE_IS_LOST, "a")));
        assertNumber("ARK2220", moved(Message.of(MessageId.OWNER_RESTARTED, "a")));
        assertNumber("ARK2220", moved(Message.of(MessageId.GIVEN_UP, "quickCheck", "web", "a", "down")));
        assertNumber("ARK1213", Message.of(MessageId.RELEASING_ALL, Message.of(MessageId.NODE_STARTING, "a")));
        assertNumber("ARK1213", Message.of(MessageId.RELEASING_ALL, Message.of(MessageId.NODE_LEFT, "a")));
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
        assertThat(MessageCatalogue.numberOf(message)).as(message.text()).isEqualTo(number);
    }

    @Test
    void aNameMayStandBeforeTheSentenceThatHasTheNumber() {
        assertNumber("ARK2304", Message.of("{}: {}", "web", Message.of(MessageId.RESTART_REQUESTED, "a")));
        assertNumber("ARK5202", Message.of("{} {}", "a", Message.of(MessageId.KIT_GONE, "nginx")));
        assertNumber("", Message.of("{}: {}", Message.of("no luck"), Message.of(MessageId.KIT_MISSING, "nginx")));
    }

    @Test
    void onlyTheFirstCauseOfAMoveCountsAndNeverTheTextOfAUser() {
        var lost = Message.of(MessageId.NODE_IS_LOST, "a");

        assertThat(MessageCatalogue.numberOf(moved(Message.of(MessageId.SWITCHOVER_REQUESTED, "b", lost))))
                .isEqualTo("ARK2201");
        assertThat(MessageCatalogue.numberOf(moved(Message.literal(lost.template()))))
                .isEqualTo("ARK2201");
    }

    private static Message moved(Message cause) {
        var choice = Message.of("{} has the best priority ({}) of the nodes that can take it", "b", 2);
        return Message.of(MessageId.SERVICE_MOVED, "web", "b", 2, Message.joined(List.of(cause, choice)));
    }

    @Test
    void causeAndActionAreInBothLanguagesAndNameTheSameCommands() {
        assertThat(MessageCatalogue.get().entries()).allSatisfy(entry -> {
            assertThat(entry.number()).matches("ARK[1-9][0-9]{3}");
            assertThat(entry.wordings()).as(entry.number()).isNotEmpty();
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
        "1105, ENGLISH, %1 is lost",
        "1105, JAPANESE, %1 を喪失しました",
        "2204, ENGLISH, failover of %1",
        "1110, ENGLISH, %1 is now online",
        "2220, ENGLISH, '%1 moves to %2, epoch %3: %4 is lost'"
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
}
