package io.genericark.alertsender;

import io.genericark.alert.Alert;
import io.genericark.messages.Language;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** Alerts as the messages of chats. The words of users and kits mention nobody, and hide no link. Pure. */
final class ChatMessages {
    /** The first character of {@code <!channel>}, {@code <users/all>}, {@code <URL|label>} and {@code @all}, and the middle of {@code [label](URL)}. */
    private static final Pattern MARKUP = Pattern.compile("<(?=[!@#]|users/|\\w+:)|(?<!\\w)@(?=\\w)|](?=\\()");

    private static final String ZERO_WIDTH_SPACE = "\u200b";

    private ChatMessages() {}

    /** The payload for any chat service. They share no way to escape markup, so an invisible character breaks it up. */
    static String text(Alert alert, Language language) {
        return json(Map.of("text", withoutMarkup(alert.text(language))));
    }

    /** The payload for Slack, with its three control characters escaped as entities. */
    static String slack(Alert alert, Language language) {
        var text =
                alert.text(language).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return json(Map.of("text", text, "mrkdwn", false));
    }

    /** The payload for a Microsoft Teams workflow: an adaptive card. */
    static String teams(Alert alert, Language language) {
        var text = withoutMarkup(alert.text(language)) + (language == Language.ENGLISH ? "\n" + alert.number() : "");
        var lines = text.lines()
                .map(line -> Map.of("type", "TextBlock", "wrap", true, "text", line))
                .toList();
        var card = Map.of("type", "AdaptiveCard", "version", "1.2", "body", lines);
        var attachment = Map.of("contentType", "application/vnd.microsoft.card.adaptive", "content", card);
        return json(Map.of("type", "message", "attachments", List.of(attachment)));
    }

    private static String withoutMarkup(String text) {
        return MARKUP.matcher(text).replaceAll("$0" + ZERO_WIDTH_SPACE);
    }

    private static String json(Object message) {
        return JsonMapper.shared().writeValueAsString(message);
    }
}
