package io.genericark.kithost.supervision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what the exit of a daemon's main process means. Its exit status goes to another parent, so the processes that it leaves have to tell
 * a handover from a crash. Pure.
 *
 * @param main the main processes; empty if the daemon has crashed
 * @param parents the parent of each process at the last reading
 * @param exit the last exit that was no clear handover
 */
record Succession(List<Root> main, Map<Long, Long> parents, Optional<Exit> exit) {

    /**
     * A process whose parent is not part of the daemon.
     *
     * @param isMaster whether it has a child of the same name
     * @param listens whether it has a listening TCP socket
     */
    record Root(
            long pid, long session, String name, String command, boolean isShell, boolean isMaster, boolean listens) {}

    /** Whether the daemon may still be starting, so that launchers exit. */
    enum Stage {
        STARTING,
        RUNNING
    }

    record Exit(Root process, Stage stage) {}

    static Succession of(List<Root> roots, Map<Long, Long> parents) {
        return new Succession(roots, parents, Optional.empty());
    }

    boolean hasCrashed() {
        return main.isEmpty() && exit.isPresent();
    }

    /** After a recover of the kit, whatever it has started counts, too. */
    Succession afterRepair(List<Root> roots, Map<Long, Long> now) {
        Set<Long> known = pids(main);
        List<Root> next = roots.stream()
                .filter(root -> known.contains(root.pid()) || !parents.containsKey(root.pid()))
                .toList();
        return next.isEmpty() ? next(roots, now, Stage.RUNNING) : of(next, now);
    }

    Succession next(List<Root> roots, Map<Long, Long> now, Stage stage) {
        Set<Long> known = pids(main);
        List<Root> next = new ArrayList<>(
                roots.stream().filter(root -> known.contains(root.pid())).toList());
        boolean hasOthers = !next.isEmpty();
        List<Root> orphans =
                roots.stream().filter(root -> !known.contains(root.pid())).toList();
        Optional<Exit> last = exit;
        for (Root gone :
                main.stream().filter(root -> !now.containsKey(root.pid())).toList()) {
            List<Root> heirs =
                    orphans.stream().filter(orphan -> succeeds(orphan, gone)).toList();
            if (heirs.isEmpty()) {
                heirs = orphans.stream()
                        .filter(orphan -> maySucceed(orphan, gone, stage))
                        .toList();
                boolean wasStepOfStart = hasOthers && gone.isShell() && stage == Stage.STARTING;
                last = wasStepOfStart ? last : Optional.of(new Exit(gone, stage));
            }
            heirs.stream().filter(heir -> !next.contains(heir)).forEach(next::add);
        }
        return new Succession(List.copyOf(next), now, last);
    }

    /** A new master next to the old one, a new copy of the program, or the child of a double fork. */
    private boolean succeeds(Root orphan, Root gone) {
        return (orphan.isMaster() && orphan.name().equals(gone.name()))
                || (isNew(orphan) && (orphan.command().equals(gone.command()) || orphan.session() != gone.session()));
    }

    /** A restart of a daemon that is well would recur at each start, so any sign of a launcher is enough. */
    private boolean maySucceed(Root orphan, Root gone, Stage stage) {
        if (isNew(orphan)
                || (orphan.listens() && (!gone.listens() || orphan.command().equals(gone.command())))) {
            return true;
        }
        long parent = parents.getOrDefault(orphan.pid(), gone.pid());
        boolean wasGrandchild = parent != gone.pid() && parents.containsKey(parent);
        return stage == Stage.STARTING && !wasGrandchild && (gone.isShell() || orphan.session() != gone.session());
    }

    private boolean isNew(Root root) {
        return !parents.containsKey(root.pid());
    }

    private static Set<Long> pids(List<Root> roots) {
        return roots.stream().map(Root::pid).collect(Collectors.toSet());
    }
}
