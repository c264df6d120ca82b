package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.NoticeId;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the problems of the cluster into notices: one when a problem has lasted, and one when it has been gone for as long. The return of a
 * lost node is a notice at once. No I/O and no clock; for one thread.
 */
final class ProblemNotices {
    private final SortedMap<NoticeId, Notice> notices;
    private final SortedMap<String, Lasting> lasting = new TreeMap<>();

    /** @param end the notice of its end; null while it lasts */
    private record Lasting(
            Problem problem, Notice begin, @Nullable Notice end) {}

    /** @param notices where new ones are put */
    ProblemNotices(SortedMap<NoticeId, Notice> notices) {
        this.notices = notices;
    }

    /**
     * Follows the state after a command.
     *
     * @param told resources whose outage has an alert already, as a failover or recovery
     */
    void follow(ClusterState state, Set<String> told, long atMillis, long now) {
        var present = new TreeMap<String, Problem>();
        ClusterProblems.of(state).forEach(problem -> present.putIfAbsent(problem.key(), problem));
        present.forEach((key, problem) -> {
            var known = lasting.get(key);
            if (known != null) {
                goesOn(known, problem);
            } else if (problem.kind() != Problem.Kind.OUTAGE || !told.contains(problem.subject())) {

                var id = NoticeId.of(state.index(), "begin " + key);
                var begin = beginning(id, problem, atMillis, now + delay(problem));
                notices.put(id, begin);
                lasting.put(key, new Lasting(problem, begin, null));
            }
        });
        for (var known : List.copyOf(lasting.values())) {
            if (known.end() == null && !present.containsKey(known.problem().key())) {
                over(known, state, atMillis, now);
            }
        }
    }

    /**
     * A finding that comes and goes is one problem; two short switchovers or restarts are none. The log's times count too, because a node that
     * applies the log again sees beginning and end at once.
     */
    private static boolean wasBrief(Lasting known, long atMillis, long now) {
        var kind = known.problem().kind();
        return (kind == Problem.Kind.OUTAGE || kind == Problem.Kind.STATE)
                && now < known.begin().dueMillis()
                && atMillis - known.begin().alert().atMillis() < Incidents.WARNING_MILLIS;
    }

    /** The alert says what is true by now. */
    private void goesOn(Lasting known, Problem problem) {
        if (known.end() != null) {
            notices.remove(known.end().id());
        }
        var first = known.begin();
        var begin = beginning(first.id(), problem, first.alert().atMillis(), first.dueMillis());
        notices.replace(begin.id(), begin);
        lasting.put(problem.key(), new Lasting(problem, begin, null));
    }

    private static Notice beginning(NoticeId id, Problem problem, long atMillis, long dueMillis) {
        var kind = isLoss(problem) ? AlertKind.LOST_NODE : AlertKind.WARNING;
        return Notice.beginning(
                        id,
                        Alert.begun(id.toString(), kind, problem.subject(), problem.diagnostic(), atMillis),
                        dueMillis)
                .concerning(problem);
    }

    private void over(Lasting known, ClusterState state, long atMillis, long now) {
        var problem = known.problem();
        if (wasBrief(known, atMillis, now)) {
            notices.remove(known.begin().id());
            lasting.remove(problem.key());
            return;
        }
        var begun = known.begin().alert();
        var text = ending(problem, state, Span.text(begun.atMillis(), atMillis));
        var end = new Notice(
                        NoticeId.of(state.index(), "end " + problem.key()),
                        Alert.ended(begun.id(), begun.kind(), begun.subject(), text, begun.atMillis(), atMillis),
                        known.begin().id(),
                        isLoss(problem) ? Notice.For.ALL : Notice.For.THOSE_WHO_KNOW,
                        isLoss(problem) ? now : now + Incidents.WARNING_MILLIS)
                .concerning(problem);
        notices.put(end.id(), end);
        lasting.put(problem.key(), new Lasting(problem, known.begin(), end));
    }

    private static Diagnostic ending(Problem problem, ClusterState state, String lasted) {
        if (!isLoss(problem)) {
            return new Diagnostic(problem.severity(), "over after " + lasted + ": " + problem.what(), "", "");
        }
        var node = problem.subject();
        return Diagnostic.error(
                state.nodes().containsKey(new NodeId(node))
                        ? node + " is back after " + lasted
                        : node + ", which was lost, is no node of the cluster any more",
                "",
                "ark node list");
    }

    private static long delay(Problem problem) {
        return isLoss(problem) ? Incidents.SHORT_MILLIS : Incidents.WARNING_MILLIS;
    }

    private static boolean isLoss(Problem problem) {
        return problem.kind() == Problem.Kind.LOST_NODE;
    }

    /** Forgets the problems whose end is due. */
    void expire(long now) {
        lasting.values().removeIf(each -> each.end() != null && each.end().dueMillis() <= now);
    }

    /** The beginnings of the problems that last. */
    Stream<Notice> beginnings() {
        return lasting.values().stream().filter(each -> each.end() == null).map(Lasting::begin);
    }
}
