package io.genericark.alertsender;

import io.genericark.alert.Alert;
import io.genericark.core.Severity;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * An alert as a mail. Its ID follows from the alert, so that mail programs show the end of an incident below its beginning, and many servers
 * drop a duplicate.
 */
final class AlertMail extends MimeMessage {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

    private final Alert alert;

    AlertMail(Session session, Alert alert) throws MessagingException {
        super(session);
        this.alert = alert;
        setHeader("Auto-Submitted", "auto-generated"); // RFC 3834: no vacation answers
        if (alert.state() == Alert.State.ENDED) {
            setHeader("References", id(Alert.State.BEGUN));
        }
        if (alert.severity() == Severity.ERROR && alert.state() == Alert.State.BEGUN) {
            setHeader("Importance", "high");
        }
    }

    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", id(alert.state()));
    }

    private String id(Alert.State state) {
        var cluster = alert.cluster().replaceAll("[^A-Za-z0-9.-]+", "-");
        return "<%s.%s.%d@%s.ark>"
                .formatted(alert.id(), state.name().toLowerCase(Locale.ROOT), alert.atMillis(), cluster);
    }

    static String body(Alert alert) {
        var text = new StringBuilder(alert.line()).append("\n\n");
        alert.alerts().forEach(each -> text.append("- ").append(each.line()).append('\n'));
        line(text, "Next", Alert.oneLine(alert.next()));
        line(text, "Cluster", Alert.oneLine(alert.cluster()) + ", reported by " + Alert.oneLine(alert.node()));
        line(text, "Began", time(alert.atMillis()));
        line(text, "Ended", alert.endMillis() == 0 ? "" : time(alert.endMillis()));
        line(text, "Incident", alert.id());
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String value) {
        if (!value.isEmpty()) {
            text.append("%-9s %s%n".formatted(name + ":", value));
        }
    }

    private static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }
}
