package io.genericark.alert;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import java.util.List;

/**
 * One message to people: something has begun, or it is over.
 *
 * @param id of the incident, the same in all its messages and on all nodes
 * @param node which node sends it
 * @param subject the resource or node that it is about
 * @param next the command to type next; may be empty
 * @param atMillis when the incident began
 * @param endMillis when it ended; 0 while it goes on
 * @param alerts those that a summary stands for
 */
public record Alert(
        String id,
        AlertKind kind,
        State state,
        Severity severity,
        String cluster,
        String node,
        String subject,
        String what,
        String why,
        String next,
        long atMillis,
        long endMillis,
        List<Alert> alerts) {
    private static final int MOST_LISTED = 50;

    /** Whether the incident goes on. */
    public enum State {
        BEGUN,
        ENDED
    }

    public Alert {
        alerts = List.copyOf(alerts);
    }

    public static Alert begun(String id, AlertKind kind, String subject, Diagnostic text, long atMillis) {
        return of(id, kind, State.BEGUN, subject, text, atMillis, 0);
    }

    public static Alert ended(
            String id, AlertKind kind, String subject, Diagnostic text, long atMillis, long endMillis) {
        return of(id, kind, State.ENDED, subject, text, atMillis, endMillis);
    }

    private static Alert of(
            String id, AlertKind kind, State state, String subject, Diagnostic text, long atMillis, long endMillis) {
        return new Alert(
                id,
                kind,
                state,
                text.severity(),
                "",
                "",
                subject,
                text.what(),
                text.why(),
                text.next(),
                atMillis,
                endMillis,
                List.of());
    }

    /** To try a destination. */
    public static Alert test(String cluster, String node, long nowMillis) {
        return test(cluster, node, "somebody has typed 'ark alert test'", nowMillis);
    }

    public static Alert test(String cluster, String node, String why, long nowMillis) {
        var text = new Diagnostic(Severity.INFO, "this is a test message from " + node, why, "");
        return ended("test-" + nowMillis, AlertKind.TEST, node, text, nowMillis, nowMillis)
                .from(cluster, node);
    }

    /** One message for many, with the worst severity among them and the text of the newest. */
    public static Alert summary(List<Alert> alerts) {
        var last = alerts.getLast();
        var worst =
                alerts.stream().map(Alert::severity).max(Severity::compareTo).orElse(last.severity);
        var open = alerts.stream().anyMatch(alert -> alert.state == State.BEGUN);
        return new Alert(
                last.id + "-summary",
                AlertKind.SUMMARY,
                open ? State.BEGUN : State.ENDED,
                worst,
                last.cluster,
                last.node,
                last.cluster,
                alerts.size() + " alerts",
                "they came too fast for a message each",
                "ark history",
                alerts.getFirst().atMillis,
                open ? 0 : last.endMillis,
                alerts.subList(Math.max(0, alerts.size() - MOST_LISTED), alerts.size()));
    }

    public Alert from(String sendingCluster, String sendingNode) {
        return new Alert(
                id,
                kind,
                state,
                severity,
                sendingCluster,
                sendingNode,
                subject,
                what,
                why,
                next,
                atMillis,
                endMillis,
                alerts);
    }

    /** Its number in the message catalogue; empty if it has none. */
    public String number() {
        return MessageCatalogue.numberOf(why.isEmpty() ? what : what + ": " + why);
    }

    public String line() {
        return line(Language.ENGLISH);
    }

    /** One line for a person: how it stands, what it is, and why. The first word is the same in every language, for mail filters. */
    public String line(Language language) {
        return oneLine(label() + ": "
                + language.text(
                        why.isEmpty()
                                ? Message.unstructured(what)
                                : Message.of("{}: {}", Message.unstructured(what), Message.unstructured(why))));
    }

    /** The line with its number after it, as a summary lists it. */
    public String numberedLine(Language language) {
        return numbered(line(language));
    }

    public String text() {
        return text(Language.ENGLISH);
    }

    /**
     * The line with the cluster before it and the next command after it; that of a summary has all its alerts. The English text has no
     * number, because receivers of earlier versions compare it.
     */
    public String text(Language language) {
        var isJapanese = language == Language.JAPANESE;
        var text = new StringBuilder("[" + oneLine(cluster) + "] " + line(language));
        alerts.forEach(alert -> text.append('\n').append(isJapanese ? alert.numberedLine(language) : alert.line()));
        if (!next.isEmpty()) {
            var stop = isJapanese ? "。" : ". ";
            text.append(alerts.isEmpty() ? stop : "\n")
                    .append(language.text("Next: {}", Message.unstructured(oneLine(next))));
        }
        return isJapanese ? numbered(text.toString()) : text.toString();
    }

    private String numbered(String text) {
        var number = number();
        return number.isEmpty() ? text : text + " [" + number + "]";
    }

    private String label() {
        if (kind == AlertKind.TEST) {
            return "TEST";
        }
        var isSolved = state == State.ENDED && severity != Severity.INFO && kind != AlertKind.REQUEST;
        return isSolved ? "OK" : severity.name();
    }

    /** Names and reasons come from users and programs: a line break in them must not begin another line. */
    public static String oneLine(String text) {
        return text.replaceAll("[\\p{Cntrl}\\u2028\\u2029]+", " ").strip();
    }
}
