package io.genericark.messages;

import static io.genericark.messages.Language.JAPANESE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LanguageTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"夜間作業 CHG-1234; node-a is lost", "in maintenance", "a is lost. Next: $1 {}", "drill 3; a is lost"
            })
    void aUsersReasonStaysAsItIs(String reason) {
        var why = Message.of(MessageId.SWITCHOVER_REQUESTED, "b", reason);
        var event = Message.of("{} moves to {}, epoch {}: {}", "web", "b", 2, why);
        var expected = "web を b へ移動します（エポック 2）: b へのスイッチオーバー要求: " + reason;

        assertThat(JAPANESE.text(event)).isEqualTo(expected);
        assertThat(JAPANESE.text(event.text())).isEqualTo(expected);
        assertThat(JAPANESE.text("{} (by {})", event, "alice")).isEqualTo(expected + "（実行者: alice）");
        assertThat(JAPANESE.ownText("switchover of web to b because of " + reason))
                .isEqualTo("web のスイッチオーバー（b へ）。理由: " + reason);
    }

    @Test
    void aUsersReasonStaysAsItIsEvenIfTheClusterGivesTheSame() {
        var own = Message.of("scheduled for {}", "02:00");

        assertThat(JAPANESE.text(Message.of(MessageId.SWITCHOVER_REQUESTED, "b", own.text())))
                .endsWith(": scheduled for 02:00");
        assertThat(JAPANESE.text(Message.of(MessageId.SWITCHOVER_REQUESTED, "b", own)))
                .doesNotContain("scheduled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a is lost", "online", "in progress", "fencing is off", "a is lost. Next: ark why a"})
    void aPlainValueIsNeitherTranslatedNorNumbered(String value) {
        assertThat(JAPANESE.text("{} is lost: {}", "b", value)).isEqualTo("b を喪失しました: " + value);
        assertThat(JAPANESE.text("{}", value)).isEqualTo(value);
        assertThat(MessageCatalogue.numberOf(Message.of("{}: {}", value, "x"))).isEmpty();
        assertThat(MessageCatalogue.numberOf(Message.of(MessageId.SERVICE_MOVED, "web", "b", 2, value)))
                .isEqualTo("ARK2201");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "the moon has set. Next: ark status",
                "the moon has set. Next: wait for it; then ark doctor",
                "the moon has set, but it is drained",
                "Next: wait for the moon"
            })
    void aMessageWithoutATranslationStaysWhollyEnglish(String text) {
        assertThat(JAPANESE.text(text)).isEqualTo(text);
    }

    @Test
    void adviceWithoutATranslationKeepsItsEnglishLabel() {
        assertThat(JAPANESE.text("a is lost. Next: wait for the moon")).isEqualTo("a を喪失しました. Next: wait for the moon");
        assertThat(JAPANESE.text("a is lost. Next: ark why a")).isEqualTo("a を喪失しました。次の操作: ark why a");
    }

    @Test
    void aSentenceThatIsBuiltFromPartsIsTranslatedAsAWhole() {
        var move = Message.of("{}{}", Message.of(" from {}", "a"), Message.of(" to {}", "b"));
        var kit = Message.of("has a new kit {}, {}", "app", "1.0");

        assertThat(JAPANESE.text("switchover of {}{}", "web", move)).isEqualTo("web のスイッチオーバー（a から b へ）");
        assertThat(JAPANESE.text("{} is now {}", "a", Message.of("online"))).isEqualTo("a をオンラインにしました");
        assertThat(JAPANESE.text("drill {} of {} {}", 7, "web", Message.of("has begun")))
                .isEqualTo("web の訓練 7 を開始しました");
        assertThat(JAPANESE.text("{} {}", "b", kit)).isEqualTo("b にキット app（1.0）が追加されました");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eve has read-only access: no changes and no kit runs. Nothing was done. Full access: root, ark and the members of group ark | eve には参照権限しか",
                "bob as root is an operator, and may start, stop, move and check services, but not define or force anything. Nothing was done. Full access: root and the members of group ark | root と、グループ ark のメンバー",
                "no ark node answers on /run/a.sock (Connection refused). Next: systemctl start ark; if it does not start: journalctl -u ark | 応答しません（Connection refused）。次の操作: systemctl start ark。起動しない場合",
                "a.conf:3: this is not UTF-8. Next: save it as UTF-8; `file a.conf` may tell what it is now | UTF-8 ではありません。次の操作: UTF-8 で保存",
                "this node has no kit x. Its kits: idle ip-address web. Next: ark kit list, or copy the script to scripts/ | このノードにキット x はありません",
                "a.ark:3: 'node list' defines nothing of a cluster. Such a file has commands as ark cluster export prints them. Next: correct or remove the line | はクラスターを定義するコマンドではありません",
                "restore of db failed on a: restore failed: restore ended with exit code 1: 設定エラー | restore が失敗しました: restore が終了コード 1 で終了しました: 設定エラー",
                "store /mnt/ark: idle, answered in 2 ms, 3s ago | ストア /mnt/ark: 待機中",
                "store s3://b/ark: its vote is b's | ストア s3://b/ark: 票は b が保持",
                "a does not answer: Connection refused | a が応答しません: Connection refused",
                "policy failures must be a whole number, 1 or more, not x | 指定できる値: 1 以上の整数",
            })
    void whatOperatorsOftenSeeIsTranslated(String english, String japanese) {
        assertThat(JAPANESE.text(english)).contains(japanese);
    }

    @ParameterizedTest
    @ValueSource(strings = {"オペレーター", "却下", "投票者", "注記", "} 前"})
    void oneThingHasOneTerm(String variant) {
        assertThat(List.of("ja.json", "catalogue.txt"))
                .noneMatch(file -> new String(Language.resource(file), UTF_8).contains(variant));
    }

    @Test
    void anAdviceIsDividedIntoItsWaysInEachLanguageButAValueIsNot() {
        var steps = Message.of("{}; then {}", "a; b", "c");
        var advice = Message.of("{}; to undo it: {}", Message.of("{}; or remove it again: {}", steps, "d"), "e");

        assertThat(Language.ENGLISH.ways(advice))
                .containsExactly("a; b; then c", "or remove it again: d", "to undo it: e");
        assertThat(Language.JAPANESE.ways(advice)).containsExactly("a; b、その後 c", "または停止を再試行するには d", "取り消すには e");
    }
}
