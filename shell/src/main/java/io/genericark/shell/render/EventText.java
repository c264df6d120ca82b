package io.genericark.shell.render;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.MessageCatalogue;
import io.genericark.shell.render.Paint.Tone;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Events as lines: time, severity, what happened and why, and which administrator asked for it. */
public final class EventText {
    private final Page page;
    private final DateTimeFormatter times;

    public EventText(Page page, ZoneId zone) {
        this.page = page;
        times = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(zone);
    }

    public String line(ClusterEvent event) {
        var mark = event.severity() == Severity.INFO ? "  " : "! ";
        var before = times.format(Instant.ofEpochMilli(event.atMillis())) + "  "
                + number(MessageCatalogue.numberOf(event.message())) + mark;
        return before
                + page.painted(
                        tone(event.severity()), page.translate(by(event.message(), event.by())), before.length());
    }

    /** The column of message numbers. */
    static String number(String number) {
        return String.format(Locale.ROOT, "%-8s", number);
    }

    static Tone tone(Severity severity) {
        return switch (severity) {
            case INFO -> Tone.PLAIN;
            case WARNING -> Tone.WARNING;
            case ERROR -> Tone.BAD;
        };
    }

    static Message by(Message what, String administrator) {
        return administrator.isEmpty() ? what : Message.of("{} (by {})", what, administrator);
    }
}
