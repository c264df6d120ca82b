package io.genericark.alert;

import io.genericark.codec.EarlierMessages;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import io.genericark.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * @param sequence how many beginnings of the incident came before this message; one is repeated when the incident gets worse
 * @param announced whether this destination has got the beginning of what ends
 * @param diagnostic {@code what}, {@code why} and {@code next} with their templates. The node's files have it, and receivers do not get it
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
        List<Alert> alerts,
        Outcome outcome,
        int sequence,
        boolean announced,
        Diagnostic diagnostic) {
    /** The most alerts that a summary lists. */
    static final int MOST_LISTED = 50;

    /** Whether the incident goes on. */
    public enum State {
        BEGUN,
        ENDED
    }

    /** How an incident has ended. */
    public enum Outcome {
        /** The incident is still open, or the alert is not about an incident. */
        NONE,
        /** What had failed works again. */
        RECOVERED,
        /** The incident needs no more attention, although nothing was repaired: an operator has stopped the service, for example. */
        CLOSED
    }

    /** Fills in the outcome and the diagnostic, which alerts in the outboxes of earlier versions lack. */
    public Alert {
        alerts = List.copyOf(alerts);
        outcome = Objects.requireNonNullElse(outcome, usualOutcome(kind, state, severity));
        diagnostic = Objects.requireNonNullElseGet(
                diagnostic,
                () -> new Diagnostic(
                        severity,
                        EarlierMessages.sentence(what),
                        Message.unstructured(why),
                        Message.unstructured(next)));
    }

    private static Outcome usualOutcome(AlertKind kind, State state, Severity severity) {
        return state == State.ENDED && severity != Severity.INFO && kind != AlertKind.REQUEST
                ? Outcome.RECOVERED
                : Outcome.NONE;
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
                List.of(),
                usualOutcome(kind, state, text.severity()),
                0,
                false,
                text);
    }

    /** The alert that {@code ark alert test} sends to try a destination. */
    public static Alert test(String cluster, String node, long nowMillis) {
        return test(cluster, node, Message.of("an operator has run 'ark alert test'"), nowMillis);
    }

    public static Alert test(String cluster, String node, Message why, long nowMillis) {
        var text = new Diagnostic(Severity.INFO, Message.of(MessageId.TEST_ALERT, node), why, Message.EMPTY);
        return ended("test-" + nowMillis, AlertKind.TEST, node, text, nowMillis, nowMillis)
                .from(cluster, node);
    }

    /** One message for many that came too fast. */
    public static Alert summary(List<Alert> alerts) {
        return summary(
                alerts,
                new Diagnostic(
                        worstOpen(alerts),
                        Message.of(MessageId.ALERT_SUMMARY, alerts.size()),
                        Message.of("they came too fast for a message each"),
                        Message.literal("ark history")));
    }

    /** One message for many that could not be delivered earlier. */
    static Alert backlog(List<Alert> alerts) {
        return summary(
                alerts,
                new Diagnostic(
                        worstOpen(alerts),
                        Message.of(MessageId.ALERT_SUMMARY, alerts.size()),
                        Message.of("they have waited because this destination was unreachable"),
                        Message.literal("ark history")));
    }

    /** Combines several alerts into one. Its state and outcome say how things stand after the last of them. */
    private static Alert summary(List<Alert> alerts, Diagnostic text) {
        var last = alerts.getLast();
        var isOpen = open(alerts).findAny().isPresent();
        var outcomes = alerts.stream().map(Alert::outcome).toList();
        var isRecovered = !isOpen && outcomes.contains(Outcome.RECOVERED) && !outcomes.contains(Outcome.CLOSED);
        return new Alert(
                last.id + "-summary",
                AlertKind.SUMMARY,
                isOpen ? State.BEGUN : State.ENDED,
                text.severity(),
                last.cluster,
                last.node,
                last.cluster,
                text.what(),
                text.why(),
                text.next(),
                alerts.getFirst().atMillis,
                isOpen ? 0 : last.endMillis,
                listed(alerts),
                isRecovered ? Outcome.RECOVERED : Outcome.NONE,
                last.state == State.ENDED ? last.sequence + 1 : last.sequence,
                false,
                text);
    }

    private static Stream<Alert> open(List<Alert> alerts) {
        var ended = alerts.stream()
                .filter(each -> each.state == State.ENDED)
                .map(Alert::id)
                .collect(Collectors.toSet());
        return alerts.stream().filter(each -> !ended.contains(each.id));
    }

    private static Severity worstOpen(List<Alert> alerts) {
        return open(alerts).map(Alert::severity).max(Severity::compareTo).orElse(Severity.INFO);
    }

    /** The alerts that a summary lists. If there are too many, the oldest of those that neither begin nor end an incident are left out. */
    private static List<Alert> listed(List<Alert> alerts) {
        var listed = new ArrayList<Alert>();
        var excess = alerts.size() - MOST_LISTED;
        for (var alert : alerts) {
            if (excess > 0 && !alert.hasCounterpart()) {
                excess--;
            } else {
                listed.add(alert);
            }
        }
        return listed;
    }

    /** Whether the alert is the beginning of an incident, or the end of one that had a beginning. */
    boolean hasCounterpart() {
        return state == State.BEGUN || sequence > 0;
    }

    /** A key for deduplication: it is the same for a repeated delivery, and differs for each message of an incident. */
    public String messageKey() {
        var key = id + "-" + state.name().toLowerCase(Locale.ROOT);
        return state == State.BEGUN && sequence > 0 ? key + "-" + sequence : key;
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
                alerts,
                outcome,
                sequence,
                announced,
                diagnostic);
    }

    /** A copy that belongs to the given incident, which has begun {@code beginnings} times before. */
    public Alert partOf(String incident, int beginnings) {
        return with(incident, kind, outcome, beginnings, announced);
    }

    /** A copy with another kind: the one under which a destination was told of the incident. */
    public Alert as(AlertKind known) {
        return with(id, known, outcome, sequence, announced);
    }

    public Alert with(Outcome result) {
        return with(id, kind, result, sequence, announced);
    }

    /** A copy for a destination that has already received the incident's beginning. */
    public Alert afterBeginning() {
        return with(id, kind, outcome, sequence, true);
    }

    private Alert with(String newId, AlertKind newKind, Outcome newOutcome, int newSequence, boolean newAnnounced) {
        return new Alert(
                newId,
                newKind,
                state,
                severity,
                cluster,
                node,
                subject,
                what,
                why,
                next,
                atMillis,
                endMillis,
                alerts,
                newOutcome,
                newSequence,
                newAnnounced,
                diagnostic);
    }

    /** The alert's number in the message catalogue; empty if it has none. */
    public String number() {
        return MessageCatalogue.numberOf(diagnostic.statement());
    }

    public String line() {
        return line(Language.ENGLISH);
    }

    /** One line for a person: how it stands, what it is, and why. The first word is the same in every language, for mail filters. */
    public String line(Language language) {
        return oneLine(label() + ": " + language.text(diagnostic.statement()));
    }

    /** The alert's line with its message number after it, as a summary lists it. */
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
            text.append(alerts.isEmpty() ? stop : "\n").append(language.text("Next: {}", advice(language)));
        }
        return isJapanese ? numbered(text.toString()) : text.toString();
    }

    /** What to do next, on one line; may be empty. */
    public String advice(Language language) {
        return oneLine(language.text(diagnostic.advice()));
    }

    private String numbered(String text) {
        var number = number();
        return number.isEmpty() ? text : text + " [" + number + "]";
    }

    private String label() {
        if (kind == AlertKind.TEST) {
            return "TEST";
        }
        return switch (outcome) {
            case RECOVERED -> "OK";
            case CLOSED -> Severity.INFO.name();
            case NONE -> severity.name();
        };
    }

    /** Names and reasons come from users and programs: they must not begin another line, or control a terminal. */
    public static String oneLine(String text) {
        return Printable.of(text).strip();
    }
}
