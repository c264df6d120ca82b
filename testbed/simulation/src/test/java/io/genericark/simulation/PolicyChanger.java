package io.genericark.simulation;

import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.TreeSet;

/** Under some seeds, sets sites and failover policies at bad moments, and answers some of the questions that follow. */
final class PolicyChanger {
    /** Separates its random stream from all others, so that each seed without policies keeps its meaning. */
    private static final long STREAM = 0x706F6C69;

    private static final double SEEDS = 0.3;
    private static final long GAP_MILLIS = 3_000;

    private final World world;
    private final Operator operator;
    private final Chance chance;
    private final Chance colocations;

    PolicyChanger(World world, Operator operator) {
        this.world = world;
        this.operator = operator;
        chance = new Chance(world.plan.seed() ^ STREAM);
        colocations = new Chance(~world.plan.seed() ^ STREAM);
    }

    void start() {
        // without a safeguard, a run must show the harm itself
        if ((chance.happens(SEEDS) || world.isCombined()) && world.safeguards.containsAll(Safeguard.ALL)) {
            next();
            answer();
        }
    }

    private void next() {
        world.agenda.in(chance.millis(1, 2 * GAP_MILLIS), () -> {
            if (!world.isCalm()) {
                operator.ask(command());
                next();
            }
        });
    }

    private Command command() {
        var tags = List.copyOf(world.log.newest().resources().keySet());
        if (tags.isEmpty() || chance.happens(0.3)) {
            var node = chance.pick(List.copyOf(world.machines())).id;
            return new Command.SetSite(node, chance.pick(List.of("", "tokyo", "osaka")));
        }
        if (colocations.happens(0.2)) {
            return new Command.SetColocation(colocations.pick(tags), colocation(colocations.pick(tags)));
        }
        return new Command.SetFailover(
                chance.pick(tags),
                FailoverPolicy.DEFAULT
                        .with()
                        .failover(chance.pick(List.of(Failover.values())))
                        .switchbackDelayMillis(500L * chance.below(3))
                        .answerMillis(500L * (1 + chance.below(3)))
                        .unanswered(chance.pick(List.of(FailoverAnswer.values())))
                        .failedStop(
                                world.operations.occur() ? chance.pick(List.of(FailedStop.values())) : FailedStop.BLOCK)
                        .build());
    }

    private Colocation colocation(Tag other) {
        var others = new TreeSet<>(List.of(other));
        return switch (colocations.below(4)) {
            case 0 -> Colocation.ANY;
            case 1 -> Colocation.ANY.withAvoid(others);
            case 2 -> Colocation.ANY.withNeverWith(others);
            default -> Colocation.ANY.withOnlyWith(others);
        };
    }

    /** What is not answered here gets the default of its policy. */
    private void answer() {
        world.agenda.in(chance.millis(100, 2_000), () -> {
            if (!world.isCalm()) {
                var state = world.log.newest();
                Hierarchies.all(state).stream()
                        .filter(hierarchy -> FailoverQuestions.isOpen(state, hierarchy))
                        .forEach(hierarchy -> operator.ask(new Command.AnswerFailover(
                                hierarchy.key(), chance.pick(List.of(FailoverAnswer.values())))));
                answer();
            }
        });
    }
}
