package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of an operation, in the order of the log. Of very many, the first and the last are kept, so that an operation of days does not
 * grow without bound.
 *
 * @param leftOut how many are missing after the first {@link #FIRST}
 */
public record Steps(List<ClusterEvent> kept, int leftOut) {
    public static final int FIRST = 40;
    static final int LAST = 20;

    private static final int LONGEST_TEXT = 2_500;
    private static final int LONGEST_IN_BRIEF = 300;

    static final Steps NONE = new Steps(List.of(), 0);

    public Steps {
        kept = List.copyOf(kept);
    }

    static Steps of(List<ClusterEvent> events) {
        return NONE.plus(events);
    }

    /** Appends the events that are not among the steps yet. */
    Steps plus(List<ClusterEvent> events) {
        var all = new ArrayList<>(kept);
        events.stream()
                .map(event -> shortened(event, LONGEST_TEXT))
                .filter(e -> !has(e))
                .forEach(all::add);
        var tooMany = Math.max(0, all.size() - FIRST - LAST);
        if (tooMany > 0) {
            all.subList(FIRST, FIRST + tooMany).clear();
        }
        return new Steps(all, leftOut + tooMany);
    }

    /** Whether the event is among the steps. Texts are compared, because earlier versions kept only the text of a step. */
    private boolean has(ClusterEvent event) {
        return kept.stream()
                .anyMatch(each -> each.index() == event.index()
                        && each.subject().equals(event.subject())
                        && each.text().equals(event.text()));
    }

    /** These steps for a list of operations, of which a node holds a thousand at once. */
    static List<ClusterEvent> inBrief(List<ClusterEvent> events) {
        return events.stream().map(event -> shortened(event, LONGEST_IN_BRIEF)).toList();
    }

    private static ClusterEvent shortened(ClusterEvent event, int longest) {
        return new ClusterEvent(
                event.index(),
                event.atMillis(),
                event.severity(),
                event.subject(),
                shortened(event.message(), longest),
                event.by());
    }

    /** Shortens a long message. One with ids keeps them, and only its values are cut. */
    private static Message shortened(Message message, int longest) {
        var text = message.text();
        if (text.length() <= longest) {
            return message;
        }
        if (message.parts().anyMatch(part -> !part.name().isEmpty())) {
            return message.withValues(message.values().stream()
                    .map(value -> shortened(value, longest))
                    .toList());
        }
        var end = Character.isHighSurrogate(text.charAt(longest - 1)) ? longest - 1 : longest;
        return message.withText(text.substring(0, end) + "...");
    }
}
