package io.genericark.node.monitoring;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.protection.Protection;
import io.genericark.core.protection.Protections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples which services are not protected. It knows since when, and records the periods for the monthly report. Thread-safe; only {@link
 * #since} does not block on the disk.
 */
public final class ProtectionWatch implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ProtectionWatch.class);
    private static final long WRITE_EVERY_MILLIS = 60_000;

    /** A longer time between two samples is not recorded: the node stood still, or its clock has jumped. */
    private static final long LONGEST_STEP_MILLIS = 30_000;

    /** A service that is not protected before and after so long a gap, such as a reboot of this node, is taken to have stayed so. */
    private static final long LONGEST_GAP_MILLIS = 600_000;

    /** The most periods and names in one answer, because a node has little memory. */
    private static final int MOST_IN_ANSWER = 4_000;

    private final ProtectionFiles files;
    private final LongSupplier wallMillis;
    private volatile SortedMap<Tag, Long> since = Collections.emptySortedMap();
    private boolean isRestored;
    private long seenMillis;
    private @Nullable ProtectionPeriod open;
    private long writtenMillis;
    private String lastFailure = "";

    public ProtectionWatch(Path stateDir, LongSupplier wallMillis) {
        this.files = new ProtectionFiles(stateDir.resolve("protection"));
        this.wallMillis = wallMillis;
    }

    /** By the name of a service: since when it has not been protected. A verdict that is unknown in between changes nothing. */
    public SortedMap<Tag, Long> since() {
        return since;
    }

    /** @param known empty while this node has no quorum, and cannot know the state */
    public synchronized void sample(Optional<Protections> known) {
        var now = wallMillis.getAsLong();
        if (!isRestored) {
            isRestored = true;
            restore(now);
        }
        var next = known.map(verdicts -> new ProtectionPeriod(
                        now,
                        now,
                        named(verdicts, Protection.NotProtected.class),
                        named(verdicts, Protection.Unknown.class)))
                .orElse(null);
        if (next != null) {
            follow(next);
        }
        if (open != null && next != null && follows(open, now)) {
            open = open.until(now);
            if (open.hasSameServicesAs(next)
                    && ProtectionFiles.month(open.fromMillis()).equals(ProtectionFiles.month(now))) {
                if (now - writtenMillis >= WRITE_EVERY_MILLIS) {
                    write();
                }
                return;
            }
        }
        write();
        open = next;
        write();
    }

    private static boolean follows(ProtectionPeriod period, long now) {
        return now >= period.untilMillis() && now - period.untilMillis() <= LONGEST_STEP_MILLIS;
    }

    private static SortedSet<Tag> named(Protections verdicts, Class<? extends Protection> verdict) {
        var names = new TreeSet<Tag>();
        for (var service : verdicts.services().values()) {
            if (verdict.isInstance(service.verdict())) {
                names.add(service.name());
            }
        }
        return names;
    }

    private void restore(long now) {
        try {
            files.read(0, now, this::follow);
        } catch (IOException e) {
            LOG.warn("the record of protection cannot be read, so its times begin anew: {}", e.toString());
        }
    }

    private void follow(ProtectionPeriod period) {
        var next = new TreeMap<Tag, Long>();
        if (Math.abs(period.fromMillis() - seenMillis) <= LONGEST_GAP_MILLIS) {
            next.putAll(since);
        }
        next.keySet()
                .removeIf(name -> !period.notProtected().contains(name)
                        && !period.unknown().contains(name));
        period.notProtected().forEach(name -> next.putIfAbsent(name, period.fromMillis()));
        seenMillis = period.untilMillis();
        since = Collections.unmodifiableSortedMap(next);
    }

    private void write() {
        if (open == null) {
            return;
        }
        writtenMillis = open.untilMillis();
        try {
            files.write(open);
            lastFailure = "";
        } catch (IOException e) {
            if (!e.toString().equals(lastFailure)) {
                lastFailure = e.toString();
                LOG.warn(
                        "the protection of services is not recorded, so the report will call this time unknown: {}",
                        lastFailure);
            }
        }
    }

    /** The latest sample counts until now, so that a report of this month does not end with some unknown seconds. */
    public synchronized AdminReply answer(AdminRequest.ProtectionPeriods asked) {
        writeUntilNow();
        var page = new Page(asked.skip());
        try {
            files.read(asked.fromMillis(), asked.untilMillis(), page);
        } catch (IOException e) {
            return new AdminReply.Failed(
                    AdminReply.Failure.UNAVAILABLE,
                    Message.of("the record of protection cannot be read: {}", Message.of(e)));
        }
        return new AdminReply.RecordedProtection(page.periods, page.hasMore);
    }

    @Override
    public synchronized void close() {
        writeUntilNow();
    }

    private void writeUntilNow() {
        var now = wallMillis.getAsLong();
        if (open != null && follows(open, now)) {
            open = open.until(now);
        }
        write();
    }

    /** Collects the periods of one answer. */
    private static final class Page implements Consumer<ProtectionPeriod> {
        private final List<ProtectionPeriod> periods = new ArrayList<>();
        private int toSkip;
        private int size;
        private boolean hasMore;

        Page(int toSkip) {
            this.toSkip = toSkip;
        }

        @Override
        public void accept(ProtectionPeriod period) {
            if (toSkip > 0) {
                toSkip--;
            } else if (size >= MOST_IN_ANSWER) {
                hasMore = true;
            } else {
                periods.add(period);
                size += 1 + period.notProtected().size() + period.unknown().size();
            }
        }
    }
}
