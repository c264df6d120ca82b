package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.guard.Answer;
import io.genericark.node.common.Ports;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Recent notices of the guard, for {@code NodeProblems}. Notices that differ only in numbers are one problem, which ends an hour after the
 * last of them. Thread-safe.
 */
final class GuardNotices {
    private static final long SHOWN_NANOS = 3_600_000_000_000L;
    private static final Pattern NUMBER = Pattern.compile("(?<!\\S)[0-9]+(?!\\S)");

    private record Entry(Diagnostic last, int times, long atNanos, Instant at) {
        Diagnostic problem() {
            var when = times == 1
                    ? Message.of("at {}; this problem ends an hour after that", at)
                    : Message.of("{} times, last at {}; this problem ends an hour after that", times, at);
            return new Diagnostic(
                    last.severity(),
                    last.title(),
                    last.reason().isEmpty() ? when : Message.of("{} ({})", last.reason(), when),
                    last.advice());
        }
    }

    private final Ports.Clocks clocks;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    GuardNotices(Ports.Clocks clocks) {
        this.clocks = clocks;
    }

    static Diagnostic problem(Answer.Notice notice) {
        var id = switch (notice.kind()) {
            case RELEASE_LATE -> MessageId.RELEASE_LATE;
            case END_OF_PROCESSES_LATE -> MessageId.END_OF_PROCESSES_LATE;
            case EARLIER_GUARD_RUNS -> MessageId.EARLIER_GUARD_RUNS;
            case STEPS_NOT_KEPT -> MessageId.STEPS_NOT_KEPT;
            case STEPS_REWRITTEN -> MessageId.STEPS_REWRITTEN;
            case WATCHDOG_UNUSABLE -> MessageId.WATCHDOG_UNUSABLE;
        };
        return Diagnostic.error(
                Message.of(id, notice.values().toArray()),
                Message.unstructured(notice.why()),
                Message.unstructured(notice.next()));
    }

    synchronized void add(Diagnostic notice) {
        forgetOld();
        var subject = NUMBER.matcher(notice.text()).replaceAll("");
        var before = entries.remove(subject);
        var at = Instant.ofEpochMilli(clocks.wallMillis()).truncatedTo(ChronoUnit.SECONDS);
        entries.put(subject, new Entry(notice, before == null ? 1 : before.times() + 1, clocks.bootNanos(), at));
    }

    synchronized List<Diagnostic> problems() {
        forgetOld();
        return entries.values().stream().map(Entry::problem).toList();
    }

    private void forgetOld() {
        long now = clocks.bootNanos();
        entries.values().removeIf(each -> now - each.atNanos() >= SHOWN_NANOS);
    }
}
