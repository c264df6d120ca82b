package io.genericark.awssim.imds;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The scheduled events of one instance. They are only announced: whoever schedules one also stops the instance. Thread-safe. */
public final class Notices {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("d MMM uuuu HH:mm:ss 'GMT'", Locale.US).withZone(ZoneOffset.UTC);

    private final List<Map<String, String>> events = new CopyOnWriteArrayList<>();

    /** Announces an event with a code such as {@code system-reboot}. */
    public void schedule(String code, Instant notBefore, Instant notAfter) {
        events.add(new TreeMap<>(Map.of(
                "Code",
                code,
                "Description",
                "scheduled " + code,
                "EventId",
                "instance-event-%017x".formatted(events.size() + 1),
                "NotBefore",
                TIME.format(notBefore),
                "NotAfter",
                TIME.format(notAfter),
                "State",
                "active")));
    }

    /** Removes all events, as when they are completed or cancelled. */
    public void clear() {
        events.clear();
    }

    List<Map<String, String>> events() {
        return List.copyOf(events);
    }
}
