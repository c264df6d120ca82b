package io.genericark.shell.ui;

import io.genericark.core.Message;
import io.genericark.messages.MessageParser;
import java.util.Map;
import java.util.stream.Stream;

/** Events name the state of a resource by its code, such as ISP. The page uses the words of its table instead. */
final class StateWords {
    private static final String REASON = ": {}";

    private static final Map<String, String> WORDS = Map.of(
            "{} is ISP on {}", "resource {} is in service on {}",
            "{} is ISU on {}", "resource {} is in service with a warning on {}",
            "{} is OSU on {}", "resource {} is out of service on {}",
            "{} is OSF on {}", "resource {} has failed on {}",
            "{} is ILLSTATE on {}", "the state of {} is unknown on {}");

    /** The history has events only as text. */
    private static final MessageParser PARSER = new MessageParser(WORDS.keySet().stream()
            .flatMap(code -> Stream.of(code, code + REASON))
            .toList());

    private StateWords() {}

    /** Any other event stays as it is. */
    static Message of(Message event) {
        var parsed = PARSER.parseOwn(event.text());
        var words = WORDS.get(parsed.template().replace(REASON, ""));
        if (words == null) {
            return event;
        }
        var values = parsed.values();
        var state = Message.of(words, values.get(0), values.get(1));
        if (values.size() == 2) {
            return state;
        }
        var reason = event.values().isEmpty()
                ? Message.unstructured(values.get(2).text())
                : event.values().getLast();
        return Message.of("{}: {}", state, reason);
    }
}
