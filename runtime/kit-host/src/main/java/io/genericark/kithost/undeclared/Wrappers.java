package io.genericark.kithost.undeclared;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Tells a wrapper that finishes its work, such as {@code server; upload}, from a loop that starts its server again. Both go on after a remove has ended
 * their child. SIGTERM would cost the first its upload, and only SIGTERM ends the second. The loop shows itself by running a command twice.
 */
final class Wrappers {

    /** A process of the resource whose parent belongs to the resource too. */
    record Child(long pid, long parent, String command) {}

    private record Step(long parent, String command) {}

    private final Set<Long> oldChildren;
    private final Set<Long> oldParents;
    private final Map<Step, Long> firstRun = new HashMap<>();
    private final Set<Long> loops = new HashSet<>();
    private Map<Long, List<Child>> previous = Map.of();
    private Map<Long, List<Child>> children;

    /** Begins with the children from before the remove. */
    Wrappers(List<Child> before) {
        this.children = byParent(before);
        this.oldChildren = before.stream().map(Child::pid).collect(Collectors.toSet());
        this.oldParents = children.keySet();
        before.forEach(child -> firstRun.put(new Step(child.parent(), child.command()), child.pid()));
    }

    /** Records the children that run now. */
    void observe(List<Child> running) {
        previous = children;
        children = byParent(running);
        for (Child child : running) {
            long first = firstRun.computeIfAbsent(new Step(child.parent(), child.command()), _ -> child.pid());
            if (first != child.pid() && !oldChildren.contains(child.pid())) {
                loops.add(child.parent());
            }
        }
    }

    /**
     * Whether the remove has reached all children that this process had, and it now waits for them or runs its next command. The look before the last
     * counts too, because a wrapper has no child between two commands.
     */
    boolean isFinishing(long pid, LongPredicate isShuttingDown) {
        return !loops.contains(pid)
                && oldParents.contains(pid)
                && (children.containsKey(pid) || previous.containsKey(pid))
                && children.getOrDefault(pid, List.of()).stream()
                        .map(Child::pid)
                        .filter(oldChildren::contains)
                        .allMatch(isShuttingDown::test);
    }

    private static Map<Long, List<Child>> byParent(List<Child> children) {
        return children.stream().collect(Collectors.groupingBy(Child::parent));
    }
}
