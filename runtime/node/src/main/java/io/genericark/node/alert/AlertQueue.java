package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.DeliveryProgress;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.alert.Outbox;
import io.genericark.alert.Outbox.Box;
import io.genericark.alert.OutboxEntry;
import io.genericark.alert.OutboxEntry.Origin;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Keeps in the outbox what destinations have to get, and remembers what they have got. Level-triggered: a tick compares notices, entries and
 * what was delivered, so that a crash at any moment loses nothing. For one thread; blocks on the disk.
 */
final class AlertQueue {
    private final Outbox outbox;
    private final Origin origin;
    private final UnaryOperator<Alert> signature;
    private final SortedMap<String, DeliveryProgress> delivered = new TreeMap<>();

    /** Whether the process that sends entries runs. Meanwhile none is withdrawn, because it may be under way. */
    enum Sender {
        RUNNING,
        ENDED
    }

    /** @param signature adds who sends an alert */
    AlertQueue(Outbox outbox, Origin origin, UnaryOperator<Alert> signature) {
        this.outbox = outbox;
        this.origin = origin;
        this.signature = signature;
    }

    SortedMap<String, DeliveryProgress> delivered() {
        return new TreeMap<>(delivered);
    }

    /** Merges in what each destination has already received from another node, or from this one before its restart. */
    void learn(SortedMap<String, DeliveryProgress> others) {
        others.forEach((name, theirs) -> delivered.merge(name, theirs, DeliveryProgress::and));
    }

    /** Whether every destination has received this notice, or does not need it. */
    boolean isDone(NoticeId notice, List<Destination> destinations) {
        return destinations.stream().allMatch(each -> {
            var known = delivered.get(each.name());
            return known != null && known.includes(notice);
        });
    }

    /**
     * One tick.
     *
     * @param first what a destination does not need, if no node knows what it has got
     * @param index the log index up to which all notices are known
     */
    void tick(
            List<Destination> destinations,
            Collection<Notice> notices,
            Function<String, DeliveryProgress> first,
            long index,
            long now,
            Sender sender)
            throws IOException {
        var waiting = new HashSet<>(outbox.list(Box.WAITING)); // first: an entry that is sent meanwhile is in both
        var names = destinations.stream().map(Destination::name).toList();
        delivered.keySet().retainAll(names);
        names.forEach(name -> delivered.computeIfAbsent(name, first));
        note(Box.SENT);
        note(Box.FAILED);
        var ended = new HashSet<NoticeId>();
        notices.forEach(notice -> {
            if (notice.ends() != null) {
                ended.add(notice.ends().id());
            }
        });
        for (var destination : destinations) {
            var turn = new Turn(destination, waiting, ended, now, sender);
            var known = Objects.requireNonNull(delivered.get(destination.name()));
            var oldest = index + 1;
            for (var notice : notices) {
                known = known.includes(notice.id()) ? known : turn.take(notice, known);
                var beginning =
                        notice.ends() == null ? notice.id() : notice.ends().id();
                if (known.includes(notice.id())) {
                    known = known.with(beginning); // only now, so that a successor knows whether it has arrived
                } else {
                    oldest = Math.min(oldest, (known.includes(beginning) ? notice.id() : beginning).index());
                }
            }
            delivered.put(destination.name(), known.and(DeliveryProgress.upTo(oldest - 1)));
        }
        if (sender == Sender.ENDED) {
            withdraw(this::isDelivered);
        }
    }

    /** Hands the sending over to another node: records what was delivered, and withdraws the rest once the sender process has ended. */
    void leaveToOthers(Sender sender) throws IOException {
        note(Box.SENT);
        note(Box.FAILED);
        if (sender == Sender.ENDED) {
            withdrawAll();
        }
    }

    /**
     * Withdraws all waiting alerts. They are derived again when this node is the sender; meanwhile another node may end
     * their incidents.
     */
    void withdrawAll() throws IOException {
        withdraw(entry -> true);
    }

    private void note(Box box) throws IOException {
        var entries = outbox.list(box);
        for (var entry : entries) {
            if (entry.origin() == origin) {
                delivered.computeIfPresent(entry.destination(), (name, known) -> known.with(entry.notice()));
            }
        }
        outbox.trim(entries, box);
    }

    private boolean isDelivered(OutboxEntry entry) {
        var known = delivered.get(entry.destination());
        return known == null || known.includes(entry.notice());
    }

    private void withdraw(Predicate<OutboxEntry> which) throws IOException {
        for (var entry : outbox.list(Box.WAITING)) {
            if (entry.origin() == origin && which.test(entry)) {
                outbox.withdraw(entry);
            }
        }
    }

    /** Queues the notices that are due for one destination in one tick. */
    private final class Turn {
        private final Destination destination;
        private final Set<OutboxEntry> waiting;
        private final Set<NoticeId> ended;
        private final long now;
        private final Sender sender;

        Turn(Destination destination, Set<OutboxEntry> waiting, Set<NoticeId> ended, long now, Sender sender) {
            this.destination = destination;
            this.waiting = waiting;
            this.ended = ended;
            this.now = now;
            this.sender = sender;
        }

        /** Handles one notice and returns the destination's new progress, which includes the notice unless that has to wait. */
        DeliveryProgress take(Notice notice, DeliveryProgress known) throws IOException {
            if (ended.contains(notice.id()) || notice.dueMillis() > now) {
                return known; // a beginning that is over waits for its end
            }
            var kind = notice.audience().kindFor(destination);
            if (kind.isEmpty()) {
                return known.with(notice.id());
            }
            var alert = notice.alert().as(kind.get());
            var beginning = notice.ends();
            if (beginning != null && known.includes(beginning.id())) {
                alert = beginning.audience().kindFor(destination).isPresent() ? alert.afterBeginning() : alert;
            } else if (beginning != null && sender == Sender.ENDED && waiting.contains(entry(beginning.id()))) {
                outbox.withdraw(entry(beginning.id()));
            }
            if (!waiting.contains(entry(notice.id()))) {
                outbox.put(entry(notice.id()), signature.apply(alert));
            }
            return known;
        }

        private OutboxEntry entry(NoticeId notice) {
            return new OutboxEntry(origin, notice, destination.name());
        }
    }
}
