package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.Delivered;
import io.genericark.alert.Destination;
import io.genericark.alert.Letter;
import io.genericark.alert.Letter.Origin;
import io.genericark.alert.NoticeId;
import io.genericark.alert.Outbox;
import io.genericark.alert.Outbox.Box;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Keeps in the outbox what destinations have to get, and remembers what they have got. Level-triggered: a round compares notices, letters and
 * what was delivered, so that a crash at any moment loses nothing. For one thread; blocks on the disk.
 */
final class AlertQueue {
    private final Outbox outbox;
    private final Origin origin;
    private final UnaryOperator<Alert> signature;
    private final SortedMap<String, Delivered> delivered = new TreeMap<>();

    /** Whether the process that sends letters runs. Meanwhile none is withdrawn, because it may be under way. */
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

    SortedMap<String, Delivered> delivered() {
        return new TreeMap<>(delivered);
    }

    /** Another node has delivered these, or this one before it was started again. */
    void learn(SortedMap<String, Delivered> others) {
        others.forEach((name, theirs) -> delivered.merge(name, theirs, Delivered::and));
    }

    /** True when every destination has got this notice, or need not get it. */
    boolean isDone(NoticeId notice, List<Destination> destinations) {
        return destinations.stream().allMatch(each -> {
            var known = delivered.get(each.name());
            return known != null && known.includes(notice);
        });
    }

    /**
     * One round.
     *
     * @param from the log index after which a destination gets notices of which no node knows what it has got
     * @param index the log index up to which all notices are known
     */
    void round(
            List<Destination> destinations,
            Collection<Notice> notices,
            ToLongFunction<String> from,
            long index,
            long now,
            Sender sender)
            throws IOException {
        var waiting = new HashSet<>(outbox.list(Box.WAITING)); // first: a letter that is sent meanwhile is in both
        var names = destinations.stream().map(Destination::name).toList();
        delivered.keySet().retainAll(names);
        names.forEach(name -> delivered.putIfAbsent(name, Delivered.upTo(from.applyAsLong(name))));
        note(Box.SENT);
        note(Box.FAILED);
        var ended = new HashSet<NoticeId>();
        notices.forEach(notice -> {
            if (notice.ends() != null) {
                ended.add(notice.ends());
            }
        });
        for (var destination : destinations) {
            var turn = new Turn(destination, waiting, ended, now, sender);
            var known = Objects.requireNonNull(delivered.get(destination.name()));
            var oldest = index + 1;
            for (var notice : notices) {
                known = known.includes(notice.id()) ? known : turn.take(notice, known);
                if (!known.includes(notice.id())) {
                    oldest = Math.min(oldest, notice.id().index());
                }
            }
            delivered.put(destination.name(), known.and(Delivered.upTo(oldest - 1)));
        }
        if (sender == Sender.ENDED) {
            withdraw(this::isDelivered);
        }
    }

    /** Another node sends from now on. */
    void leaveToOthers(Sender sender) throws IOException {
        note(Box.SENT);
        note(Box.FAILED);
        if (sender == Sender.ENDED) {
            withdraw(letter -> true);
        }
    }

    private void note(Box box) throws IOException {
        var letters = outbox.list(box);
        for (var letter : letters) {
            if (letter.origin() == origin) {
                delivered.computeIfPresent(letter.destination(), (name, known) -> known.with(letter.notice()));
            }
        }
        outbox.trim(letters, box);
    }

    private boolean isDelivered(Letter letter) {
        var known = delivered.get(letter.destination());
        return known == null || known.includes(letter.notice());
    }

    private void withdraw(Predicate<Letter> which) throws IOException {
        for (var letter : outbox.list(Box.WAITING)) {
            if (letter.origin() == origin && which.test(letter)) {
                outbox.withdraw(letter);
            }
        }
    }

    /** One destination in one round. */
    private final class Turn {
        private final Destination destination;
        private final Set<Letter> waiting;
        private final Set<NoticeId> ended;
        private final long now;
        private final Sender sender;

        Turn(Destination destination, Set<Letter> waiting, Set<NoticeId> ended, long now, Sender sender) {
            this.destination = destination;
            this.waiting = waiting;
            this.ended = ended;
            this.now = now;
            this.sender = sender;
        }

        /** What the destination has got after this; the notice is in it unless it has to wait. */
        Delivered take(Notice notice, Delivered known) throws IOException {
            if (!destination.wants(notice.alert())) {
                return known.with(notice.id());
            }
            if (ended.contains(notice.id()) || notice.dueMillis() > now) {
                return known; // a beginning that is over waits for its end
            }
            var beginning = notice.ends();
            if (beginning == null || known.includes(beginning)) {
                put(notice);
                return known;
            }
            var letter = letter(beginning);
            if (waiting.contains(letter)) {
                if (sender == Sender.RUNNING) {
                    return known;
                }
                outbox.withdraw(letter);
            }
            var without = known.with(beginning);
            if (notice.receivers() == Notice.For.THOSE_WHO_KNOW) {
                return without.with(notice.id());
            }
            put(notice);
            return without;
        }

        private Letter letter(NoticeId notice) {
            return new Letter(origin, notice, destination.name());
        }

        private void put(Notice notice) throws IOException {
            var letter = letter(notice.id());
            if (!waiting.contains(letter)) {
                outbox.put(letter, signature.apply(notice.alert()));
            }
        }
    }
}
