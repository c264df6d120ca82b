package io.genericark.node.alert;

import io.genericark.alert.NoticeId;
import io.genericark.node.alert.Incident.Topic;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The open incidents, and the last notices of finished ones until every destination has got them. For one thread. */
final class IncidentTable {
    private static final int MOST_SINGLE = 500;
    private static final int MOST_DELIVERED = 100;

    /** The most end notices that are kept. One is lost only if a destination stays unreachable while this many more incidents end. */
    private static final int MOST_ENDS = 2_000;

    private final SortedMap<String, Incident> open = new TreeMap<>();
    private final SortedMap<NoticeId, Notice> finished = new TreeMap<>();

    /** The last ends that every destination has got, for peers that have missed them. */
    private final Deque<Notice> delivered = new ArrayDeque<>();

    private static String name(Topic topic, String key) {
        return topic + " " + key;
    }

    List<Incident> open() {
        return List.copyOf(open.values());
    }

    List<Incident> open(Topic topic) {
        return open.values().stream()
                .filter(each -> each.subject().topic() == topic)
                .toList();
    }

    Optional<Incident> find(Topic topic, String key) {
        return Optional.ofNullable(open.get(name(topic, key)));
    }

    void put(Incident incident) {
        open.put(name(incident.subject().topic(), incident.subject().key()), incident);
    }

    void replaceAll(UnaryOperator<Incident> change) {
        open.replaceAll((name, incident) -> change.apply(incident));
    }

    /** Forgets an open incident without a notice. The caller adds the end notice if the incident was reported. */
    void remove(Incident incident) {
        open.remove(name(incident.subject().topic(), incident.subject().key()));
    }

    void add(Notice last) {
        finished.put(last.id(), last.due(Notice.AT_ONCE));
    }

    void addIfUnknown(Notice last) {
        finished.putIfAbsent(last.id(), last);
    }

    /**
     * Adds an end that a peer has seen, and this node may have missed. If this node has since ended the incident by itself,
     * the two notices become one.
     */
    void addMissed(Notice end) {
        var id = end.alert().id();
        var lasting =
                open.values().stream().filter(each -> each.id().equals(id)).findFirst();
        if (lasting.filter(each -> hasSeen(each, end.id())).isPresent()) {
            return;
        }
        lasting.ifPresent(this::remove);
        var own = lasting.map(Incident::end)
                .or(() -> finished.values().stream()
                        .filter(each -> each.alert().id().equals(id))
                        .findFirst());
        own.ifPresent(notice -> finished.remove(notice.id()));
        var audience = own.map(notice -> notice.audience().and(end.audience())).orElse(end.audience());
        add(end.with(own.orElse(end).alert()).with(audience));
    }

    /** Whether this node has seen the given end of the incident itself, or has seen the problem come back since. */
    private static boolean hasSeen(Incident incident, NoticeId end) {
        var own = incident.end();
        return incident.followedSince() < end.index()
                || incident.certainty() == Incident.Certainty.CONFIRMED
                || (own != null && own.id().equals(end));
    }

    /** The end of an incident, also for a while after its delivery. */
    Optional<Notice> endOf(String id) {
        return Stream.concat(finished.values().stream(), delivered.stream())
                .filter(notice -> notice.ends() != null && notice.alert().id().equals(id))
                .findFirst();
    }

    /** A peer has seen the incident open at this log index, so an earlier end was only a pause. */
    void reopen(String id, long index) {
        finished.headMap(new NoticeId(index + 1, Integer.MIN_VALUE))
                .values()
                .removeIf(end -> end.ends() != null && end.alert().id().equals(id));
    }

    List<Notice> finished() {
        return List.copyOf(finished.values());
    }

    void forget(Predicate<NoticeId> isDelivered) {
        for (var notice : finished()) {
            if (isDelivered.test(notice.id())) {
                finished.remove(notice.id());
                if (notice.ends() != null
                        && delivered.stream().noneMatch(each -> each.id().equals(notice.id()))) {
                    delivered.addFirst(notice);
                }
            }
        }
        while (delivered.size() > MOST_DELIVERED) {
            delivered.removeLast();
        }
    }

    /** Drops the oldest finished notices that exceed the limits. */
    void trim() {
        if (finished.size() > MOST_SINGLE) {
            trim(notice -> notice.ends() == null, MOST_SINGLE);
            trim(notice -> notice.ends() != null, MOST_ENDS);
        }
    }

    private void trim(Predicate<Notice> which, int most) {
        finished.values().stream()
                .filter(which)
                .map(Notice::id)
                .sorted(Comparator.reverseOrder())
                .skip(most)
                .toList()
                .forEach(finished::remove);
    }

    /**
     * All notices, in log order. A beginning with a guessed id is not due before a peer has corrected it, or this node has
     * confirmed it.
     */
    Collection<Notice> notices() {
        var all = new TreeMap<>(finished);
        for (var incident : open.values()) {
            var beginning = incident.beginning();
            all.put(
                    beginning.id(),
                    incident.certainty() == Incident.Certainty.GUESSED ? beginning.due(Long.MAX_VALUE) : beginning);
            if (incident.end() != null) {
                all.put(incident.end().id(), incident.end());
            }
        }
        return List.copyOf(all.values());
    }
}
