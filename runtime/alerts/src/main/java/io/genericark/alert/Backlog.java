package io.genericark.alert;

import io.genericark.alert.Outbox.Box;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** What waits in the outbox for one destination: which message is next, and what follows from an attempt. Blocks on the disk. */
public record Backlog(Outbox outbox, Destination destination) {
    private static final long GIVE_UP_MILLIS = 86_400_000;

    /** When this many alerts wait for a destination that people read, they are combined into one message. */
    private static final int STORM = 6;

    /** After this many failures in a row, alerts are no longer tried in order: the receiver may be refusing the first one itself. */
    private static final int FAILURES_IN_ORDER = 3;

    /** An entry with its content. */
    public record Waiting(OutboxEntry entry, Alert alert) {}

    /** One message, and the entries that it stands for. */
    public record Batch(Alert message, List<Waiting> parts) {}

    /** The next message to send, which is one alert or a summary of several; empty when nothing waits. */
    public Optional<Batch> next(long now) throws IOException {
        var waiting = read();
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        var attempts = outbox.attempts(destination.name());
        var together = destination.isForPeople() && (waiting.size() >= STORM || attempts.isBusy(now));
        var parts = together ? forOneSummary(waiting) : List.of(single(waiting, attempts, now));
        var alerts = parts.stream().map(Waiting::alert).toList();
        if (alerts.size() == 1) {
            return Optional.of(new Batch(alerts.getFirst(), parts));
        }
        return Optional.of(new Batch(attempts.failures() > 0 ? Alert.backlog(alerts) : Alert.summary(alerts), parts));
    }

    /**
     * The waiting alerts that fit into one summary. It must list every beginning and its end, so further ones wait for the
     * next summary.
     */
    private static List<Waiting> forOneSummary(List<Waiting> waiting) {
        var parts = new ArrayList<Waiting>();
        var listed = 0;
        for (var each : waiting) {
            if (each.alert().hasCounterpart() && ++listed > Alert.MOST_LISTED) {
                break;
            }
            parts.add(each);
        }
        return parts;
    }

    /**
     * The next single alert, normally the oldest. While attempts keep failing, each subject gets a turn, and after a day
     * each incident, so that a message that is always refused does not hold up the others.
     */
    private static Waiting single(List<Waiting> waiting, Attempts attempts, long now) {
        if (attempts.failures() < FAILURES_IN_ORDER) {
            return waiting.getFirst();
        }
        Function<Alert, String> keepsOrder = isOverdue(attempts, now) ? Alert::id : Alert::subject;
        var seen = new HashSet<String>();
        var heads = waiting.stream()
                .filter(each -> seen.add(keepsOrder.apply(each.alert())))
                .toList();
        return heads.get(attempts.failures() % heads.size());
    }

    private static boolean isOverdue(Attempts attempts, long now) {
        return attempts.failures() > 0 && now - attempts.failingSinceMillis() > GIVE_UP_MILLIS;
    }

    /**
     * Takes note of an attempt. After a day of failures its alerts are given up, except the ends for which the receiver may be waiting.
     *
     * @param result one of the methods of {@link Attempts}
     */
    public void attempted(Batch batch, UnaryOperator<Attempts> result, long now) throws IOException {
        var after = result.apply(outbox.attempts(destination.name()));
        for (var part : batch.parts()) {
            var isAwaited =
                    part.alert().state() == Alert.State.ENDED && part.alert().hasCounterpart();
            if (after.failures() == 0) {
                outbox.done(part.entry(), Box.SENT);
            } else if (isOverdue(after, now) && !isAwaited) {
                outbox.done(part.entry(), Box.FAILED);
            }
        }
        outbox.save(destination.name(), destination.isForPeople() ? after : after.unthrottled());
    }

    private List<Waiting> read() throws IOException {
        var waiting = new ArrayList<Waiting>();
        for (var entry : outbox.list(Box.WAITING)) {
            if (entry.destination().equals(destination.name())) {
                var alert = outbox.read(entry, Box.WAITING);
                if (alert.isPresent()) {
                    waiting.add(new Waiting(entry, alert.get()));
                } else {
                    outbox.done(entry, Box.FAILED); // damaged
                }
            }
        }
        return waiting;
    }
}
