package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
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

    /** The words of today, since another version may have other templates; or the code with the words of its values. */
    private static ClusterEvent asText(ClusterEvent event) {
        var message = event.message();
        var code = message.code();
        return new ClusterEvent(
                event.index(),
                event.atMillis(),
                event.severity(),
                event.subject(),
                code == null
                        ? shortened(message)
                        : Message.of(
                                code,
                                message.values().stream().map(Steps::shortened).toArray()),
                event.by());
    }

    private static Message shortened(Message message) {
        var text = message.text();
        if (text.length() <= LONGEST_TEXT) {
            return Message.of(text);
        }
        var end = Character.isHighSurrogate(text.charAt(LONGEST_TEXT - 1)) ? LONGEST_TEXT - 1 : LONGEST_TEXT;
        return Message.of(text.substring(0, end) + "...");
    }
}
