package io.genericark.aws;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Change.Necessity;
import io.genericark.aws.calls.AwsErrors;
import io.genericark.aws.calls.Parallel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tracks and reports the targets written by one action. For one thread. */
final class TargetProgress {

    private static final List<Kind> GRAVEST_FIRST =
            List.of(Kind.INDETERMINATE, Kind.BROKEN, Kind.DENIED, Kind.TRANSIENT);

    private final int most;
    private final Set<String> wanted = new LinkedHashSet<>();
    private final Set<String> written = new HashSet<>();
    private final Map<String, KitException> failed = new HashMap<>();
    private final Map<String, Integer> made = new HashMap<>();

    /** @param most the most writes to one target, without those that are throttled */
    TargetProgress(int most) {
        this.most = most;
    }

    /** Adds these to the changes that the action has to make. */
    void want(Collection<? extends Change> changes) {
        changes.forEach(change -> wanted.add(change.step().target()));
    }

    /** Records an attempt: why it failed, or that it succeeded. */
    void record(String target, Optional<KitException> failure) {
        if (failure.filter(AwsErrors::isThrottled).isEmpty()) {
            made.merge(target, 1, Integer::sum);
        }
        if (failure.isPresent()) {
            failed.put(target, failure.get());
        } else {
            written.add(target);
            failed.remove(target);
        }
    }

    boolean isWritten(String target) {
        return written.contains(target);
    }

    boolean isFailed(String target) {
        return failed.containsKey(target);
    }

    /** Why the last attempt failed; empty if there was none or it succeeded. */
    Optional<KitException> failure(String target) {
        return Optional.ofNullable(failed.get(target));
    }

    /** Whether a change may still be written. */
    boolean isOpen(Change change) {
        String target = change.step().target();
        return !written.contains(target) && !isLeft(target);
    }

    /** Whether a target is not retried: it was refused, or reached its limit of attempts. */
    boolean isLeft(String target) {
        return failure(target)
                .filter(failure -> failure.kind() == Kind.DENIED
                        || failure.kind() == Kind.BROKEN
                        || made.getOrDefault(target, 0) >= most)
                .isPresent();
    }

    /** What has been written, or may have been. */
    Set<String> sent() {
        Set<String> sent = new TreeSet<>(written);
        failed.forEach((target, failure) -> {
            if (failure.kind() == Kind.INDETERMINATE) {
                sent.add(target);
            }
        });
        return sent;
    }

    /** Describes what is done and what is missing, with the reasons that keep the resource out of service. */
    KitException missing(List<? extends Change> open) {
        List<KitException> reasons = reasons(open, change -> change.necessity() != Necessity.DEFERRABLE);
        KitException worst = reasons.stream()
                .min(Comparator.comparingInt(reason -> GRAVEST_FIRST.indexOf(reason.kind())))
                .orElseThrow();
        return new KitException(
                worst.kind(),
                "%d of %d changes are in place".formatted(wanted.size() - targets(open), wanted.size()),
                "missing: " + describe(reasons),
                worst.next(),
                worst);
    }

    /** The warnings about the changes that a plan still has when its action succeeds. */
    List<String> warnings(List<? extends Change> open) {
        List<String> warnings = new ArrayList<>();
        var unwritten = open.stream()
                .filter(change -> !isWritten(change.step().target()))
                .toList();
        if (!unwritten.isEmpty()) {
            warnings.add(pending(unwritten));
        }
        if (unwritten.size() < open.size()) {
            warnings.add("AWS has accepted the change of "
                    + open.stream()
                            .map(change -> change.step().target())
                            .filter(this::isWritten)
                            .collect(Collectors.joining(", "))
                    + ", but does not show it yet. Next: nothing; if this stays, find out what else writes it");
        }
        return warnings;
    }

    private String pending(List<? extends Change> open) {
        List<KitException> reasons = reasons(open, change -> true);
        String next = reasons.stream()
                .filter(reason -> reason.kind() == Kind.DENIED || reason.kind() == Kind.BROKEN)
                .map(KitException::next)
                .filter(step -> !step.isEmpty())
                .findFirst()
                .orElse("nothing");
        return "in service on this node; %d of %d changes pending: ".formatted(targets(open), wanted.size())
                + describe(reasons)
                + ". Next: " + next + "; they are retried automatically";
    }

    private List<KitException> reasons(List<? extends Change> open, Predicate<Change> which) {
        Set<String> targets = new HashSet<>();
        List<KitException> reasons = new ArrayList<>();
        for (Change change : open) {
            if (which.test(change) && targets.add(change.step().target())) {
                reasons.add(failed.getOrDefault(change.step().target(), unshown(change)));
            }
        }
        return reasons;
    }

    private KitException unshown(Change change) {
        String target = change.step().target();
        return written.contains(target)
                ? new KitException(
                        Kind.BROKEN,
                        target + " was written, but the change is not visible",
                        change.step().why(),
                        "find out what else writes it")
                : new KitException(Kind.TRANSIENT, target + " was not written", Parallel.TIME_IS_UP, "");
    }

    private static String describe(List<KitException> reasons) {
        return Reasons.byCause(reasons).stream()
                .map(reason -> reason.what() + ": " + reason.why())
                .collect(Collectors.joining("; "));
    }

    private static int targets(List<? extends Change> changes) {
        return (int) changes.stream()
                .map(change -> change.step().target())
                .distinct()
                .count();
    }
}
