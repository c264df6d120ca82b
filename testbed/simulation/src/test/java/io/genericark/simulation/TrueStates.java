package io.genericark.simulation;

import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.StopContract;
import io.genericark.core.resource.Tracking;
import io.genericark.core.stop.ReleaseTimes;
import io.genericark.core.stop.StopContracts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes the services of one machine differ from what their kits report: a remove fails although it has worked, or succeeds although it has
 * not, and a check fails for a sick service as for a stopped one. {@link OneActs} judges by what truly runs.
 *
 * <p>It leaves out what no observation could reveal, and what the failure model lists: a remove lies only to a check that is trusted and
 * would notice,  a service does not fall sick during its stop, and an untracked service ends with the lease of its node.
 */
final class TrueStates {
    private static final double FAULTS = 0.3;

    /** What the guard can do about a service. */
    enum Kind {
        /** A daemon, which the guard stops by killing its processes. */
        DAEMON,
        /** A container, which the guard stops by running a release step. */
        CONTAINER,
        UNTRACKED
    }

    private static final List<Tracking.Check> CHECKS = List.of(
            Tracking.Check.UNDECLARED,
            Tracking.Check.UNDECLARED,
            Tracking.Check.DECLARED_ON,
            Tracking.Check.DECLARED_OFF);

    private final Machine machine;
    private final World world;

    /** Healthy at the beginning of their stop, and so until they end. */
    private final Set<Tag> healthyAtStop = new HashSet<>();

    TrueStates(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
    }

    /**
     * Whether true and reported states may differ. False in the runs whose kit-hosts observe nothing, and whose kits never
     * lie about a remove.
     */
    boolean differ() {
        return world.kitsMislead;
    }

    Kind kind(Tag tag) {
        return kind(world, tag);
    }

    /** How long the release step of a resource takes if it has no policy for that. */
    static long stepMillis(World world, Tag tag) {
        return world.stepsAreScripts && kind(world, tag) != Kind.DAEMON ? ReleaseTimes.SCRIPT_STEP_MILLIS : 0;
    }

    private static Kind kind(World world, Tag tag) {
        return Kind.values()[of(world, tag).below(Kind.values().length)];
    }

    private static Chance of(World world, Tag tag) {
        return new Chance(
                world.plan.seed() ^ Plan.TRUE_STATES ^ ((long) tag.value().hashCode() << 20));
    }

    private Tracking tracking(ActionOrder order) {
        var chance = of(world, order.tag());
        var kind = Kind.values()[chance.below(Kind.values().length)];
        var observed = new Tracking(
                        kind == Kind.DAEMON ? Tracking.Processes.SEEN : Tracking.Processes.NONE,
                        kind == Kind.CONTAINER,
                        order.kit().equals(KitHost.BARE)
                                ? Tracking.Check.NONE
                                : CHECKS.get(chance.below(CHECKS.size())),
                        chance.happens(0.6) ? Tracking.Answer.FAILED : Tracking.Answer.NOT_ASKED)
                .withReleaseMillis(stepMillis(world, order.tag()));
        var type = type(order.tag());
        if (type == Tracking.Type.UNDECLARED) {
            return observed;
        }
        var check = type == Tracking.Type.EXTERNAL ? Tracking.Check.DECLARED_OFF : Tracking.Check.DECLARED_ON;
        return observed.with()
                .type(type)
                .check(observed.check() == Tracking.Check.NONE ? Tracking.Check.NONE : check)
                .whenStopped(Tracking.Answer.NOT_ASKED)
                .hasNothingToRelease(type == Tracking.Type.EXTERNAL)
                .build();
    }

    /** An untracked service is external, or its kit says managed and has no release step. */
    private Tracking.Type type(Tag tag) {
        var chance =
                new Chance(world.plan.seed() ^ Plan.TRUE_STATES ^ tag.value().hashCode());
        if (!world.kitsDeclare || chance.happens(0.3)) {
            return Tracking.Type.UNDECLARED;
        }
        return switch (kind(tag)) {
            case DAEMON -> Tracking.Type.DAEMON;
            case CONTAINER -> Tracking.Type.MANAGED;
            case UNTRACKED -> chance.happens(0.5) ? Tracking.Type.EXTERNAL : Tracking.Type.MANAGED;
        };
    }

    private StopContract contract(ActionOrder order) {
        return StopContracts.of(CheckAfterRemove.AUTO, tracking(order));
    }

    /** The result with what the kit-host has observed. An action that it has not answered itself has no observations. */
    ActionResult observed(ActionOrder order, ActionResult result) {
        return !differ() || result.outcome() == Outcome.TIMED_OUT || result.outcome() == Outcome.POSTPONED
                ? result
                : new ActionResult(
                        result.outcome(),
                        result.reason(),
                        result.warning(),
                        tracking(order),
                        result.gaveWay(),
                        detail(order, result));
    }

    private ActionResult.Detail detail(ActionOrder order, ActionResult result) {
        if (!world.kitsDeclare || result.outcome() != Outcome.FAILED) {
            return ActionResult.Detail.NONE;
        } else if (order.action() == Action.REMOVE) {
            return order.actionId() % 2 == 0 ? ActionResult.Detail.RETURNED_FAILURE : ActionResult.Detail.NONE;
        }
        return order.action() == Action.PROBE && hasEnded(order.tag())
                ? ActionResult.Detail.STOPPED
                : ActionResult.Detail.NONE;
    }

    private boolean hasEnded(Tag tag) {
        return !machine.acting.has(tag) && !machine.remains.runs(tag);
    }

    /** Whether a resource may fall sick, which it does not after a stop has found it healthy. */
    boolean mayFallSick(Tag tag) {
        return !healthyAtStop.contains(tag);
    }

    void started(Tag tag) {
        healthyAtStop.remove(tag);
    }

    ActionResult probe(ActionOrder order, ActionResult planned) {
        var tag = order.tag();
        if (planned.outcome() == Outcome.TIMED_OUT || planned.outcome() == Outcome.CANCELLED) {
            return planned;
        } else if (world.silent.is(tag)) {
            return ActionResult.of(Outcome.UNANSWERED, "it never answers");
        } else if (isHealthy(tag)) {
            healthyAtStop.add(tag);
            return ActionResult.OK;
        }
        return planned.outcome() == Outcome.OK || planned.outcome() == Outcome.DRIFTED
                ? ActionResult.of(Outcome.FAILED, "it does not work")
                : planned;
    }

    /** An external resource has nothing that could go on, whatever its remove reports. */
    void removing(Tag tag) {
        if (type(tag) == Tracking.Type.EXTERNAL) {
            end(tag);
        }
    }

    private boolean isHealthy(Tag tag) {
        return machine.acting.works(tag) || (machine.acting.has(tag) && healthyAtStop.contains(tag));
    }

    /** Whether this remove, which would have succeeded, misleads instead. */
    boolean misleads(ActionOrder order, ActionResult planned) {
        return differ()
                && order.action() == Action.REMOVE
                && planned.outcome() == Outcome.OK
                && !world.isCalm()
                && world.trueStateChance.happens(FAULTS);
    }

    /** Lets such a remove take effect or not, and returns what it reports. */
    ActionResult mislead(ActionOrder order) {
        var tag = order.tag();
        var isDaemon = kind(tag) == Kind.DAEMON;
        var isNoticed = isHealthy(tag)
                && !world.silent.is(tag)
                && contract(order).confirmation() == StopContract.Confirmation.ALWAYS
                && contract(order).isCheckTrusted();
        world.disturbances.kit(machine);
        if ((isDaemon || isNoticed) && world.trueStateChance.happens(0.5)) {
            if (isDaemon && world.safeguards.contains(Safeguard.REMAINING_PROCESSES_ARE_ENDED)) {
                end(tag);
            } else {
                healthyAtStop.add(tag);
            }
            return ActionResult.OK;
        }
        if (world.trueStateChance.happens(0.4)) {
            end(tag);
        }
        return ActionResult.of(Outcome.FAILED, "its stop has failed");
    }

    /** Lets the guard release one resource, and returns its answer. */
    ActionResult release(Tag tag) {
        var kind = kind(tag);
        if (type(tag) == Tracking.Type.EXTERNAL) {
            end(tag); // its remove may not have run
        }
        if (kind == Kind.UNTRACKED || (kind == Kind.DAEMON && !machine.acting.has(tag) && !machine.remains.runs(tag))) {
            if (machine.acting.has(tag)) {
                machine.remains.notFound(tag);
            }
            return ActionResult.of(Outcome.UNKNOWN, "nothing was found");
        } else if (!world.isCalm() && world.trueStateChance.happens(0.1)) {
            machine.remains.notFound(tag);
            return ActionResult.of(Outcome.FAILED, "it would not die");
        }
        end(tag);
        return ActionResult.OK;
    }

    private void end(Tag tag) {
        machine.acting.end(tag);
        machine.remains.end(tag);
    }
}
