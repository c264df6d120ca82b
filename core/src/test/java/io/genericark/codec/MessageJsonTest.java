package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageJsonTest {
    private static final NodeId A = new NodeId("a");

    private static String json(Message message) {
        return Codec.writer(11).writeValueAsString(message);
    }

    private static Message read(String json) {
        return Codec.mapper().readValue(json, Message.class);
    }

    @Test
    void aMessageIsStoredWithItsIdAndItsNumber() {
        assertThat(json(Message.of(MessageId.NODE_LOST, A, Message.of("no power for {}", "a while"))))
                .isEqualTo("""
                {"id":"NODE_LOST","number":"ARK1105","template":"{} is lost: {}","values":["a",\
                {"id":"","template":"no power for {}","values":["a while"]}]}""");
    }

    @Test
    void everyPartIsReadBackAsItWas() {
        assertThat(MessageId.values()).allSatisfy(id -> {
            var values = Collections.nCopies(Message.places(id.template()), "a is lost");
            var message =
                    Message.of("{} {} {}{}", Message.of(id, values.toArray()), "online", Message.of("online"), "");

            assertThat(read(json(message))).usingRecursiveComparison().isEqualTo(message);
        });
        assertThat(read(json(Message.literal("a is lost"))).isLiteral()).isTrue();
        assertThat(read(json(Message.EMPTY))).usingRecursiveComparison().isEqualTo(Message.EMPTY);
    }

    @Test
    void aMessageInOtherWordsIsTodaysMessage() {
        var stored = read("""
                {"id":"NODE_IS_LOST","number":"ARK1105","template":"we miss {}","values":["a"]}""");

        assertThat(stored).isEqualTo(Message.of(MessageId.NODE_IS_LOST, A));
        assertThat(stored.id()).isEqualTo(MessageId.NODE_IS_LOST);
        assertThat(Language.JAPANESE.text(stored)).isEqualTo("a を喪失しました");
    }

    @Test
    void anIdOfAnotherVersionKeepsItsWordsAndItsNumberAndIsStoredAgain() {
        var json = """
                {"id":"MOON_SET","number":"ARK9901","template":"the moon of {} has set","values":["a"]}""";

        assertThat(read(json)).hasToString("the moon of a has set");
        assertThat(read(json).id()).isNull();
        assertThat(MessageCatalogue.numberOf(read(json))).isEqualTo("ARK9901");
        assertThat(json(read(json))).isEqualTo(json);
    }

    @Test
    void aMessageWithOtherValuesThanTodaysKeepsItsWordsAndItsNumber() {
        var stored = read("""
                {"id":"NODE_IS_LOST","number":"ARK1105","template":"{} has lost {}","values":["b","a"]}""");

        assertThat(stored).hasToString("b has lost a");
        assertThat(stored.id()).isNull();
        assertThat(MessageCatalogue.numberOf(stored)).isEqualTo("ARK1105");
    }

    @Test
    void wordsAloneGiveNeitherAnIdNorANumber() {
        for (var title : List.of(
                Message.unstructured("the kit-host does not work"),
                Message.unstructured("a is lost: no route"),
                Message.of("{} is lost", A))) {
            var report = new Command.ReportNode(A, 1, List.of(Diagnostic.error(title, Message.EMPTY, Message.EMPTY)));
            var json = new String(Codec.encode(new Submission(report, "", 0), 11), UTF_8);
            var stored = ((Command.ReportNode)
                            Codec.decodeSubmission(json.getBytes(UTF_8)).command())
                    .problems()
                    .getFirst()
                    .title();

            assertThat(stored.id()).isNull();
            assertThat(MessageCatalogue.numberOf(stored)).isEmpty();
        }
    }
}
