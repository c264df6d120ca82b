package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.Drills;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the commands about drills: an operator starts or cancels one, and nodes report that it is due, ready, measured or stuck. A report
 * names the step that it is about, and is rejected when that step is over.
 */
final class DrillCommands {
    private DrillCommands() {}

    static void start(ClusterTransaction tx, Command.StartDrill c) {
        var plan = c.plan();
        Preconditions.knownResource(tx, plan.tag());
        var running = tx.drills.running();
        if (running != null && !plan.isScheduled()) {
            throw RejectedException.because(
                    "only one drill runs at a time, and {}. Next: ark drill",
                    running.drill().headline());
        }
        if (c.seen() != tx.drills.lastId()) {
            throw RejectedException.because("another drill has just been requested. Next: ark drill");
        }
        if (plan.isScheduled() && tx.drills.scheduled().size() >= Drills.MOST) {
            throw RejectedException.because("{} drills are scheduled already. Next: ark drill", Drills.MOST);
        }
        var obstacle = plan.problem().or(() -> DrillChecks.obstacle(tx.before, plan));
        if (obstacle.isPresent()) {
            throw RejectedException.because(obstacle.get());
        }
        var services = new TreeSet<Tag>();
        if (tx.has(Feature.DRILLS_GIVE_BACK)) {
            DrillChecks.involved(tx.before, plan).forEach(each -> services.add(each.top()));
        }
        var drill = Drill.requested(tx.index, plan, tx.askedBy, services);
        tx.drills = tx.drills.requested(drill);
        if (plan.isScheduled()) {
            tx.addEvent(Severity.INFO, plan.tag(), drill.headline());
        } else {
            begin(tx, drill);
        }
    }

    static void due(ClusterTransaction tx, Command.DrillDue c) {
        var drill = tx.drills
                .find(c.id())
                .filter(each -> each.result() == DrillResult.SCHEDULED && tx.drills.running() == null)
                .orElseThrow(() -> over(c.id()));
        DrillChecks.obstacle(tx.before, drill.plan())
                .or(() -> DrillChecks.unnamed(tx.before, drill))
                .ifPresentOrElse(why -> DrillProgress.end(tx, drill, DrillResult.REFUSED, why), () -> begin(tx, drill));
    }

    private static void begin(ClusterTransaction tx, Drill requested) {
        var state = tx.before;
        var tag = requested.plan().tag();
        var kits = new TreeMap<Tag, String>();
        for (var member : Hierarchies.of(state, tag).members()) {
            var served = state.kits().served().get(member);
            var kit = Preconditions.knownResource(tx, member).kit();
            kits.put(member, served == null ? kit : kit + " " + served.kit().text());
        }
        var drill = requested.begun(
                DrillChecks.resolved(state, requested.plan()), tx.atMillis, DrillChecks.rtoMillis(state, tag), kits);
        var home = Objects.requireNonNull(state.placementOf(tag).owner());
        tx.drills = tx.drills.with(DrillRun.of(drill, home, DrillChecks.homes(state, drill.plan()), tx.index));
        tx.addEvent(Severity.INFO, tag, drill.headline());
    }

    static void cancel(ClusterTransaction tx, Command.CancelDrill c) {
        if (tx.drills.find(c.id()).isEmpty()) {
            throw RejectedException.notFound("there is no drill {}. Next: ark drill", c.id());
        }
        var why = Message.of("{} has asked for that", tx.askedBy);
        var run = tx.drills.running();
        if (run != null
                && run.drill().id() == c.id()
                && run.verdict() != DrillResult.PASSED
                && c.seen() != DrillResult.PASSED) {
            new DrillProgress(tx, run)
                    .endAtOnce(DrillResult.CANCELLED, Message.of("{} has ended it at once", tx.askedBy));
        } else {
            stop(tx, c.id(), DrillResult.CANCELLED, why);
        }
    }

    static void windowClosed(ClusterTransaction tx, Command.DrillWindowClosed c) {
        var run = tx.drills.running();
        if (run != null && run.drill().id() == c.id() && !run.hasCaseLeft()) {
            throw over(c.id());
        }
        stop(tx, c.id(), DrillResult.ABORTED, Message.of("its window has closed"));
    }

    /** Ends a drill early. A step that has begun comes to its end, and the services return. */
    private static void stop(ClusterTransaction tx, long id, DrillResult result, Message why) {
        var drill = tx.drills.open().filter(each -> each.id() == id).findFirst().orElseThrow(() -> over(id));
        var run = tx.drills.running();
        if (run == null || run.drill().id() != id || run.isPreparing()) {
            DrillProgress.end(tx, drill, result, why);
            return;
        }
        if (run.verdict() != DrillResult.PASSED) {
            throw over(id);
        }
        var stopped = run.judged(result, why);
        tx.drills = tx.drills.with(
                run.stage() == DrillRun.Stage.WAITING
                        ? stopped.awaiting(List.of(DrillCase.RETURN), tx.index)
                        : stopped);
        tx.info(drill.plan().tag(), MessageId.DRILL_ENDS_EARLY, id, why);
    }

    static void ready(ClusterTransaction tx, Command.DrillReady c) {
        var run = at(tx, c.since(), DrillRun.Stage.WAITING);
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        tx.drills = tx.drills.with(run.withReady(c.node()).withDrill(run.drill().running(c.node(), c.version())));
    }

    static void storeWasCut(ClusterTransaction tx, Command.DrillStoreWasCut c) {
        tx.drills = tx.drills.with(at(tx, c.since(), DrillRun.Stage.INJECTING).recovering());
    }

    static void measured(ClusterTransaction tx, Command.DrillMeasured c) {
        var run = at(tx, c.since(), DrillRun.Stage.RECOVERING);
        if (DrillChecks.outage(tx.before, run).isPresent()) {
            throw over(run.drill().id());
        }
        new DrillProgress(tx, run).measured(c);
    }

    static void stuck(ClusterTransaction tx, Command.DrillStuck c) {
        new DrillProgress(tx, at(tx, c.since(), c.stage())).stuck(c.why());
    }

    private static DrillRun at(ClusterTransaction tx, long since, DrillRun.Stage stage) {
        var run = tx.drills.running();
        if (run == null || run.since() != since || run.stage() != stage) {
            throw RejectedException.stale("that step of the drill is over");
        }
        return run;
    }

    private static RejectedException over(long id) {
        return RejectedException.stale("drill {} has ended, or is about to", id);
    }
}
