package io.genericark.core.health;

import io.genericark.core.Safeguard;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.HealthVerdict.Grade;
import io.genericark.core.state.NodeHealth;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns the results of a node's health checks into the verdicts that it reports: bad news quickly, good news slowly. So a check that flaps
 * neither moves a service back and forth nor fills the log.
 *
 * <pre>
 * verdict           condition                                               then
 * any               a check finds something worse, twice in a row           that
 * SICK              no check has confirmed it for a fifth of the hold time  RECOVERING
 * RECOVERING        no check has found the node sick for the hold time      what the checks find
 * ANNOUNCED         no check has confirmed it for a fifth of the hold time  HEALTHY
 * </pre>
 *
 * Each relapse within a day doubles the hold time. A check without a result changes no verdict, except that services stop leaving: RECOVERING
 * and ANNOUNCED last until the check that caused them answers or is removed. Times count from when the node has seen a verdict committed.
 *
 * <p>A sickness that another node has at the same time, such as a dead gateway, says little about this machine. It is no relapse, and each
 * step back takes a tenth of the hold time. That ends if the node hands a service over, so every move still lengthens the next hold.
 *
 * <p>No I/O and no clock; for one thread.
 */
public final class HealthFilter {
    private static final int STEPS_OF_HOLD = 5;
    private static final int STEPS_OF_SHARED_HOLD = 10;
    private static final int MOST_DOUBLINGS = 6;
    private static final long DAY_NANOS = 86_400_000_000_000L;
    private static final Comparator<HealthVerdict> WORST_LAST = Comparator.comparing(HealthVerdict::grade)
            .thenComparing(HealthVerdict::leaveMillis, Comparator.reverseOrder());

    private final long holdNanos;
    private final SortedMap<String, Result> results = new TreeMap<>();
    private long version = -1;
    private long seenNanos;
    private long quietSinceNanos;
    private long lastSickNanos;
    private int sicknesses;
    private Set<String> sickElsewhere = Set.of();
    private boolean isShared;

    /** @param verdict null when the check has no result */
    private record Result(@Nullable HealthVerdict verdict, boolean confirmed) {
        static final Result UNKNOWN = new Result(null, false);

        boolean is(Grade grade) {
            return verdict != null && verdict.grade() == grade;
        }
    }

    public HealthFilter(long holdNanos, Set<Safeguard> safeguards) {
        this.holdNanos = safeguards.contains(Safeguard.HEALTH_RETURNS_SLOWLY) ? holdNanos : 0;
    }

    /** Sets the checks that the node has now. */
    public void checks(Set<String> names) {
        results.keySet().retainAll(names);
        names.forEach(name -> results.putIfAbsent(name, Result.UNKNOWN));
    }

    public void found(String check, HealthVerdict verdict) {
        results.put(
                check,
                new Result(verdict, results.getOrDefault(check, Result.UNKNOWN).is(verdict.grade())));
    }

    public void foundNothing(String check) {
        results.put(check, Result.UNKNOWN);
    }

    /** Sets the checks by which other running nodes are sick now. */
    public void sickElsewhere(Set<String> checks) {
        sickElsewhere = new TreeSet<>(checks);
    }

    /** Advances the filter to this time. Returns the verdict to report instead of the committed one; empty when that stands. */
    public Optional<HealthVerdict> change(NodeHealth committed, long nowNanos) {
        follow(committed, nowNanos);
        var known = committed.verdict();
        var worst = results.values().stream()
                .filter(Result::confirmed)
                .map(result -> Objects.requireNonNull(result.verdict()))
                .max(WORST_LAST)
                .orElse(HealthVerdict.HEALTHY);
        if (worst.grade().compareTo(known.grade()) > 0) {
            return Optional.of(worst);
        }

        var wait = waitNanos(known.grade());
        if (worst.grade() == known.grade()) {
            quietSinceNanos = nowNanos;
            var hasChanged = !worst.check().equals(known.check()) || worst.leaveMillis() != known.leaveMillis();
            return hasChanged && nowNanos - seenNanos >= wait ? Optional.of(worst) : Optional.empty();
        }
        if (!committed.sick() && isInDoubt(known)) {
            quietSinceNanos = nowNanos;
            return Optional.empty();
        }
        return nowNanos - quietSinceNanos < wait
                ? Optional.empty()
                : Optional.of(committed.sick() ? known.recovering() : worst);
    }

    private long waitNanos(Grade grade) {
        if (isShared) {
            return holdNanos / STEPS_OF_SHARED_HOLD;
        }
        var hold = holdNanos << Math.clamp(sicknesses - 1, 0, MOST_DOUBLINGS);
        return grade == Grade.RECOVERING ? hold : hold / STEPS_OF_HOLD;
    }

    private void follow(NodeHealth committed, long nowNanos) {
        if (nowNanos - lastSickNanos >= DAY_NANOS) {
            sicknesses = 0;
        }
        if (committed.version() != version) {
            version = committed.version();
            seenNanos = nowNanos;
            quietSinceNanos = nowNanos;
            sicknesses += committed.sick() ? 1 : 0;
            isShared &= committed.grade() == Grade.RECOVERING;
        }
        var shares = !committed.grade().isFit()
                && committed.tried().isEmpty()
                && (isShared || sickElsewhere.contains(committed.verdict().check()));
        if (shares != isShared) {
            isShared = shares;
            sicknesses = Math.max(0, sicknesses + (shares ? -1 : 1));
        }
        if (committed.sick()) {
            lastSickNanos = nowNanos;
        }
    }

    private boolean isInDoubt(HealthVerdict known) {
        return Result.UNKNOWN.equals(results.get(known.check()))
                || results.values().stream().anyMatch(result -> result.is(Grade.SICK));
    }
}
