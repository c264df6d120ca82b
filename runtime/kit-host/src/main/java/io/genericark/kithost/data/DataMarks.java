package io.genericark.kithost.data;

import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kitclient.protocol.MarkFacts;
import io.genericark.kitclient.protocol.WrittenMark;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Checks and renews the marks of this node's resources. Thread-safe; blocks for the time of a check.
 *
 * <p>A running service gets a new mark at each {@link #RENEWAL}, and the log gets the one before. So a copy of the data is refused after two
 * renewals at the latest, and storage that replicates with a delay of less than one is not.
 */
public final class DataMarks {
    static final Duration RENEWAL = Duration.ofSeconds(90);

    /** Stands in the log for a first mark that could not be written. */
    private static final WrittenMark UNWRITTEN = new WrittenMark("unwritten", "/");

    private final LongSupplier nanoTime;
    private final Map<String, Renewal> renewals = new ConcurrentHashMap<>();

    /** The resource of an action. */
    public record Subject(String tag, String node, long epoch, MarkFacts facts, MarkFile file) {
        private Optional<Mark> recorded() {
            return facts.recorded().flatMap(mark -> Mark.parse(mark.text()));
        }
    }

    /** @param durable empty if no mark could be written under this epoch */
    private record Renewal(long epoch, long atNanos, Optional<WrittenMark> durable) {}

    public DataMarks(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Why the resource must not start on this node's data; empty if it may. The severity is {@code ABSENT} if the directory is on another
     * file system than it was for the last owner, so that a disk may be missing.
     */
    public static Optional<Finding> objection(Subject subject) throws IOException, InterruptedException {
        Mark recorded = subject.recorded().orElse(null);
        if (recorded == null || subject.facts().isAccepted()) {
            return Optional.empty();
        }
        MarkFile.Found found = subject.file().read();
        if (found.mark().filter(mark -> mark.continues(recorded)).isPresent()) {
            return Optional.of(new Finding(
                            Severity.ERROR,
                            subject.file().directory() + " is read-only",
                            "the service could not write its data",
                            "mount " + found.mountPoint() + " for writing; dmesg shows errors of its disk"))
                    .filter(_ -> !found.isWritable());
        }
        String mountPoint = subject.facts().recorded().orElseThrow().mountPoint();
        boolean isMounted = found.mountPoint().equals(mountPoint);
        String why = found.mark()
                .map(mark -> mark.series().equals(recorded.series()) ? "it is an older copy" : "it is other data")
                .orElse("it lacks the file ark-mark");
        return Optional.of(new Finding(
                isMounted ? Severity.ERROR : Severity.ABSENT,
                subject.file().directory() + " is not the data that its last owner wrote",
                isMounted ? why : why + "; " + mountPoint + " may not be mounted, where that owner had it",
                "keep the data on a disk that moves with the service, or replicate it. To give up the last owner's writes,"
                        + " as for a backup: ark data accept " + subject.tag() + " " + subject.node()
                        + ". For independent copies: ark resource set " + subject.tag() + " --policy data-origin=any"));
    }

    /** Why a standby cannot be relied on. Data that has never been marked is still started, because not even its owner could prove anything. */
    public static Optional<Finding> doubt(Subject subject) throws IOException, InterruptedException {
        if (subject.facts().recorded().filter(UNWRITTEN::equals).isEmpty()) {
            return objection(subject);
        }
        return Optional.of(new Finding(
                Severity.ERROR,
                "nothing proves that " + subject.file().directory() + " is the data of its last owner",
                "that owner could not write the file ark-mark",
                "ark logs " + subject.tag() + ". To do without a proof: ark resource set " + subject.tag()
                        + " --policy data-origin=any"));
    }

    /** What the log should have after a mark could not be written. An earlier mark still keeps the service off foreign data. */
    public static Optional<WrittenMark> failure(Subject subject) {
        return subject.recorded().isPresent() ? Optional.empty() : Optional.of(UNWRITTEN);
    }

    /** Marks the data on which the service has started, so that all earlier copies are refused from now on. */
    public Optional<WrittenMark> afterStart(Subject subject) throws IOException, InterruptedException {
        renewals.remove(subject.tag());
        return renew(subject, Optional.empty(), true);
    }

    /** The data of a healthy service is what its owner wrote, whatever mark it has. Returns the mark that the log should have. */
    public Optional<WrittenMark> afterCheck(Subject subject) throws IOException, InterruptedException {
        Optional<Renewal> last =
                Optional.ofNullable(renewals.get(subject.tag())).filter(it -> it.epoch() == subject.epoch());
        Optional<WrittenMark> durable = last.flatMap(Renewal::durable);
        boolean isDue = last.filter(it -> nanoTime.getAsLong() - it.atNanos() < RENEWAL.toNanos())
                .isEmpty();
        return isDue ? renew(subject, durable, false) : durable;
    }

    /** A failure is not repeated before the next renewal, because each attempt may leave a process that hangs. */
    private Optional<WrittenMark> renew(Subject subject, Optional<WrittenMark> before, boolean isStart)
            throws IOException, InterruptedException {
        renewals.put(subject.tag(), new Renewal(subject.epoch(), nanoTime.getAsLong(), before));
        MarkFile.Found found = subject.file().read();
        Optional<Mark> recorded = subject.recorded();
        Mark next = Mark.next(
                found.mark(), recorded, subject.epoch(), UUID.randomUUID().toString());
        Optional<Mark> replaced = found.mark()
                .filter(mark -> !isStart && recorded.filter(mark::continues).isPresent());
        if (replaced.isPresent()) {
            subject.file().write(next);
        } else {
            subject.file().writeDurably(next);
        }
        var durable = Optional.of(new WrittenMark(replaced.orElse(next).text(), found.mountPoint()));
        renewals.put(subject.tag(), new Renewal(subject.epoch(), nanoTime.getAsLong(), durable));
        return durable;
    }
}
