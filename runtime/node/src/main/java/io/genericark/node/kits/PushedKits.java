package io.genericark.node.kits;

import io.genericark.core.NodeId;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes pushed kits to the scripts directory, each push once: later local changes are kept. Works from the current state, so that a node
 * that was away catches up. Has its own thread for the disk; a failed write is retried.
 */
final class PushedKits implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PushedKits.class);
    private static final long AGAIN_MILLIS = 10_000;

    private final NodeId self;
    private final ScriptsDirectory scripts;
    private final TakenPushes file;
    private final Consumer<SortedMap<String, Long>> taken;
    private final Runnable written;
    private final ScheduledExecutorService disk = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("pushed-kits").daemon().factory());
    private volatile ClusterState newest = ClusterState.EMPTY;
    private volatile SortedMap<String, PushedKit> seen = new TreeMap<>();
    private SortedMap<String, TakenPushes.Taken> known;

    /**
     * Starts to write pushes.
     *
     * @param taken receives, for each pushed kit, the number of the newest push that was written
     * @param written runs after files have changed
     */
    PushedKits(
            NodeId self,
            ScriptsDirectory scripts,
            TakenPushes file,
            Consumer<SortedMap<String, Long>> taken,
            Runnable written)
            throws IOException {
        this.self = self;
        this.scripts = scripts;
        this.file = file;
        this.taken = taken;
        this.written = written;
        known = file.read();
    }

    /** Takes a newer state. Returns at once. */
    void follow(ClusterState state) {
        newest = state;
        if (!state.kits().pushed().equals(seen)) {
            seen = state.kits().pushed();
            workLater(0);
        }
    }

    private void workLater(long millis) {
        try {
            var _ = disk.schedule(this::work, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException closed) {
            LOG.trace("ending", closed);
        }
    }

    private void work() {
        var pushed = newest.kits().pushed();
        var due = pushed.values().stream().filter(this::isDue).toList();
        due.forEach(this::take);
        taken.accept(numbers(pushed));
        if (!due.isEmpty()) {
            written.run();
        }
        if (pushed.values().stream().anyMatch(this::isDue)) {
            workLater(AGAIN_MILLIS);
        }
    }

    private boolean isDue(PushedKit kit) {
        var last = known.get(kit.name());
        return kit.isFor(self) && (last == null || last.number() < kit.number());
    }

    /** Writes one push. The node that pushed it already has the files, and perhaps newer ones by now. */
    private void take(PushedKit kit) {
        var paths = kit.files().stream().map(PushedFile::path).toList();
        try {
            if (!kit.from().equals(self)) {
                scripts.write(kit);
                scripts.delete(leftOut(kit.name(), paths));
            }
            var next = new TreeMap<>(known);
            next.put(kit.name(), new TakenPushes.Taken(kit.number(), paths));
            file.replace(next);
            known = next;
            LOG.info("kit {} now matches the copy of {}, push {}", kit.name(), kit.from(), kit.number());
        } catch (IOException e) {
            LOG.error(
                    "cannot write pushed kit {}, push {}: {}; retrying in {} s",
                    kit.name(),
                    kit.number(),
                    e.getMessage(),
                    AGAIN_MILLIS / 1000);
        }
    }

    /** Files of the last push that are neither in this one nor in another kit. */
    private List<String> leftOut(String name, List<String> now) {
        var last = known.get(name);
        var gone = last == null ? new ArrayList<String>() : new ArrayList<>(last.files());
        gone.removeAll(now);
        known.forEach((other, theirs) -> {
            if (!other.equals(name)) {
                gone.removeAll(theirs.files());
            }
        });
        return gone;
    }

    private SortedMap<String, Long> numbers(SortedMap<String, PushedKit> pushed) {
        var numbers = new TreeMap<String, Long>();
        known.forEach((name, last) -> {
            if (pushed.containsKey(name)) {
                numbers.put(name, last.number());
            }
        });
        return numbers;
    }

    @Override
    public void close() {
        disk.shutdownNow();
    }
}
