package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.MessageCode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps what a user has typed out of a translation: the reason of a switchover, and a value in quotes. Each is replaced by a word without
 * meaning, and put back afterwards. For one message and one thread.
 */
final class UserTexts {
    /** A stored text does not show where the reason ends: it is all the rest, unless the cluster has then chosen another node. */
    private static final Pattern REASON = Pattern.compile(
            "(?s)(switchover to [^ ]+ requested: |switchover of [^ ]+ to [^;]+? because of )(.+?)"
                    + "(?=(?:, but [^;]*)?; [^ ]+ has the best priority \\([0-9]+\\) of the nodes that can take it|\\z)");

    /** The reasons that the cluster gives itself. */
    private static final Pattern OWN_REASON = Pattern.compile("drill [0-9]+|scheduled for [0-9][-+:0-9A-Z ]*");

    private static final String MARK = "\uE000";
    private static final Pattern HIDDEN = Pattern.compile(MARK + "([0-9]{1,4})" + MARK);

    private final List<String> texts = new ArrayList<>();

    Message hide(Message message) {
        if (message.values().isEmpty()) {
            return message.code() == null ? Message.of(hide(message.template())) : message;
        }
        var template = message.template();
        var values = new ArrayList<Message>();
        var place = -1;
        for (var value : message.values()) {
            place = template.indexOf("{}", place + 1);
            if (template.startsWith("'{}'", place - 1)
                    || (message.is(MessageCode.SWITCHOVER_REQUESTED)
                            && value.values().isEmpty())) {
                values.add(Message.of(standIn(value.text())));
            } else {
                values.add(hide(value));
            }
        }
        return new Message(template, values, message.code());
    }

    String hide(String text) {
        return REASON.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(found.group(1) + reason(String.valueOf(found.group(2)))));
    }

    String restore(String translated) {
        return HIDDEN.matcher(translated).replaceAll(found -> {
            var index = Integer.parseInt(String.valueOf(found.group(1)));
            return Matcher.quoteReplacement(index < texts.size() ? texts.get(index) : found.group());
        });
    }

    private String reason(String text) {
        return OWN_REASON.matcher(text).matches() ? text : standIn(text);
    }

    private String standIn(String text) {
        texts.add(text);
        return MARK + (texts.size() - 1) + MARK;
    }
}
