package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageCode;
import java.util.ArrayList;
import java.util.List;

/**
 * What the cluster said during an operation, in the order of the log. Of very many steps the first and the last are kept, so that an
 * operation of days does not grow without bound.
 *
 * @param leftOut how many are missing after the first {@link #FIRST}
 */
public record Steps(List<ClusterEvent> kept, int leftOut) {
    public static final int FIRST = 40;
    static final int LAST = 20;

    private static final int LONGEST_TEXT = 2_500;

    static final Steps NONE = new Steps(List.of(), 0);

    public Steps {
        kept = List.copyOf(kept);
    }

    static Steps of(List<ClusterEvent> events) {
        return NONE.plus(events);
    }

    /** With these events, except those that it has already. */
    Steps plus(List<ClusterEvent> events) {
        var all = new ArrayList<>(kept);
        events.stream().map(Steps::asText).filter(e -> !kept.contains(e)).forEach(all::add);
        var tooMany = Math.max(0, all.size() - FIRST - LAST);
        if (tooMany > 0) {
            all.subList(FIRST, FIRST + tooMany).clear();
        }
        return new Steps(all, leftOut + tooMany);
    }

    private static ClusterEvent asText(ClusterEvent event) {
        return new ClusterEvent(
                event.index(),
                event.atMillis(),
                event.severity(),
                event.subject(),
                asText(event.message()),
                event.by());
    }

    /** The words of today, since another version may have other templates. Codes are kept with their values. */
    private static Message asText(Message message) {
        if (message.is(MessageCode.SWITCHOVER_REQUESTED)) {
            return message; // as text, the cluster's own reason would pass for a user's
        }
        if (message.hasCodes()) {
            return new Message(
                    message.template(),
                    message.values().stream().map(Steps::asText).toList(),
                    message.code());
        }
        return Message.of(shortened(message.text()));
    }

    private static String shortened(String text) {
        if (text.length() <= LONGEST_TEXT) {
            return text;
        }
        var end = Character.isHighSurrogate(text.charAt(LONGEST_TEXT - 1)) ? LONGEST_TEXT - 1 : LONGEST_TEXT;
        return text.substring(0, end) + "...";
    }
}
