package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.DrillStep;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlannedMove.Kind;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.rules.services.OwnerCommands;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Takes the running drill from step to step. A drill decides no placement by itself: it asks for switchovers as an operator would, and its
 * faults are those that the cluster survives anyway. Lives inside one call of {@link ClusterMachine}.
 *
 * <pre>
 * WAITING      every node is ready, and nothing is in the way    a move: RECOVERING; a fault: INJECTING
 * INJECTING    the resource has failed, or the node is lost      RECOVERING
 * RECOVERING   the observer has measured the outage              WAITING for the next step
 * any          it goes wrong, or takes too long                  no further case; the services return
 * any          a real failure or a command gets in its way       aborted: the fault ends, and the services return
 * </pre>
 *
 * {@link DrillReturn} says which services return. Before {@link Feature#DRILLS_GIVE_BACK}, every failure and every command aborts a drill,
 * and nothing returns then.
 */
final class DrillProgress {
    private final ClusterTransaction tx;
    private final Tag tag;
    private final boolean givesBack;
    private DrillRun run;

    DrillProgress(ClusterTransaction tx, DrillRun run) {
        this.tx = tx;
        this.run = run;
        tag = run.plan().tag();
        givesBack = tx.has(Feature.DRILLS_GIVE_BACK);
    }

    /** Advances the drill, after the scheduler has settled what follows from this command. */
    static void settle(ClusterTransaction tx, Command command) {
        if (!tx.drills.failures().isEmpty()) {
            var cleared = command instanceof Command.ClearFailures(Tag tag)
                    ? Hierarchies.of(tx.before, tag).members()
                    : Set.<Tag>of();
            tx.drills = tx.drills.forgettingFailures(tag -> cleared.contains(tag) || !tx.resources.containsKey(tag));
        }
        var run = tx.drills.running();
        if (run != null) {
            new DrillProgress(tx, run).follow(command);
        }
    }

    private void follow(Command command) {
        var state = tx.state();
        var disturbance = Stream.of(absorbIntervention(command), lostNode(state), absorbRealFailure(state))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> run.isBetweenCases() ? DrillChecks.unnamed(state, run.drill()) : Optional.empty());
        if (disturbance.isPresent()) {
            judge(DrillResult.ABORTED, disturbance.get());
            if (!givesBack || run.isBetweenCases()) {
                end();
                return;
            }
            if (run.step() != DrillCase.RETURN) {
                tx.info(tag, MessageId.DRILL_ENDS_EARLY, run.drill().id(), disturbance.get());
                forgetInjectedFailure();
                keep(run.awaiting(List.of(DrillCase.RETURN), tx.index));
            }
        }
        run.homes().keySet().forEach(key -> noteFailures(state, key));
        if (disturbance.isEmpty()) {
            run.homes().keySet().forEach(key -> noteRefusal(state, key));
        }
        if (run.verdict() != DrillResult.PASSED && run.isIn(DrillCase.SWITCHOVER::equals) && hasNotLeft()) {
            nextStep();
        }
        if (run.stage() == DrillRun.Stage.WAITING) {
            if (state.isStopped() || DrillChecks.awaited(tx.state(), run).isEmpty()) {
                beginStep(tx.state());
            }
        } else if (run.stage() == DrillRun.Stage.INJECTING && shows(state)) {
            keep(run.recovering());
        } else if (givesBack && run.step() == DrillCase.RETURN) {
            followReturn();
        }
    }

    /**
     * Continues the return, and ends the drill when all is back. A neighbour can return only after the hierarchy that has pushed it away.
     * No observer may be left to end the step.
     */
    private void followReturn() {
        giveBack((key, home) -> !hasFailedOn(key, home) && !DrillReturn.isPossible(tx.before, key, home));
        var isMeasured = run.verdict() != DrillResult.ABORTED
                && run.ready().contains(run.plan().from())
                && isHeld(tx.state());
        if (!isMeasured && DrillChecks.isServed(tx.state(), run)) {
            passStep();
            end();
        }
    }

    /** Takes what an operator has decided about out of the drill. A replicated disk submits {@code OutdateData} by itself. */
    private Optional<Message> absorbIntervention(Command command) {
        var isOwn = command instanceof Command.StartDrill
                || command instanceof Command.CancelDrill
                || command instanceof Command.OutdateData;
        var isDue = command instanceof Command.SwitchoverDue;
        if (isOwn || !(isDue || command instanceof Command.OperatorCommand)) {
            return Optional.empty();
        }
        if (givesBack) {
            var wasHeld = isHeld(tx.before);
            keep(run.withHomes(DrillReturn.homesAfter(tx, run, command)));
            if (!wasHeld || isHeld(tx.state())) {
                return Optional.empty();
            }
        }
        return Optional.of(
                isDue
                        ? Message.of("a scheduled switchover has come due")
                        : Message.of(
                                "an operator has intervened ({})",
                                tx.events().isEmpty()
                                        ? command.getClass().getSimpleName()
                                        : tx.events().getFirst().message()));
    }

    /** True while the resource of the drill is wanted, and the drill has to give it back. */
    private boolean isHeld(ClusterState state) {
        var resource = state.resources().get(tag);
        return resource != null
                && resource.wanted()
                && run.homes().containsKey(Hierarchies.of(state, tag).key());
    }

    /** Names a node that has left although no step has touched it. That matters to a fault, and to a move from or to that node. */
    private Optional<Message> lostNode(ClusterState state) {
        return tx.before.nodes().values().stream()
                .filter(before -> hasGone(state, before))
                .map(ClusterNode::id)
                .filter(id -> !run.isIn(kind -> DrillChecks.mayLose(state, kind, run.home(), id)))
                .filter(id -> !givesBack
                        || run.hasCaseLeft()
                        || (run.step() != DrillCase.SWITCHOVER && run.step() != DrillCase.RETURN)
                        || id.equals(run.home())
                        || id.equals(run.plan().from())
                        || id.equals(run.plan().to())
                        || id.equals(tx.before.placementOf(tag).owner()))
                .findFirst()
                .map(id -> Message.of("{} has left the cluster, and the drill did not cause that", id));
    }

    /**
     * Names a resource that has failed although no step has touched it. If that has happened at its home, the drill no longer brings it
     * back there.
     */
    private Optional<Message> absorbRealFailure(ClusterState state) {
        Optional<Message> found = Optional.empty();
        for (var home : run.homes().entrySet()) {
            var key = home.getKey();
            var failure = isTouched(state, key) ? Optional.<Message>empty() : newFailure(state, key);
            if (found.isEmpty()
                    && (!givesBack || Hierarchies.of(state, key).members().contains(tag))) {
                found = failure;
            }
            if (givesBack
                    && failure.isPresent()
                    && home.getValue().equals(tx.before.placementOf(key).owner())) {
                keep(run.withHomes(SortedMaps.without(run.homes(), key)));
            }
        }
        return found;
    }

    /**
     * Whether the drill may have caused a failure of this hierarchy. After a failed step, a hierarchy may still be on its way from node to
     * node.
     */
    private boolean isTouched(ClusterState state, Tag key) {
        var isDrilled = Hierarchies.of(state, tag).key().equals(key);
        return run.verdict() != DrillResult.PASSED
                || run.isIn(kind -> isDrilled || kind.losesNode() || kind == DrillCase.RETURN);
    }

    private Optional<Message> newFailure(ClusterState state, Tag key) {
        var owner = tx.before.placementOf(key).owner();
        return Hierarchies.of(state, key).members().stream()
                .filter(member -> owner != null
                        && state.statusOf(member, owner).state() == ResourceState.OSF
                        && tx.before.statusOf(member, owner).state() != ResourceState.OSF)
                .findFirst()
                .map(member -> Message.of("{} has failed, and the drill did not cause that", member));
    }

    private static boolean hasGone(ClusterState state, ClusterNode before) {
        var now = state.nodes().get(before.id());
        return before.presence() == MembershipState.JOINED
                && (now == null
                        || now.presence() != MembershipState.JOINED
                        || now.incarnation() != before.incarnation());
    }

    /** A node that gives a service up fails the drill, unless that is the answer to the injected fault. Its mark stays. */
    private void noteFailures(ClusterState state, Tag key) {
        var placement = state.placementOf(key);
        placement.failedOn().forEach((node, why) -> {
            if (tx.before.placementOf(key).failedOn().containsKey(node)) {
                return;
            }
            if (isInjected(key, node, why) && placement.epoch() == run.epoch()) {
                keep(run.withDrill(run.drill().withLast(step -> step.noting(why))));
            } else {
                forgetInjectedFailure();
                judge(DrillResult.FAILED, why);
            }
        });
    }

    /** A move whose first step is refused fails the drill, unless a disturbance has caused that. */
    private void noteRefusal(ClusterState state, Tag key) {
        var now = state.placementOf(key).move();
        tx.before
                .placementOf(key)
                .preparing()
                .filter(move ->
                        move.kind().isOfDrill() && now != null && now.refusals().containsKey(move.to()))
                .ifPresent(move -> judge(
                        DrillResult.FAILED,
                        Message.of(
                                MessageId.MOVE_REFUSED,
                                Hierarchies.of(state, key).name(),
                                move.to(),
                                Objects.requireNonNull(now).refusals().get(move.to()))));
    }

    private boolean hasNotLeft() {
        var placement = tx.state().placementOf(tag);
        return placement.move() != null && placement.epoch() == run.epoch();
    }

    /** Cancels the move of a case, which must not outlast its step. */
    private void callOffMove() {
        var state = tx.state();
        if (state.placementOf(tag)
                .preparing()
                .filter(move -> move.kind() == Kind.DRILL)
                .isPresent()) {
            PlannedMoves.maybeCancel(tx, Hierarchies.of(state, tag));
        }
    }

    /** Whether this failure is the injected one. A check that fails is what the step is about; a recover or a restore that fails is not. */
    private boolean isInjected(Tag key, NodeId node, Message why) {
        return run.isIn(DrillCase::failsResource)
                && node.equals(run.home())
                && Hierarchies.of(tx.before, tag).members().contains(key)
                && OwnerCommands.isFailedCheck(why);
    }

    /**
     * Clears the failure that the drill has injected. A hierarchy that no node has keeps the mark: the scheduler has had its turn, and only
     * a mark makes nodes ask for a retry.
     */
    private void forgetInjectedFailure() {
        var state = tx.state();
        var placement = state.placementOf(tag);
        var why = placement.failedOn().get(run.home());
        if (why != null && placement.phase() != Phase.OUT && isInjected(tag, run.home(), why)) {
            tx.placement(Hierarchies.of(state, tag), placement.cleared(run.home()));
        }
    }

    private boolean shows(ClusterState state) {
        return run.step().losesNode()
                ? tx.before.nodes().values().stream().anyMatch(before -> hasGone(state, before))
                : run.step().failsResource() && !DrillChecks.isServed(state, tag);
    }

    private void beginStep(ClusterState state) {
        var kind = run.step();
        var displaced = DrillReturn.displaced(state, run);
        if (kind == DrillCase.RETURN && displaced.isEmpty()) {
            nextStep();
            return;
        }
        if (kind == DrillCase.RETURN
                && !tx.keeps(Safeguard.DRILL_RETURNS_DESPITE_OUTAGE)
                && !DrillChecks.isServed(state, run)) {
            end();
            return;
        }
        if (givesBack && kind != DrillCase.RETURN) {
            keep(run.withHomes(DrillChecks.homes(state, run.plan())));
        }
        var placement = state.placementOf(tag);
        var owner = Objects.requireNonNullElse(placement.owner(), run.home());
        keep(run.withDrill(run.drill().plus(DrillStep.begun(kind, owner, tx.atMillis)))
                .injecting(placement.incarnation(), placement.epoch()));
        tx.info(tag, MessageId.DRILL_STEP_BEGUN, run.drill().id(), kind.word(), owner);
        if (kind == DrillCase.SWITCHOVER) {
            move(tag, Objects.requireNonNull(run.plan().to()), Kind.DRILL);
            keep(run.recovering());
        } else if (kind == DrillCase.RETURN) {
            if (givesBack) {
                giveBack((_, _) -> true);
            } else {
                displaced.forEach((key, home) -> move(Hierarchies.of(state, key).name(), home, Kind.RETURN));
            }
            keep(run.recovering());
        }
    }

    /** Moves back the chosen hierarchies that can return now. */
    private void giveBack(BiPredicate<Tag, NodeId> isChosen) {
        DrillReturn.displaced(tx.state(), run).forEach((key, home) -> {
            var state = tx.state();
            if (!DrillReturn.isPossible(state, key, home) || !isChosen.test(key, home)) {
                return;
            }
            if (state.placementOf(key).phase() == Phase.OUT) {
                DrillReturn.restore(tx, Hierarchies.of(state, key), home);
            } else {
                move(Hierarchies.of(state, key).name(), home, Kind.RETURN);
            }
        });
    }

    private boolean hasFailedOn(Tag key, NodeId node) {
        return tx.state().placementOf(key).failedOn().containsKey(node);
    }

    /** Requests a switchover, and notes a refusal in the report. A refusal must not undo the command that happens to be applied. */
    private void move(Tag name, NodeId to, Kind kind) {
        try {
            ServiceCommands.switchover(
                    tx,
                    new Command.Switchover(name, to, ""),
                    kind,
                    Message.of("drill {}", run.drill().id()));
        } catch (RejectedException refused) {
            keep(run.withDrill(run.drill().withLast(step -> step.noting(refused.refusal.message()))));
        }
    }

    void measured(Command.DrillMeasured measurement) {
        var outageMillis = measurement.outageMillis();
        var state = tx.state();
        var placement = state.placementOf(tag);
        var owner = Objects.requireNonNullElse(placement.owner(), run.home());
        keep(run.withDrill(run.drill().withLast(step -> step.measured(owner, outageMillis))));
        if (measurement.confidence() == Command.DrillMeasured.Confidence.DOUBTFUL) {
            var doubt = Message.of(
                    "no request of the probe failed, although the service was stopped; check that the probe reaches it");
            keep(run.withDrill(run.drill().withLast(last -> last.noting(doubt))));
        }
        var step = run.drill().steps().getLast();
        if (step.result() == DrillResult.RUNNING) {
            flaw(state, owner, outageMillis).ifPresent(why -> judge(DrillResult.FAILED, why));
        }
        passStep();
        tx.info(tag, MessageId.DRILL_PROGRESS, run.drill().id(), step.message());
        nextStep();
    }

    private void passStep() {
        keep(run.withDrill(run.drill().withLast(last -> last.judged(DrillResult.PASSED, last.note()))));
    }

    private Optional<Message> flaw(ClusterState state, NodeId owner, long outageMillis) {
        var rto = run.drill().rtoMillis();
        Optional<Message> misplaced = switch (run.step()) {
            case SWITCHOVER ->
                owner.equals(run.plan().to())
                        ? Optional.empty()
                        : Optional.of(Message.of(
                                "{} did not move to {}", tag, run.plan().to()));
            case RETURN -> DrillChecks.elsewhere(state, run);
            case FAILED_CHECK, KILL_SERVICE, KILL_NODE, CUT_HEARTBEATS, CUT_STORE -> Optional.empty();
        };
        return misplaced.or(() -> rto > 0 && outageMillis > rto
                ? Optional.of(Message.of(
                        "the outage of {} was {} ms, and rto is {} ms",
                        run.step().word(),
                        outageMillis,
                        rto))
                : Optional.empty());
    }

    /** Fails or refuses the drill, because a node has an objection, or the time of the stage is over. */
    void stuck(Message why) {
        var result = run.isPreparing() ? DrillResult.REFUSED : DrillResult.FAILED;
        if (run.stage() == DrillRun.Stage.WAITING) {
            endAtOnce(givesBack && run.verdict() == DrillResult.ABORTED ? DrillResult.ABORTED : result, why);
        } else {
            judge(result, why);
            nextStep();
        }
    }

    /** Ends the drill without waiting, but still moves back what can return now. */
    void endAtOnce(DrillResult result, Message why) {
        judge(result, why);
        forgetInjectedFailure();
        if (givesBack && !run.isBetweenCases()) {
            giveBack((key, home) -> !hasFailedOn(key, home));
        }
        end();
    }

    private void nextStep() {
        forgetInjectedFailure();
        var left = run.verdict() == DrillResult.PASSED || run.step() != DrillCase.RETURN
                ? run.cases().subList(1, run.cases().size())
                : List.<DrillCase>of();
        if (left.isEmpty()) {
            end();
        } else {
            keep(run.awaiting(left, tx.index));
        }
    }

    private void judge(DrillResult result, Message why) {
        keep(run.judged(result, why).withDrill(run.drill().withLast(step -> step.judged(result, why))));
    }

    private void keep(DrillRun next) {
        if (!next.isIn(DrillCase.SWITCHOVER::equals)) {
            callOffMove();
        }
        run = next;
        tx.drills = tx.drills.with(next);
    }

    private void end() {
        callOffMove();
        forgetInjectedFailure();
        var away = DrillChecks.elsewhere(tx.state(), run)
                .filter(where -> !run.why().concludesWith(where));
        away.ifPresent(where -> keep(run.judged(DrillResult.ABORTED, where)));
        end(tx, run.drill(), run.verdict(), run.why());
    }

    static void end(ClusterTransaction tx, Drill drill, DrillResult result, Message why) {
        var ended = drill.ended(result, why, tx.atMillis);
        tx.drills = tx.drills.ended(ended);
        var severity = switch (result) {
            case FAILED -> Severity.ERROR;
            case REFUSED, ABORTED -> Severity.WARNING;
            case SCHEDULED, RUNNING, PASSED, CANCELLED -> Severity.INFO;
        };
        tx.addEvent(severity, drill.plan().tag(), ended.message());
    }
}
