package io.genericark.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.Codec;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"x", "é", "語", "😀", "\"", "\u0001"})
    void aTextIsShortenedByItsStoredBytesAndBetweenCharacters(String character) {
        var whole = character.repeat(200);
        for (var most = 100; most < 106; most++) {
            var shorter = StoredText.shortened(whole, most);

            assertThat(shorter.replace(character, "")).isEqualTo(StoredText.MARK);
            assertThat(Codec.mapper().writeValueAsBytes(shorter).length - 2).isBetween(most / 2, most);
            assertThat(StoredText.standsFor(shorter, whole)).isTrue();
        }
    }

    @Test
    void aMessageKeepsItsCodeAndItsNames() {
        var tag = "t".repeat(80);
        var whole = Message.of(MessageId.GIVEN_UP, "quickCheck", tag, "node-a", "x".repeat(5_000));

        var shorter = StoredText.shortened(StoredText.shortened(whole, 4_000), 120);

        assertThat(shorter.id()).isEqualTo(MessageId.GIVEN_UP);
        assertThat(shorter.values()).startsWith(Message.of("quickCheck"), Message.dynamic(tag), Message.of("node-a"));
        assertThat(shorter.text()).hasSizeLessThan(250);
        assertThat(StoredText.standsFor(shorter.text(), whole.text())).isTrue();
    }

    @Test
    void aLongListIsShortenedAsAWhole() {
        var list = Message.joined(Collections.nCopies(1_000, Message.of("short")));

        assertThat(StoredText.shortened(list, 120).text()).hasSize(120);
    }

    @Test
    void aShortenedTextStandsForNoOther() {
        var stored = "a: one [...]; b: two [...]; retrying";

        assertThat(StoredText.standsFor(stored, "a: one 1; b: two 2; retrying")).isTrue();
        assertThat(StoredText.standsFor(stored, "a: one 1; b: two 2; given up")).isFalse();
        assertThat(StoredText.standsFor(stored, "a: one 1; c: two 2; retrying")).isFalse();
        assertThat(StoredText.standsFor(stored, "now a: one 1; b: two 2; retrying"))
                .isFalse();
        assertThat(StoredText.standsFor("", "anything")).isFalse();
    }
}
