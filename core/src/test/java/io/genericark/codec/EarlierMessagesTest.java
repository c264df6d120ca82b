package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.ResourceState;
import io.genericark.messages.MessageCatalogue;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierMessagesTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag WEB = new Tag("web");

    private static String json(Object value) {
        return Codec.writer(10).writeValueAsString(value);
    }

    private static Command stored(Command command) {
        return Codec.decodeSubmission(Codec.encode(new Submission(command, "", 0), 10))
                .command();
    }

    /** The message of an event that was stored like this. */
    private static Message event(String json) {
        var event = """
                {"index":1,"atMillis":0,"severity":"INFO","subject":"a","text":%s,"by":""}""".formatted(json);
        return Codec.mapper().readValue(event, ClusterEvent.class).message();
    }

    private static Object[] names(String template) {
        return Collections.nCopies(Message.places(template), "web").toArray(String[]::new);
    }

    @Test
    void everyIdIsFoundAgain() {
        assertThat(MessageId.values()).allSatisfy(id -> {
            var message = Message.of(id, names(id.template()));

            assertThat(json(message)).doesNotContain("\"id\"");
            assertThat(event(json(message)).id()).isEqualTo(id);
            assertThat(event(json(Message.of("{}!", message)))
                            .values()
                            .getFirst()
                            .id())
                    .isEqualTo(id);
        });
    }

    @Test
    void untilTheUpgradeIsFinishedAMessageHasItsCodeOrItsEarlierWords() {
        var reworded = new Message("we miss {}", List.of(Message.literal("a")), "NODE_IS_LOST", "ARK1105", false);

        assertThat(json(Message.of(MessageId.NODE_LOST, A, reworded))).isEqualTo("""
                {"code":"NODE_LOST","values":["a",{"template":"{} is lost","values":["a"]}]}""");
    }

    @Test
    void untilTheUpgradeIsFinishedTheReasonForGivingUpIsAString() {
        var reason = Message.of(MessageId.SERVICE_SILENT, 3, "no route");
        var command = new Command.GiveUp(A, 1, 1, WEB, Action.QUICK_CHECK, reason, 0, null);

        assertThat(new String(Codec.encode(new Submission(command, "", 0), 10), UTF_8))
                .contains("\"reason\":\"no answer to quickCheck, 3 in a row: no route\"");
        assertThat(((Command.GiveUp) stored(command)).reason().id()).isEqualTo(MessageId.SERVICE_SILENT);
    }

    @Test
    void earlierWordsBecomeTodays() {
        var stored = event("""
                {"template":"{} is lost: {}","values":["a","its process ended, and its guard has released everything"]}""");

        assertThat(stored).isEqualTo(Message.of(MessageId.NODE_LOST, A, Message.of(MessageId.LAST_WILL)));
        assertThat(stored.values().getLast().id()).isEqualTo(MessageId.LAST_WILL);
    }

    @Test
    void aSentenceWithItsValuesInItGetsItsId() {
        var stored =
                EarlierMessages.sentence("no answer to quickCheck, 2 of 3 in a row: 1 of 2 in a row: {} timed out");

        assertThat(stored).isEqualTo(Message.of(MessageId.CHECK_UNANSWERED, 2, 3, "1 of 2 in a row: {} timed out"));
        assertThat(stored.id()).isEqualTo(MessageId.CHECK_UNANSWERED);
    }

    @Test
    void theWordsOfAKitCannotPassForACode() {
        var note = Message.of("the last quickCheck was inconclusive: says the kit");
        var report = new Command.Report(A, 1, 1, WEB, ResourceState.ISU, note, 0);

        assertThat(stored(report)).isEqualTo(report);
    }

    @Test
    void aLiteralStaysOne() {
        var message = Message.of("{} {} {} {}", "online", "a is lost", Message.of("online"), Message.of("in progress"));

        assertThat(json(message)).isEqualTo("""
                {"template":"{} {} {} {}","values":["online",{"template":"a is lost","values":[]},\
                {"template":"online","values":[]},"in progress"]}""");
        assertThat(event(json(message)).values())
                .extracting(Message::isLiteral)
                .containsExactly(true, true, false, false);
    }

    @Test
    void theReasonOfAUserIsALiteralAlthoughNothingMarksIt() {
        assertThat(event("""
                {"template":"switchover to {} requested: {}","values":["a","b is lost"]}""").values()).allMatch(Message::isLiteral);
    }

    /** Otherwise the node would never find its own report in the state. */
    @ParameterizedTest
    @ValueSource(strings = {"nginx is stopping", "port is now closed", "db is lost: no route"})
    void aFindingThatSoundsLikeAnEventIsReadBackAsItWas(String what) {
        var report = new Command.ReportNode(
                A, 1, List.of(Diagnostic.error(Message.unstructured(what), Message.EMPTY, Message.EMPTY)));

        assertThat(stored(report)).isEqualTo(report);
    }

    @Test
    void everyListedWordingKeepsItsNumberAsATextAndAsATemplate() {
        var lines = EarlierMessages.lines().stream().filter(line -> line.startsWith("ARK"));

        assertThat(lines).hasSizeGreaterThan(400).allSatisfy(line -> {
            var fields = line.split(" ", 2);
            var message = Message.dynamic(fields[1], names(fields[1]));

            assertNumber(fields[0], event(json(message.values().isEmpty() ? fields[1] : message)));
            assertNumber(fields[0], EarlierMessages.sentence(message.text()));
        });
    }

    @Test
    void anEventHasItsNumberAlthoughItsStateOrItsCauseIsMereText() {
        assertNumber("ARK2104", event("""
                {"template":"{} is {} on {}: {}","values":["web","OSF","a","b is lost"]}"""));
        assertNumber("ARK1110", event("""
                {"template":"{} is now {}","values":["a","online"]}"""));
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
    void theBeginningOfATextDecidesItsNumber(String text, String number) {
        assertNumber(number, EarlierMessages.sentence(text));
    }

    /** Also when a node has stored the message again, after the upgrade. */
    private static void assertNumber(String number, Message read) {
        var again = event(Codec.writer(11).writeValueAsString(read));

        assertThat(MessageCatalogue.numberOf(read)).as(read.text()).isEqualTo(number);
        assertThat(MessageCatalogue.numberOf(again)).as(read.text()).isEqualTo(number);
    }
}
