package io.genericark.testbed;

import io.genericark.process.Boottime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Who acts for a resource, read from the operating system again and again by a thread of its own: the processes that
 * carry the resource's mark and a node's mark, the service itself and every action of its kit. The cluster is never
 * asked. A frozen process does not act. Nor does a check without an epoch, by which a former owner looks for a copy.
 *
 * <p>A scan takes a while, so two nodes in one scan are not two at one time. The clock is read, and both are looked at
 * again. What was seen before and after that reading was alive at it, however long this thread has waited in between.
 */
final class Owners implements AutoCloseable {
    private static final long BETWEEN_CHECKS_NANOS = 25_000_000;

    private final String tag;
    private final Set<Long> older = new HashSet<>(ProcFiles.all()); // only the watcher uses it
    private final List<Overlap> overlaps = new CopyOnWriteArrayList<>();
    private final Thread watcher = Thread.ofPlatform().name("owners").daemon().unstarted(this::watch);
    private volatile boolean closed;

    /** Several nodes were seen to act at once, at this time of CLOCK_BOOTTIME. */
    record Overlap(long bootNanos, Map<Long, String> nodesByProcess, List<String> commands) {}

    private Owners(String tag) {
        this.tag = tag;
    }

    /** Begins to watch the processes that are started from now on. */
    static Owners watching(String tag) {
        var owners = new Owners(tag);
        owners.watcher.start();
        return owners;
    }

    /** The marks of the nodes that act now. */
    Set<String> now() {
        return new TreeSet<>(actingAmong(ProcFiles.marked("ARK_TAG", tag)).values());
    }

    /** Every time that two nodes were seen to act at once, since {@link #forget}. */
    List<Overlap> overlaps() {
        return List.copyOf(overlaps);
    }

    /** What was seen so far is known and judged already. */
    void forget() {
        overlaps.clear();
    }

    private Map<Long, String> actingAmong(List<Long> marked) {
        var seen = new TreeMap<Long, String>();
        for (var pid : marked) {
            var variables = ProcFiles.variables(pid);
            if (acts(pid) && !onlyLooks(variables) && variables.containsKey("ARK_GUARD")) {
                seen.put(pid, variables.get("ARK_GUARD"));
            }
        }
        return seen;
    }

    private static boolean acts(long pid) {
        return ProcFiles.isAlive(pid) && ProcFiles.state(pid) != 'T';
    }

    private static boolean onlyLooks(Map<String, String> variables) {
        return "quickCheck".equals(variables.get("ARK_ACTION")) && "0".equals(variables.get("ARK_EPOCH"));
    }

    private void watch() {
        while (!closed) {
            var seen = actingAmong(newAndMarked());
            if (several(seen)) {
                var between = Boottime.nanos();
                var again = actingAmong(List.copyOf(seen.keySet()));
                if (several(again)) {
                    var commands =
                            again.keySet().stream().map(ProcFiles::commandLine).toList();
                    overlaps.add(new Overlap(between, Map.copyOf(again), commands));
                }
            }
            LockSupport.parkNanos(BETWEEN_CHECKS_NANOS);
        }
    }

    /** Cheap enough for forty looks a second: most processes of a machine are older than the cluster. */
    private List<Long> newAndMarked() {
        var all = ProcFiles.all();
        older.retainAll(all); // an id that has become free may be handed out again
        return all.stream()
                .filter(pid -> !older.contains(pid))
                .filter(pid -> ProcFiles.variable(pid, "ARK_TAG").equals(Optional.of(tag)))
                .toList();
    }

    private static boolean several(Map<Long, String> seen) {
        return Set.copyOf(seen.values()).size() > 1;
    }

    @Override
    public void close() {
        closed = true;
    }
}
