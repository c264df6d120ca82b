package io.genericark.messages;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageParserTest {
    private final MessageParser parser = new MessageParser(Language.templates());

    @Test
    void aStoredTextIsTranslatedAsItsMessageWas() {
        var message = Message.of(
                "{} moves to {}, epoch {}: {}",
                "web",
                "b",
                2,
                Message.of("{} of {} failed on {}: {}", "quickCheck", "web", "a", "port 80 is closed"));

        assertThat(parser.parse(message.text())).isEqualTo(message);
        assertThat(Language.JAPANESE.text(message.text()))
                .isEqualTo(Language.JAPANESE.text(message))
                .isEqualTo("web を b へ移動します（エポック 2）: a で web の quickCheck が失敗しました: port 80 is closed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "disk is full",
                "file is missing",
                "2 of 3",
                "nothing is listening on 8080",
                "no answer on port 80",
                "it started, with a warning",
                "the link to the moon is lost",
                "exit 5: named is not installed; see {} and $1"
            })
    void theWordsOfAKitStayAsTheyAre(String words) {
        assertThat(Language.JAPANESE.text("resource web has failed on a: " + words))
                .isEqualTo("リソース web は a で障害が発生しました: " + words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a is lost: ", "a is lost; b, c (d). ", "web parameters set: x ", ": ", "{}"})
    void aTextWithCountlessReadingsIsReadAndLosesNothing(String piece) {
        var text = piece.repeat(100);

        assertThat(parser.parse(text).text()).isEqualTo(text);
    }
}
