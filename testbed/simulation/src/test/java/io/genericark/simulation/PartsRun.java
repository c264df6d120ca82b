package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.simulation.LastingCase.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A service of several parts, which fail on some nodes or on all, and are repaired, while nodes die and an operator restarts single parts.
 * After each few such changes the cluster settles, and then:
 *
 * <ul>
 *   <li>one node runs every part that it can, and no other node could run more critical parts. A repaired node counts once the cluster can
 *       know of the repair: it has restarted, or the operator has cleared the failures;
 *   <li>what runs is not stopped again. While no top resource runs, a few searches for a better node are allowed;
 *   <li>the restart of a part stops exactly that part and what needs it.
 * </ul>
 *
 * The failure of a part that is not critical moves nothing. {@link OneActs} and {@link ChildrenBeforeParents} apply throughout.
 */
final class PartsRun implements Invariant {
    static final Set<Safeguard> SAFEGUARDS =
            Set.of(Safeguard.REST_OUTLASTS_FAILED_PART, Safeguard.SEARCH_FOR_A_NODE_ENDS);

    private static final int ROUNDS = 4;
    private static final long MINUTE = 60 * World.SECOND;

    /** The longest pause before a retry, and a search. */
    private static final long SETTLE_NANOS = 15 * MINUTE;

    /** Longer than the longest pause. */
    private static final long WATCH_NANOS = 12 * MINUTE;

    private static final Tag NAME = new Tag("hub");

    private final World world;
    private final Chance chance;
    private final LastingCase given;

    /** Each part, with itself and all that it needs. */
    private final SortedMap<Tag, Set<Tag>> needs = new TreeMap<>();

    /** The parts whose policy says critical, and what they need. */
    private final Set<Tag> critical = new TreeSet<>();

    /** The nodes that were repaired without the cluster's knowledge. */
    private final Set<NodeId> repaired = new TreeSet<>();

    private final List<Tag> stops = new ArrayList<>();

    PartsRun(long seed, Set<Safeguard> safeguards, Trace trace) {
        chance = new Chance(seed ^ Plan.PARTS);
        var layout = chance.happens(0.5) ? Layout.WITNESS : Layout.THREE_NODES;
        given = new LastingCase(seed, layout, 1, LastingCase.N1, LastingCase.Detection.NOTHING, List.of(), 0);
        var plan = given.plan().small(layout.nodes().size(), SickServiceRun.RARE_HEARTBEATS);
        world = new World(plan, given.storePlan(), safeguards, trace);
    }

    void run() {
        form();
        for (var round = 0; round < ROUNDS; round++) {
            for (var left = 1 + chance.below(4); left > 0; left--) {
                change();
                pass(chance.mostlyShort(0, 120_000));
            }
            settle();
            watch();
            if (isTopRunning() && chance.happens(0.5)) {
                restart(chance.pick(List.copyOf(running())));
                failMinorPart();
            }
        }
    }

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        if (order.action() == Action.REMOVE && machine.acting.works(order.tag())) {
            stops.add(order.tag());
        }
    }

    private void form() {
        world.invariants.removeIf(each -> !Invariants.isAboutSafety(each) && !(each instanceof ChildrenBeforeParents));
        world.invariants.add(this);
        world.formCalmly(given.members());
        require(world.await(5 * MINUTE, this::haveAllJoined), "the cluster does not form");
        var size = 2 + chance.below(4);
        for (var i = 0; i < size; i++) {
            create(new Tag("p" + i));
        }
        needs.forEach((tag, needed) -> {
            if (chance.happens(0.7)) {
                critical.addAll(needed);
            } else {
                world.submit(new Command.SetFailover(tag, FailoverPolicy.DEFAULT.withCritical(false)));
            }
        });
        world.submit(new Command.RenameService(needs.firstKey(), NAME));
        world.submit(new Command.Restore(NAME, null));
    }

    private boolean haveAllJoined() {
        return world.machines().stream()
                .allMatch(each -> world.log.newest().isCurrent(each.id, each.lastIncarnation()));
    }

    /** Adds a part that needs earlier ones, or one that an earlier one needs. */
    private void create(Tag tag) {
        var policy = Policy.DEFAULT
                .withRestoreTimeoutMillis(10_000)
                .withLocalRecovery(chance.happens(0.7) ? LocalRecovery.ON : LocalRecovery.OFF);
        world.submit(new Command.CreateResource(
                Resource.of(tag, KitHost.PLAIN, tag.value(), new TreeMap<>()).withPolicy(policy)));
        var earlier = List.copyOf(needs.keySet());
        needs.put(tag, new TreeSet<>(Set.of(tag)));
        if (earlier.isEmpty()) {
            return;
        }
        if (chance.happens(0.25)) {
            depend(chance.pick(earlier), tag);
        } else {
            new TreeSet<>(List.of(chance.pick(earlier), chance.pick(earlier.subList(0, (earlier.size() + 1) / 2))))
                    .forEach(child -> depend(tag, child));
        }
    }

    private void depend(Tag parent, Tag child) {
        world.submit(new Command.Depend(parent, child));
        var below = Set.copyOf(needsOf(child));
        needs.values().stream().filter(each -> each.contains(parent)).forEach(each -> each.addAll(below));
    }

    private void change() {
        var part = chance.pick(List.copyOf(needs.keySet()));
        var machine = chance.pick(servers());
        switch (chance.below(12)) {
            case 0, 1 -> fail(owner().orElse(machine), part);
            case 2, 3 -> fail(machine, part);
            case 4 -> servers().forEach(each -> fail(each, part));
            case 5, 6 -> repair(machine);
            case 7 -> {
                servers().stream().filter(_ -> chance.happens(0.7)).forEach(this::repair);
                world.submit(new Command.ClearFailures(NAME));
                repaired.clear();
            }
            case 8, 9 -> switchPower(owner().filter(_ -> chance.happens(0.5)).orElse(machine));
            default -> world.submit(new Command.Restart(part, "", Command.Restart.Extent.PART));
        }
    }

    private void fail(Machine machine, Tag part) {
        world.trace.add(world.agenda.now(), machine.id, () -> "cannot run " + part + " any more");
        (chance.happens(0.7) ? machine.unstartable : machine.unhealthy).add(part);
        if (machine.acting.has(part)) {
            machine.acting.set(part, RunningResources.Condition.BROKEN);
        }
    }

    private void repair(Machine machine) {
        var faults = faults(machine);
        if (!faults.isEmpty()) {
            var part = chance.pick(List.copyOf(faults));
            world.trace.add(world.agenda.now(), machine.id, () -> "can run " + part + " again");
            machine.unstartable.remove(part);
            machine.unhealthy.remove(part);
            repaired.add(machine.id);
        }
    }

    /** Only one machine is off at a time, so the quorum stays. */
    private void switchPower(Machine machine) {
        var off = servers().stream().filter(Machine::isOff).findFirst();
        if (off.isPresent()) {
            off.get().boot();
            repaired.remove(off.get().id);
            require(world.await(5 * MINUTE, this::haveAllJoined), off.get() + " does not join");
        } else {
            machine.crash();
        }
    }

    private void settle() {
        pass(SETTLE_NANOS);
        world.await(5 * MINUTE, () -> shortfall().isEmpty());
        shortfall().ifPresent(why -> require(false, why));
    }

    private Optional<String> shortfall() {
        var running = running();
        var owner = owner();
        if (owner.isPresent() && !running.equals(possibleOn(owner.get()))) {
            return Optional.of(owner.get() + " runs " + running + ", and can run " + possibleOn(owner.get()));
        }
        return servers().stream()
                .filter(Machine::runs)
                .filter(each -> running.isEmpty()
                        ? !possibleOn(each).isEmpty()
                        : !repaired.contains(each.id) && criticalOf(possibleOn(each)) > criticalOf(running))
                .findFirst()
                .map(better -> "only " + running + " runs, and " + better + " can run " + possibleOn(better));
    }

    /** In a search, each node may be tried once, and once more for each further part that fails there. */
    private void watch() {
        var running = running();
        var allowed = isTopRunning() ? 0 : servers().size() * needs.size();
        stops.clear();
        pass(WATCH_NANOS);
        for (var part : running) {
            var times = Collections.frequency(stops, part);
            require(times <= allowed, part + " works, and was stopped " + times + " times");
        }
    }

    private void restart(Tag part) {
        var before = running();
        var affected =
                before.stream().filter(tag -> needsOf(tag).contains(part)).toList();
        stops.clear();
        world.submit(new Command.Restart(part, "", Command.Restart.Extent.PART));
        pass(2 * MINUTE);
        require(stops.stream().sorted().toList().equals(affected), "the restart of " + part + " has stopped " + stops);
        require(running().equals(before), "after the restart of " + part + ", " + running() + " runs");
    }

    private void failMinorPart() {
        var before = running();
        var minor = before.stream().filter(tag -> !critical.contains(tag)).toList();
        if (minor.isEmpty() || !before.containsAll(critical) || critical.isEmpty()) {
            return;
        }
        var part = chance.pick(minor);
        stops.clear();
        fail(owner().orElseThrow(), part);
        pass(5 * MINUTE);
        require(
                stops.stream().allMatch(tag -> needsOf(tag).contains(part)),
                part + " is not critical, and its failure has stopped " + stops);
    }

    private Set<Tag> needsOf(Tag part) {
        return needs.getOrDefault(part, Set.of());
    }

    private static Set<Tag> faults(Machine machine) {
        var all = new TreeSet<>(machine.unstartable);
        all.addAll(machine.unhealthy);
        return all;
    }

    private Set<Tag> possibleOn(Machine machine) {
        var parts = new TreeSet<>(needs.keySet());
        parts.removeIf(tag -> !Collections.disjoint(needsOf(tag), faults(machine)));
        return parts;
    }

    private long criticalOf(Set<Tag> parts) {
        return parts.stream().filter(critical::contains).count();
    }

    private Set<Tag> running() {
        var parts = new TreeSet<>(needs.keySet());
        parts.removeIf(tag -> servers().stream().noneMatch(each -> each.acting.works(tag)));
        return parts;
    }

    private boolean isTopRunning() {
        return running().stream()
                .anyMatch(tag -> needs.values().stream()
                                .filter(each -> each.contains(tag))
                                .count()
                        == 1);
    }

    private Optional<Machine> owner() {
        return servers().stream().filter(each -> !each.acting.isEmpty()).findFirst();
    }

    private List<Machine> servers() {
        return given.layout().servers().stream().map(world::machine).toList();
    }

    private void pass(long nanos) {
        world.until(world.agenda.now() + nanos);
    }

    private void require(boolean promise, String otherwise) {
        if (!promise) {
            throw new Violation(this, world, otherwise + "; needs " + needs + ", critical " + critical);
        }
    }
}
