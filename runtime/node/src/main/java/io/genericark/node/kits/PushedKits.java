package io.genericark.node.kits;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.state.ClusterState;
import io.genericark.process.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes pushed kits to the scripts directory, each push once: later local changes are kept. Works from the current state, so that a node
 * that was away catches up. Has its own thread for the disk; a failed write is retried.
 *
 * <p>A push that would replace a file which no push has written waits until an operator has allowed that ({@link #edits}). Hashes decide,
 * not times.
 */
public final class PushedKits implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PushedKits.class);
    private static final long AGAIN_MILLIS = 10_000;

    private final NodeId self;
    private final ScriptsDirectory scripts;
    private final TakenPushes file;
    private final Consumer<SortedMap<String, Long>> taken;
    private final Runnable written;
    private final ScheduledExecutorService disk = Threads.timer("pushed-kits");
    private volatile ClusterState newest = ClusterState.EMPTY;
    private volatile SortedMap<String, PushedKit> seen = new TreeMap<>();
    private volatile SortedMap<String, TakenPushes.Taken> known;
    /** For each kit, the hashes of the changed files that its next push may replace. */
    private final Map<String, Map<String, String>> mayReplace = new ConcurrentHashMap<>();
    /** For each kit, the last push that has been logged as waiting. */
    private final Map<String, Long> waiting = new HashMap<>();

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
        var _ = disk.schedule(this::work, millis, TimeUnit.MILLISECONDS);
    }

    private void work() {
        var pushed = newest.kits().pushed();
        // kits may share a helper, of which the latest push has the right version
        var due = pushed.values().stream()
                .filter(this::isDue)
                .sorted(Comparator.comparingLong(PushedKit::number))
                .toList();
        pushed.values().forEach(this::learnHashes);
        due.forEach(this::take);
        taken.accept(numbers(pushed));
        if (due.stream().anyMatch(kit -> !isDue(kit))) {
            written.run();
        }
        if (pushed.values().stream().anyMatch(this::isDue)) {
            workLater(AGAIN_MILLIS);
        }
    }

    private boolean isDue(PushedKit kit) {
        var last = known.get(kit.name());
        return (kit.isFor(self) || kit.from().equals(self)) && (last == null || last.number() < kit.number());
    }

    /** Writes one push. The node that pushed it may have newer files by now, and keeps them; or it has lost its disk since. */
    private void take(PushedKit kit) {
        var paths = kit.files().stream().map(PushedFile::path).toList();
        try {
            if (!kit.from().equals(self)) {
                if (waitsForOperator(kit)) {
                    return;
                }
                scripts.write(kit);
                var gone = leftOut(kit.name(), paths);
                gone.removeAll(scripts.stillNeeded(kit, gone));
                scripts.delete(kit, gone);
            } else if (isMissing(kit)) {
                scripts.write(kit);
            }
            remember(kit);
            mayReplace.remove(kit.name());
            LOG.info("kit {} now matches the copy of {}, push {}", kit.name(), kit.from(), kit.number());
        } catch (IOException | UncheckedIOException e) {
            LOG.error(
                    "cannot write pushed kit {}, push {}: {}; retrying in {} s",
                    kit.name(),
                    kit.number(),
                    e.getMessage(),
                    AGAIN_MILLIS / 1000);
        }
    }

    /** Whether files of the push are absent or as an earlier push has left them, and none was changed here. */
    private boolean isMissing(PushedKit kit) throws IOException {
        var pushed = ScriptsDirectory.hashes(kit.files());
        var now = scripts.hashesNow(pushed.keySet());
        if (now.equals(pushed)) {
            return false;
        }
        now.entrySet().removeAll(pushed.entrySet());
        return lastPushed().entrySet().containsAll(now.entrySet());
    }

    private void remember(PushedKit kit) throws IOException {
        var next = new TreeMap<>(known);
        next.put(kit.name(), TakenPushes.Taken.of(kit));
        file.replace(next);
        known = next;
    }

    /** Fills in the hashes of a push that is stored without them, from the files that the cluster still has. */
    private void learnHashes(PushedKit kit) {
        var last = known.get(kit.name());
        if (last != null && last.hashes() == null && last.number() == kit.number()) {
            try {
                remember(kit);
            } catch (IOException e) {
                LOG.warn("cannot note the hashes of kit {}, so its next push will ask: {}", kit.name(), e.getMessage());
            }
        }
    }

    private boolean waitsForOperator(PushedKit kit) throws IOException {
        var edits = replaced(kit.name(), ScriptsDirectory.hashes(kit.files()));
        edits.entrySet().removeAll(lastPushed().entrySet());
        edits.entrySet().removeAll(mayReplace.getOrDefault(kit.name(), Map.of()).entrySet());
        if (!edits.isEmpty() && !Objects.equals(waiting.put(kit.name(), kit.number()), kit.number())) {
            LOG.warn(
                    "push {} of kit {} is not written, because it would replace this node's changes of {}. Next: ark kit push {}, on"
                            + " the node with the right version",
                    kit.number(),
                    kit.name(),
                    String.join(", ", edits.keySet()),
                    kit.name());
        }
        return !edits.isEmpty();
    }

    /** The present hashes of the files that a push of these would change or delete. */
    private SortedMap<String, String> replaced(String kit, SortedMap<String, String> files) throws IOException {
        var paths = new ArrayList<>(files.keySet());
        paths.addAll(leftOut(kit, List.copyOf(files.keySet())));
        var now = scripts.hashesNow(paths);
        now.entrySet().removeAll(files.entrySet());
        return now;
    }

    /** The hash that each file had in the latest push of it that this node took part in. */
    public SortedMap<String, String> lastPushed() {
        var hashes = new TreeMap<String, String>();
        known.values().stream()
                .sorted(Comparator.comparingLong(TakenPushes.Taken::number))
                .flatMap(push -> Stream.ofNullable(push.hashes()))
                .forEach(hashes::putAll);
        return hashes;
    }

    /** The files whose content would be lost: they were changed here, or by a push that the pushing node has not got. Blocks on the disk. */
    public AdminReply edits(AdminRequest.KitEdits asked) {
        try {
            var pushed = lastPushed();
            var edits = replaced(asked.kit(), asked.files());
            edits.entrySet()
                    .removeIf(now -> now.getValue().equals(pushed.get(now.getKey()))
                            && now.getValue().equals(asked.base().get(now.getKey())));
            if (asked.overwrite()) {
                mayReplace.put(asked.kit(), edits);
            }
            return edits.isEmpty()
                    ? AdminReply.KitEdited.nowhere()
                    : new AdminReply.KitEdited(
                            new TreeMap<>(Map.of(self, List.copyOf(edits.keySet()))), new TreeMap<>());
        } catch (IOException | UncheckedIOException e) {
            return new AdminReply.Failed(
                    AdminReply.Failure.UNAVAILABLE, Message.of("its files cannot be read: {}", Message.of(e)));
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
