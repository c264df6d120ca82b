package io.genericark.history;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.HistoryMachine;
import io.genericark.core.history.HistoryUpdate;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.core.history.OperationResult;
import io.genericark.process.Threads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the log and keeps its operations. Thread-safe; {@link #applied} never waits for the disk. Operations are derived when they
 * are written or read, so that this work does not delay a switchover.
 *
 * <p>After a restart the log is applied again from its last snapshot: what is in the files already is not written twice, and what happened
 * between the files and the snapshot becomes a {@link HistoryGap}.
 */
public final class HistoryRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryRecorder.class);
    private static final long WRITE_EVERY_MILLIS = 1_000;
    private static final long LAST_WRITE_MILLIS = 2_000;
    private static final String NOT_FOLLOWED =
            "this node did not run, or kept no history, and has received only the result";

    /** The most entries that wait while the disk accepts no writes. Later ones become a gap, because the first ones show the cause. */
    static final int MOST_WAITING = 500;

    /** The most commands that wait to be turned into operations. Each one keeps a state of the cluster in memory. */
    private static final int MOST_COMMANDS = 16;

    private final HistoryStore store;
    private final Queue<AppliedCommand> commands = new ArrayDeque<>();
    private final ScheduledExecutorService writer = Threads.timer("history");
    private final List<HistoryEntry> waiting = new ArrayList<>();
    private @Nullable UUID log;
    private @Nullable OpenOperations open;
    private LastEntries written = LastEntries.NOTHING;

    /** The operations that the checkpoint lists as open although the files have their end: a crash came between the two writes. */
    private Set<OperationId> overSince = Set.of();

    private HistoryEntry.@Nullable Missing notTaken;
    private @Nullable OpenOperations saved;
    private Optional<Diagnostic> problem = Optional.empty();

    public HistoryRecorder(HistoryStore store) {
        this.store = store;
    }

    /** Begins with a log, or continues it; before its first command is applied. Blocks on the disk, but never fails. */
    public void follow(UUID nextLog) {
        var checkpoint = store.checkpoint().filter(last -> last.log().equals(nextLog));
        var last = store.written(nextLog);
        var known = checkpoint.map(Checkpoint::open).orElse(null);
        var over = known == null || known.index() >= last.index() ? Set.<OperationId>of() : amongWritten(known);
        synchronized (this) {
            deriveAll();
            log = nextLog;
            open = known;
            written = last;
            overSince = over;
        }
    }

    private Set<OperationId> amongWritten(OpenOperations known) {
        var ids = known.all().stream().map(Operation::id).collect(Collectors.toSet());
        return store.find(operation -> ids.contains(operation.id()), Operation::brief, ids.size()).operations().stream()
                .map(Operation::id)
                .collect(Collectors.toSet());
    }

    /** Writes every second what is new. */
    public void start() {
        var _ = writer.scheduleWithFixedDelay(
                this::write, WRITE_EVERY_MILLIS, WRITE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Queues a command that was applied on this node, so that operations are derived from it. */
    public synchronized void applied(AppliedCommand applied) {
        commands.add(applied);
        if (commands.size() >= MOST_COMMANDS) {
            deriveAll();
        }
    }

    private void deriveAll() {
        while (!commands.isEmpty()) {
            derive(commands.remove());
        }
    }

    private void derive(AppliedCommand applied) {
        try {
            if (open == null || open.index() < applied.index()) {
                take(applied.index(), HistoryMachine.apply(before(applied), applied));
            }
        } catch (RuntimeException e) {
            LOG.error("the history entry for log index {} was not recorded", applied.index(), e);
            open = OpenOperations.NONE.at(applied.index(), applied.atMillis());
        }
    }

    /** The operations that went on before this command. */
    private OpenOperations before(AppliedCommand applied) {
        var last = open;
        var index = applied.before().index();
        if (last != null && last.index() == index) {
            return last;
        }
        if (index > Math.max(written.index(), last == null ? 0 : last.index())) {
            var gap = new HistoryGap(last == null ? 0 : last.atMillis(), applied.atMillis(), NOT_FOLLOWED);
            add(new HistoryEntry.Missing(applied.index(), gap));
        }
        var known = last == null ? OpenOperations.NONE : last;
        var resumed = HistoryMachine.resume(known, applied.before(), applied.atMillis());
        var ended = resumed.ended().stream()
                .filter(operation -> !overSince.contains(operation.id()))
                .toList();
        return take(applied.index(), new HistoryUpdate(resumed.open(), ended));
    }

    private OpenOperations take(long index, HistoryUpdate update) {
        update.ended().forEach(operation -> add(new HistoryEntry.Ended(index, operation)));
        update.corrected().forEach(operation -> add(new HistoryEntry.Ended(index, operation)));
        open = update.open();
        return update.open();
    }

    private void add(HistoryEntry entry) {
        if (entry.index() < written.index()) {
            return;
        }
        if (entry.index() == written.index() && written.count() > 0) {
            written = new LastEntries(written.index(), written.count() - 1);
            return;
        }
        if (waiting.size() < MOST_WAITING && notTaken == null) {
            waiting.add(entry);
        } else {
            notTaken = without(entry);
        }
    }

    private HistoryEntry.Missing without(HistoryEntry entry) {
        var from = notTaken == null ? from(entry) : notTaken.gap().fromMillis();
        var until = entry instanceof HistoryEntry.Ended(long index, Operation operation) ? operation.endMillis() : from;
        return new HistoryEntry.Missing(
                entry.index(), new HistoryGap(from, until, "the disk of this node took no more operations"));
    }

    private static long from(HistoryEntry entry) {
        return switch (entry) {
            case HistoryEntry.Ended(long index, Operation operation) -> operation.atMillis();
            case HistoryEntry.Missing(long index, HistoryGap gap) -> gap.fromMillis();
        };
    }

    /** Writes what is new, on the writer's thread. */
    void write() {
        List<HistoryEntry> entries;
        Checkpoint checkpoint;
        synchronized (this) {
            deriveAll();
            if (log == null || open == null || (open.equals(saved) && waiting.isEmpty())) {
                return;
            }
            entries = List.copyOf(waiting);
            checkpoint = new Checkpoint(log, open);
        }
        try {
            if (!entries.isEmpty()) {
                store.append(checkpoint.log(), entries);
                wrote(entries.size());
            }
            store.save(checkpoint);
            succeeded(checkpoint.open());
        } catch (IOException | RuntimeException e) {
            failed(e);
        }
    }

    private synchronized void wrote(int count) {
        waiting.subList(0, count).clear();
        if (notTaken != null) {
            waiting.add(notTaken);
            notTaken = null;
        }
    }

    private synchronized void succeeded(OpenOperations now) {
        saved = now;
        problem = Optional.empty();
    }

    private synchronized void failed(Exception e) {
        if (problem.isEmpty()) {
            LOG.warn("cannot write the history; trying again: {}", e.toString());
        }
        problem = Optional.of(Diagnostic.warning(
                Message.of(MessageId.HISTORY_NOT_WRITTEN),
                Message.of(e),
                Message.of("free space in ark.node.state-dir, or check its disk and permissions")));
    }

    /** The problem that keeps this node from writing its history, if there is one. */
    public synchronized List<Diagnostic> problems() {
        return problem.stream().toList();
    }

    /**
     * The latest of these operations, those that go on among them, in the order in which they began, and the gaps since the first of them.
     * Blocks on the disk.
     *
     * @param part what to keep of each
     */
    public History find(Predicate<Operation> wanted, UnaryOperator<Operation> part, int count) {
        var here = new ArrayList<Operation>();
        var gaps = new ArrayList<HistoryGap>();
        synchronized (this) {
            deriveAll();
            for (var entry : waiting) {
                switch (entry) {
                    case HistoryEntry.Ended(long index, Operation operation) -> here.add(operation);
                    case HistoryEntry.Missing(long index, HistoryGap gap) -> gaps.add(gap);
                }
            }
            if (notTaken != null) {
                gaps.add(notTaken.gap());
            }
            if (open != null) {
                open.all().stream()
                        .filter(operation -> !overSince.contains(operation.id()))
                        .forEach(here::add);
            }
        }
        here.removeIf(wanted.negate());
        var stored = findStored(wanted, part, count);
        gaps.addAll(0, stored.gaps());
        // what was written meanwhile is in both
        var all = lastVersions(
                Stream.concat(stored.operations().stream(), here.stream().map(part))
                        .toList());
        var latest = HistoryOrder.sorted(all.subList(Math.max(0, all.size() - count), all.size()));
        if (latest.size() == count) {
            var from = latest.isEmpty() ? Long.MAX_VALUE : latest.getFirst().atMillis();
            gaps.removeIf(gap -> gap.untilMillis() > 0 && gap.untilMillis() < from);
        }
        return new History(latest, gaps.stream().distinct().toList());
    }

    /** Finds this many different operations in the files, if there are as many. */
    private History findStored(Predicate<Operation> wanted, UnaryOperator<Operation> part, int count) {
        for (var asked = count; ; ) {
            var found = store.find(wanted, part, asked);
            var missing = count - lastVersions(found.operations()).size();
            if (missing <= 0 || found.operations().size() < asked) {
                return found;
            }
            asked += missing;
        }
    }

    /** The files only grow, so an operation whose bounds were narrowed is in them twice. Its id alone may recur in another log. */
    private static List<Operation> lastVersions(List<Operation> operations) {
        record Key(OperationId id, OperationResult result, long endMillis) {}
        var last = new LinkedHashMap<Key, Operation>();
        operations.forEach(each -> last.put(new Key(each.id(), each.result(), each.endMillis()), each));
        return List.copyOf(last.values());
    }

    /** Writes what is left, unless the disk does not answer. */
    @Override
    public void close() {
        writer.execute(this::write);
        writer.shutdown();
        try {
            if (!writer.awaitTermination(LAST_WRITE_MILLIS, TimeUnit.MILLISECONDS)) {
                writer.shutdownNow();
            }
        } catch (InterruptedException e) {
            writer.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
