package io.genericark.core.rules;

import static io.genericark.core.StoredText.MARK;
import static io.genericark.core.StoredText.shortened;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.PersistentMap;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Preflights;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.Feature;
import io.genericark.core.state.StateSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Bounds what nodes report. A report is never refused for its size, because a failover may depend on it: its texts are shortened. A node that
 * compares its own text with the state's asks {@link StoredText#standsFor}, or it would report forever.
 *
 * <p>Every node holds the whole state in a small heap. Without this bound, kits that fail with long output could exhaust the memory of all
 * nodes at once. The shortening is part of the replicated step, so every replica keeps the same text.
 */
public final class ReportLimits {
    /** The bytes of an event, a reason or a note. */
    public static final int LONGEST_TEXT = 4_000;

    /** The bytes of all reports about resources, beyond which further texts get {@link #SHORT_TEXT}. */
    public static final int ALL_REPORTS = 512 * 1024;

    public static final int SHORT_TEXT = 120;

    /** The bytes of a list of problems that a node reports about itself. */
    public static final int LONGEST_LIST = 32 * 1024;

    private ReportLimits() {}

    /** Shortens what this command has changed, and visits nothing else. */
    public static void settle(ClusterTransaction tx) {
        if (!tx.has(Feature.STATE_LIMITS)) {
            return;
        }
        var isFull = StateSize.reports(tx.state()) > ALL_REPORTS;
        var most = isFull ? SHORT_TEXT : LONGEST_TEXT;
        tx.placements = changed(tx.placements, tx.before.placements(), placement -> within(placement, most));
        tx.states = changed(tx.states, tx.before.states(), nodes -> each(nodes, status -> within(status, most)));
        if (isFull) {
            tx.preflights = new Preflights(changed(
                    PersistentMap.copyOf(tx.preflights.problems()),
                    tx.before.preflights().problems(),
                    nodes -> each(nodes, ReportLimits::summary)));
        }
    }

    private static <V> PersistentMap<Tag, V> changed(
            PersistentMap<Tag, V> now, SortedMap<Tag, V> before, UnaryOperator<V> shorten) {
        var next = now;
        for (var tag : now.keysChangedSince(before)) {
            var value = now.get(tag);
            next = value == null ? next : next.with(tag, shorten.apply(value));
        }
        return next;
    }

    private static <K, V> SortedMap<K, V> each(SortedMap<K, V> map, UnaryOperator<V> shorten) {
        var next = new TreeMap<>(map);
        next.replaceAll((key, value) -> shorten.apply(value));
        return Collections.unmodifiableSortedMap(next);
    }

    private static Placement within(Placement placement, int most) {
        var release = placement.release();
        for (var blocked : placement.release().blocked().entrySet()) {
            release = release.blocked(blocked.getKey(), shortened(blocked.getValue(), most));
        }
        var move = placement.move();
        return placement
                .withMove(move == null ? null : move.withTexts(text -> shortened(text, most)))
                .withCause(shortened(placement.cause(), most))
                .withFailedOn(each(placement.failedOn(), why -> shortened(why, most)))
                .withRelease(release);
    }

    private static ResourceStatus within(ResourceStatus status, int most) {
        return new ResourceStatus(
                status.state(), shortened(status.remark(), most), status.epoch(), status.sinceMillis());
    }

    /** Reduces a list of problems to a short form of the worst one. */
    private static List<Diagnostic> summary(List<Diagnostic> problems) {
        var worst = worstFirst(problems).getFirst();
        if (problems.size() == 1 && (isSummary(problems) || StateSize.of(worst) <= 2 * SHORT_TEXT)) {
            return problems;
        }
        var why = shortened(worst.why(), SHORT_TEXT);
        return List.of(new Diagnostic(
                worst.severity(),
                cut(worst.title(), SHORT_TEXT),
                Message.unstructured(why.endsWith(MARK) ? why : why + MARK),
                Message.EMPTY));
    }

    private static boolean isSummary(List<Diagnostic> stored) {
        return stored.size() == 1
                && stored.getFirst().why().endsWith(MARK)
                && StateSize.of(stored.getFirst()) <= 3 * SHORT_TEXT;
    }

    /** Whether the state has only a summary of a preflight, and it is still true of what the node finds. */
    public static boolean summarizes(List<Diagnostic> stored, List<Diagnostic> found) {
        if (found.isEmpty() || !isSummary(stored)) {
            return false;
        }
        var worst = worstFirst(found).getFirst();
        return worst.severity() == stored.getFirst().severity()
                && StoredText.standsFor(stored.getFirst().what(), worst.what());
    }

    /** What a node reports of its own problems: all, or the worst ones that fit into {@link #LONGEST_LIST}. */
    public static List<Diagnostic> fitting(List<Diagnostic> problems) {
        if (problems.stream().mapToLong(StateSize::of).sum() <= LONGEST_LIST) {
            return problems;
        }
        var kept = new ArrayList<Diagnostic>();
        var left = (long) LONGEST_LIST;
        for (var each : worstFirst(problems)) {
            var problem = new Diagnostic(
                    each.severity(),
                    cut(each.title(), LONGEST_TEXT),
                    cut(each.reason(), LONGEST_TEXT),
                    cut(each.advice(), LONGEST_TEXT));
            left -= StateSize.of(problem);
            if (left >= 0) {
                kept.add(problem);
            }
        }
        return kept;
    }

    /** Shortens a part of a diagnostic. One with an id keeps it. */
    private static Message cut(Message part, int most) {
        if (!part.name().isEmpty()) {
            return shortened(part, most);
        }
        return StoredText.bytes(part.text()) <= most ? part : Message.dynamic(shortened(part.text(), most));
    }

    private static List<Diagnostic> worstFirst(List<Diagnostic> problems) {
        return problems.stream()
                .sorted(Comparator.comparing(Diagnostic::severity).reversed())
                .toList();
    }
}
