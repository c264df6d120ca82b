package io.genericark.reference;

import io.genericark.messages.CatalogueEntry;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import java.util.List;
import java.util.Locale;

/** Generates {@code messages.md}, in English and in Japanese, from the {@link MessageCatalogue}. */
final class MessagesPage {
    private static final String ENGLISH = """
            # Messages

            Every event, problem and alert has a number that never changes. `ark why ARK1105` prints its entry, and
            [Message numbers](../operate/logs.md#message-numbers) says where numbers appear. This page is also [in Japanese](../ja/messages.md).

            `%1` and `%2` stand for values. A reason and advice may follow the message. The severity is the usual one:
            the same message can be information as an event, and a warning as a problem that lasts.
            """;
    private static final String JAPANESE = """
            # メッセージ一覧

            > このページは言語モデルによる翻訳で、日本語を母語とする人の確認を経ていません。内容が異なる場合は[英語版](../reference/messages.md)が優先します。

            すべてのイベント、問題、アラートには、変更されない番号があります。`ark why ARK1105` で同じ内容を表示できます。
            ログとジャーナルの本文は英語です。ログ監視では、本文ではなく番号で照合してください。

            `%1`、`%2` には値が入ります。メッセージの後に、理由と次の操作が続く場合があります。重要度は標準的なものです。
            同じメッセージが、イベントとしては情報、継続している問題としては警告になる場合があります。
            """;

    /** The areas of messages, by the first digit of their numbers. */
    private static final List<Area> AREAS = List.of(
            new Area("Nodes, quorum, network and store", "ノード、クォーラム、ネットワーク、ストア"),
            new Area("Services", "サービス"),
            new Area("Releases, guard and fencing", "解放、ガード、フェンシング"),
            new Area("Data and replication", "データとレプリケーション"),
            new Area("Definition, kits and plugins", "定義、キット、プラグイン"),
            new Area("Preflights, rehearsals and drills", "事前チェック、リハーサル、訓練"),
            new Area("The machine", "マシン"),
            new Area("Alerts, metrics and history", "アラート、メトリクス、履歴"));

    private record Area(String english, String japanese) {}

    private MessagesPage() {}

    static ReferencePage generate(Language language) {
        var isEnglish = language == Language.ENGLISH;
        var page = new StringBuilder(isEnglish ? ENGLISH : JAPANESE);
        var digit = 0;
        for (var entry : MessageCatalogue.get().entries()) {
            if (digit != digit(entry)) {
                digit = digit(entry);
                var area = AREAS.get(digit - 1);
                page.append("\n## ARK%dxxx: %s\n\n".formatted(digit, isEnglish ? area.english() : area.japanese()))
                        .append(
                                isEnglish
                                        ? ReferencePage.header("number", "severity", "message", "cause", "action")
                                        : ReferencePage.header("番号", "重要度", "メッセージ", "原因", "対処"));
            }
            page.append(row(entry, language));
        }
        return new ReferencePage(isEnglish ? "messages.md" : "../ja/messages.md", "catalogue.txt", page.toString());
    }

    private static int digit(CatalogueEntry entry) {
        return entry.number().charAt("ARK".length()) - '0';
    }

    private static String row(CatalogueEntry entry, Language language) {
        return ReferencePage.row(
                entry.number(),
                language.text(entry.severity().name().toLowerCase(Locale.ROOT)),
                String.join("<br>", entry.texts(language)),
                entry.explanation(language).cause(),
                entry.explanation(language).action());
    }
}
