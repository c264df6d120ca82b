package io.genericark.simulation;

import io.genericark.core.Tag;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Failed releases on one machine: a resource keeps running and cannot be found, or a release step keeps failing although
 * nothing runs. Both happen only in plans with slow releases.
 */
final class FailedReleases {
    private final World world;
    private final Machine machine;
    private final SortedSet<Tag> hidden = new TreeSet<>();
    private final SortedMap<Tag, String> unreleasable = new TreeMap<>();
    private long until;

    FailedReleases(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
    }

    private boolean isPossible() {
        return world.plan.slowReleaseMillionths() > 0 && !world.isCalm();
    }

    /** Records that a resource's kit could not remove it, and that nothing was found to kill. */
    void notFound(Tag tag) {
        if (isPossible()) {
            hidden.add(tag);
        }
    }

    boolean runs(Tag tag) {
        return hidden.contains(tag);
    }

    /** The release steps of resources in service may start to fail now, for a while. */
    void releaseBegins() {
        if (isPossible() && world.agenda.now() >= until && world.releaseChance.happens(0.1)) {
            until = world.agenda.now() + world.releaseChance.millis(1, 15_000);
            machine.acting.all().keySet().stream()
                    .filter(tag -> world.releaseChance.happens(0.5))
                    .forEach(tag -> unreleasable.put(tag, "exit 5"));
        }
        if (world.isCalm() || world.agenda.now() >= until) {
            unreleasable.clear();
        }
    }

    SortedMap<Tag, String> unreleasable() {
        return unreleasable;
    }

    void forget(Tag tag) {
        unreleasable.remove(tag);
    }

    /** Records that nothing of a resource is hidden any more: it was removed or restored here, or an operator has stopped it. */
    void end(Tag tag) {
        hidden.remove(tag);
    }

    void endAll() {
        hidden.clear();
        unreleasable.clear();
    }
}
