package io.genericark.simulation;

import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.node.Effect;
import io.genericark.core.node.StepResult;
import io.genericark.core.placement.Phase;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;

/**
 * After the cluster has settled, one kit-host is overloaded or broken for minutes, and nothing else is wrong.
 *
 * <ul>
 *   <li>A starved kit-host is not replaced, and its service counts as running for two minutes, but not for ever.
 *   <li>One that does not start, or keeps ending, is started less and less often. It is a problem, and a failover prefers another node.
 * </ul>
 */
final class LastingOverload implements Invariant {
    private static final long SECONDS = 240;
    private static final long EXCUSED_SECONDS = 120;

    /** The most starts of a kit-host that are allowed. Without a pause, even one that lives for 11 s would start more than 20 times. */
    private static final int MOST_STARTS = 17;

    private final World world;
    private final Tag tag;
    private final Machine owner;

    private LastingOverload(World world, Tag tag) {
        this.world = world;
        this.tag = tag;
        owner = world.machine(
                Objects.requireNonNull(world.log.newest().placementOf(tag).owner()));
    }

    /** Runs this part of the simulation to its end. */
    static void play(World world) {
        var state = world.log.newest();
        var tags = state.resources().keySet().stream()
                .filter(tag -> !Objects.requireNonNull(state.resources().get(tag))
                        .kit()
                        .equals(KitHost.BARE))
                .filter(tag -> Hierarchies.children(state, tag).isEmpty())
                .filter(tag -> world.machines().stream().anyMatch(machine -> machine.acting.works(tag)))
                .toList();
        if (tags.isEmpty() || world.silent.exists() || world.replicated || world.database != null) {
            return;
        }
        var chance = world.overloads.chance;
        var overload = new LastingOverload(world, chance.pick(tags));
        if (chance.happens(0.5)) {
            overload.starve();
        } else {
            overload.breakStandby(chance.pick(List.of(Overloads.Kind.DOES_NOT_START, Overloads.Kind.KEEPS_ENDING)));
        }
    }

    private void starve() {
        world.overloads.begin(owner, Overloads.Kind.STARVED, SECONDS * World.SECOND);
        world.invariants.add(this);
        var seconds = 0;
        while (seconds < SECONDS
                && Objects.requireNonNull(owner.process()).view().local(tag).isIn()
                && world.log.newest().placementOf(tag).phase() == Phase.PLACED) {
            world.until(world.agenda.now() + World.SECOND);
            seconds++;
        }
        require(
                seconds > EXCUSED_SECONDS,
                tag + " is blamed after " + seconds + " s in which " + owner + " got no CPU time");
        require(seconds < SECONDS, tag + " has not answered for " + seconds + " s, and nothing is done about it");
    }

    @Override
    public void stepped(World world, Machine machine, StepResult next) {
        require(
                next.effects().stream().noneMatch(Effect.ReplaceKitHost.class::isInstance),
                "a kit-host is replaced because it got no CPU time");
    }

    private void breakStandby(Overloads.Kind kind) {
        var state = world.log.newest();
        var hierarchy = Hierarchies.of(state, tag);
        var standbys = state.nodes().keySet().stream()
                .filter(id -> world.machine(id) != owner && Candidates.obstacle(state, hierarchy, id) == null)
                .filter(id -> !state.placementOf(tag).failedOn().containsKey(id))
                .sorted(Candidates.bestFirst(state, hierarchy))
                .toList();
        if (standbys.isEmpty()) {
            return;
        }
        var broken = standbys.getFirst();
        var overload = world.overloads.begin(world.machine(broken), kind, 2 * SECONDS * World.SECOND);
        world.until(world.agenda.now() + SECONDS * World.SECOND);
        require(
                overload.starts.size() <= MOST_STARTS,
                broken + " has started " + overload.starts.size() + " kit-hosts");

        var before = world.log.newest();
        var isAvoidable = before.has(Feature.KIT_HOST_READINESS)
                && owner.id.equals(before.placementOf(tag).owner())
                && !RunsBesideWhatItMay.binds(before, tag)
                && standbys.stream()
                        .anyMatch(id -> !id.equals(broken)
                                && Candidates.obstacle(before, hierarchy, id) == null
                                && !before.placementOf(tag).failedOn().containsKey(id));
        if (isAvoidable) {
            owner.crash();
            for (var i = 0;
                    i < 100
                            && standbys.stream()
                                    .noneMatch(id -> id.equals(
                                            world.log.newest().placementOf(tag).owner()));
                    i++) {
                world.until(world.agenda.now() + World.SECOND / 5);
            }
            require(
                    !broken.equals(world.log.newest().placementOf(tag).owner()),
                    tag + " fails over to " + broken + ", whose kit-host " + kind);
        }
        require(
                Objects.requireNonNull(before.nodes().get(broken)).problems().stream()
                        .anyMatch(problem -> problem.title().is(MessageId.KIT_HOST_DOWN)),
                "the status does not show that the kit-host of " + broken + " " + kind);
    }

    private void require(boolean promise, String otherwise) {
        if (!promise) {
            throw new Violation(this, world, otherwise);
        }
    }
}
