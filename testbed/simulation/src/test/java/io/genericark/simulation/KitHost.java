package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Tracking;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs the actions of kits that are slow, fail, hang, have an unknown outcome, or never answer. */
final class KitHost {
    /** A kit that has neither quickCheck nor recover. */
    static final String BARE = "bare";

    static final String PLAIN = "plain";

    private static final String UNREPAIRED = "the far table cannot be written";
    private static final String HOLLOW = "reported success without having started it";

    private final Machine machine;
    private final World world;
    private final SortedMap<Long, ActionOrder> running = new TreeMap<>();
    private final SortedSet<Tag> unconfirmed = new TreeSet<>();
    final PowerSwitch powerSwitch;
    private boolean down;
    private long generation;

    KitHost(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
        powerSwitch = new PowerSwitch(machine);
    }

    boolean isBusyWith(Tag tag) {
        return running.values().stream().anyMatch(o -> o.tag().equals(tag) && o.action() != Action.PREPARE_MOVE);
    }

    /** Resources whose last restore did nothing and reported success, and of which no check has been inconclusive since. */
    SortedSet<Tag> unconfirmed() {
        return unconfirmed;
    }

    void start(ActionOrder order) {
        if (down) {
            return;
        }
        running.put(order.actionId(), order);
        world.silent.ordered(order);
        if (order.action() == Action.PREPARE_MOVE) {
            var drawn = world.moves.answer(machine, order);
            answer(order, drawn.nanos(), drawn.result());
            return;
        }
        var mayWait = order.action() == Action.RESTORE || order.action() == Action.REMOVE;
        if (world.loadsKitsSlowly && mayWait && !world.isCalm() && world.chance.happens(0.3)) {
            answer(
                    order,
                    world.chance.millis(2, order.timeoutMillis()),
                    ActionResult.of(Outcome.POSTPONED, "not loaded"));
            return;
        }
        if (world.restoresGiveWay && order.action() == Action.RESTORE && !world.isCalm() && world.chance.happens(0.4)) {
            var when = world.chance.happens(0.7)
                    ? ActionResult.GaveWay.BEFORE_WRITING
                    : ActionResult.GaveWay.AFTER_WRITING;
            world.disturbances.kit(machine);
            answer(
                    order,
                    world.chance.millis(2, order.timeoutMillis()),
                    new ActionResult(Outcome.NOT_STARTED, "no answer", "", Tracking.UNKNOWN, when));
            return;
        }
        var overloaded = world.overloads.answer(machine, order);
        if (overloaded != null) {
            world.disturbances.kit(machine);
            answer(order, overloaded.afterNanos(), overloaded.result());
            return;
        }
        var startsIt = order.action() == Action.RESTORE || order.action() == Action.RECOVER;
        if (startsIt && !machine.acting.has(order.tag())) {
            machine.trueStates.started(order.tag());
            machine.acting.set(order.tag(), RunningResources.Condition.PARTLY);
        }
        if (world.sickService != null) {
            var drawn = world.sickService.answer(machine.id, order);
            answer(order, drawn.afterNanos(), drawn.result());
            return;
        }
        var timeout = order.timeoutMillis();
        if (world.isCalm() || !world.chance.happens(world.plan.kitTroubleMillionths() / 1e6)) {
            answer(order, world.chance.mostlyShort(2, Math.min(800, timeout)), usual(order));
        } else if (world.chance.happens(0.15)) {
            world.disturbances.kit(machine);
            world.trace.add(world.agenda.now(), machine.id, () -> "the kit-host will never answer " + order.actionId());
        } else {
            var outcome = trouble(order.action());
            var late = outcome == Outcome.TIMED_OUT;
            var isHollow = outcome == Outcome.OK
                    && order.action() == Action.RESTORE
                    && !order.kit().equals(BARE); // nothing could detect it there
            answer(
                    order,
                    world.chance.millis(late ? timeout : 2, timeout),
                    ActionResult.of(outcome, isHollow ? HOLLOW : "trouble"));
        }
    }

    private Outcome trouble(Action action) {
        return switch (world.chance.below(5)) {
            case 0 -> Outcome.TIMED_OUT;
            case 1 ->
                action != Action.QUICK_CHECK
                        ? Outcome.INDETERMINATE
                        : world.chance.happens(0.5) ? Outcome.UNKNOWN : Outcome.UNANSWERED;
            case 2 -> Outcome.OK;
            case 3 -> action == Action.QUICK_CHECK ? Outcome.DRIFTED : Outcome.FAILED;
            default -> Outcome.FAILED;
        };
    }

    private ActionResult usual(ActionOrder order) {
        var bare = order.kit().equals(BARE);
        if (order.action() == Action.RESTORE && !machine.kits.has(order.kit())) {
            return ActionResult.of(Outcome.FAILED, "no kit " + order.kit() + " here");
        }
        if (order.action() == Action.RESTORE && machine.unstartable.contains(order.tag())) {
            return ActionResult.of(Outcome.FAILED, "it cannot start here");
        }
        return switch (order.action()) {
            case RESTORE, REMOVE, PREPARE_MOVE -> ActionResult.OK;
            case RECOVER -> bare ? ActionResult.of(Outcome.UNSUPPORTED, "no recover") : recovered(order);
            case QUICK_CHECK, PROBE -> bare ? ActionResult.of(Outcome.UNSUPPORTED, "no quickCheck") : looked(order);
            case DEEP_CHECK -> bare ? ActionResult.of(Outcome.UNSUPPORTED, "no deepCheck") : ActionResult.OK;
        };
    }

    /** Reports a drift now and then, which must not move anything. */
    private ActionResult looked(ActionOrder order) {
        if (world.silent.is(order.tag())) {
            return ActionResult.of(Outcome.UNANSWERED, "it never answers");
        }
        return order.actionId() % 7 == 0 && world.drifts && !(world.isCalm() && world.operations.occur())
                ? ActionResult.of(Outcome.DRIFTED, "a far table leads away")
                : ActionResult.OK;
    }

    /** Repairs what does not work. What has only drifted is repaired in some cases. */
    private ActionResult recovered(ActionOrder order) {
        return machine.acting.works(order.tag()) && order.actionId() % 2 == 0
                ? ActionResult.of(Outcome.FAILED, UNREPAIRED)
                : ActionResult.OK;
    }

    private void answer(ActionOrder order, long afterNanos, ActionResult result) {
        var mine = generation;
        world.agenda.in(
                afterNanos,
                () -> machine.whenItRuns(() -> {
                    if (mine == generation && machine.kitHost == this && running.remove(order.actionId()) != null) {
                        finish(order, result);
                    }
                }));
    }

    private void finish(ActionOrder order, ActionResult planned) {
        if (order.action() == Action.PREPARE_MOVE) { // whatever it says, it is no reason to stop anything
            machine.deliverSoon(new NodeEvent.ActionFinished(order.actionId(), planned));
            return;
        }
        if (order.action() == Action.REMOVE) {
            machine.trueStates.removing(order.tag());
        }
        var seen = order.action() == Action.REMOVE && world.operations.isBusy(machine, order.tag())
                ? act(order, ActionResult.of(Outcome.FAILED, "it is busy"))
                : order.action() == Action.PROBE
                        ? machine.trueStates.probe(order, planned)
                        : machine.trueStates.misleads(order, planned)
                                ? machine.trueStates.mislead(order)
                                : act(order, planned);
        world.trace.add(
                world.agenda.now(),
                machine.id,
                () -> order.action() + " of " + order.tag() + " ended " + seen.outcome());
        machine.deliverSoon(new NodeEvent.ActionFinished(order.actionId(), machine.trueStates.observed(order, seen)));
    }

    private ActionResult act(ActionOrder order, ActionResult planned) {
        var seen = (order.action() == Action.QUICK_CHECK || order.action() == Action.DEEP_CHECK)
                        && (planned.outcome() == Outcome.OK || planned.outcome() == Outcome.DRIFTED)
                        && (!machine.acting.works(order.tag())
                                || world.monitors.failsQuickChecks(machine.id)
                                || world.operations.failsForChild(machine, order.tag()))
                ? ActionResult.of(Outcome.FAILED, "it does not work")
                : planned;
        if (isTrouble(seen)) {
            world.disturbances.kit(machine);
        }
        takeEffect(order, seen);
        return seen;
    }

    /** A drift that cannot be repaired, and a check that cannot tell, are no reason to stop anything. */
    private static boolean isTrouble(ActionResult result) {
        return !EnumSet.of(Outcome.OK, Outcome.DRIFTED, Outcome.UNKNOWN, Outcome.UNSUPPORTED, Outcome.CANCELLED)
                        .contains(result.outcome())
                && !result.reason().equals(UNREPAIRED);
    }

    private void takeEffect(ActionOrder order, ActionResult result) {
        var outcome = result.outcome();
        var done = outcome == Outcome.OK || (outcome == Outcome.INDETERMINATE && world.chance.happens(0.5));
        if (outcome != Outcome.FAILED && outcome != Outcome.UNANSWERED) {
            unconfirmed.remove(order.tag());
        }
        if (result.reason().equals(HOLLOW)) {
            machine.acting.set(order.tag(), RunningResources.Condition.BROKEN);
            unconfirmed.add(order.tag());
            return;
        }
        switch (order.action()) {
            case RESTORE, RECOVER -> {
                if (done) {
                    machine.remains.end(order.tag()); // it takes over what still runs
                    var isSick = machine.unhealthy.contains(order.tag()) || machine.unstartable.contains(order.tag());
                    machine.acting.set(
                            order.tag(),
                            isSick ? RunningResources.Condition.BROKEN : RunningResources.Condition.WORKING);
                }
            }
            case REMOVE -> {
                if (done) {
                    machine.remains.end(order.tag());
                    machine.acting.end(order.tag());
                }
            }
            case QUICK_CHECK, DEEP_CHECK, PREPARE_MOVE, PROBE -> {}
        }
    }

    void cancel(long actionId) {
        var order = running.get(actionId);
        if (order != null && world.chance.happens(0.8)) {
            answer(order, world.chance.mostlyShort(1, 200), ActionResult.of(Outcome.CANCELLED, "cancelled"));
        }
    }

    /** Ends the kit-host. Its running actions get no answer, and actions ordered before the node learns of its end do not run either. */
    void kill(String why) {
        if (down) {
            return;
        }
        world.disturbances.kit(machine);
        powerSwitch.end();
        running.clear();
        unconfirmed.clear();
        down = true;
        var mine = ++generation;
        world.agenda.in(
                world.chance.mostlyShort(5, 300),
                () -> machine.whenItRuns(() -> {
                    var process = machine.process();
                    if (mine == generation && machine.kitHost == this && process != null) {
                        var ordered =
                                Set.copyOf(process.view().actions().running().keySet());
                        machine.deliver(new NodeEvent.KitHostDied(why, ordered));
                    }
                }));
    }

    /** A new, idle kit-host starts: the node has learned of the end, or the guard has ended everything. */
    void replace() {
        powerSwitch.end();
        running.clear();
        unconfirmed.clear();
        down = false;
        generation++;
    }
}
