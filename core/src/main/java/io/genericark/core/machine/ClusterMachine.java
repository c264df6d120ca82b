package io.genericark.core.machine;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Pass;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.RejectedException;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Settings;
import io.genericark.core.command.Submission;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Countdowns;
import io.genericark.core.rules.ReportLimits;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.PlacementRetries;
import io.genericark.core.rules.data.CopyRestarts;
import io.genericark.core.rules.data.DataCommands;
import io.genericark.core.rules.data.DataMarks;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.rules.data.ReplicationCommands;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.membership.Membership;
import io.genericark.core.rules.membership.NetworkCommands;
import io.genericark.core.rules.membership.NodeChanges;
import io.genericark.core.rules.membership.NodeModes;
import io.genericark.core.rules.membership.StoreCommands;
import io.genericark.core.rules.membership.TimingChanges;
import io.genericark.core.rules.membership.VoterChanges;
import io.genericark.core.rules.releases.PendingReleases;
import io.genericark.core.rules.scheduler.Handovers;
import io.genericark.core.rules.scheduler.PartialServices;
import io.genericark.core.rules.scheduler.PlacementScheduler;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.rules.scheduler.SchedulingScope;
import io.genericark.core.rules.services.OwnerCommands;
import io.genericark.core.rules.services.PreflightCommands;
import io.genericark.core.rules.services.RemovedStandbys;
import io.genericark.core.rules.services.ResourceCommands;
import io.genericark.core.rules.services.ServiceNames;
import io.genericark.core.rules.services.StopRequests;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Limit;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The replicated state machine: a pure function from a state and a command to the next state and its reasons.
 *
 * <p>Each command is applied in this order: check what the command assumes, make its change, count suspicions
 * ({@link Membership}), apply a timing that all nodes agreed to ({@link TimingChanges}), end the fencing of nodes that are back ({@link Fences}), remember the kits in service ({@link KitCommands}), and settle every placement
 * ({@link PlacementScheduler}). After a node's report, and after a command that builds or starts one service, the last two visit only the {@link SchedulingScope}.
 * A refused command changes nothing except the index and the {@link Lineage}.
 */
public final class ClusterMachine {
    private ClusterMachine() {}

    /**
     * Applies one committed command.
     *
     * @param index its index in the log; greater than that of the state
     */
    public static CommandResult apply(ClusterState state, long index, Submission submission) {
        return apply(state, index, submission, Safeguard.ALL, Pass.NARROWED);
    }

    /** Applies a command with a choice of safeguards. The simulation removes some, to see whether it finds the violation. */
    static CommandResult apply(
            ClusterState state, long index, Submission submission, Set<Safeguard> safeguards, Pass pass) {
        return apply(state, index, submission, safeguards, pass, Scope.ALL);
    }

    /** Applies a command to the draft of a definition. Nothing runs there, so no hierarchy is visited to be placed. */
    public static CommandResult applyToDraft(ClusterState state, long index, Submission submission) {
        return apply(state, index, submission, Safeguard.ALL, Pass.FULL, Scope.NONE);
    }

    private static CommandResult apply(
            ClusterState state, long index, Submission submission, Set<Safeguard> safeguards, Pass pass, Scope scope) {
        requireNext(state, index);
        var next = state;
        var events = new ArrayList<ClusterEvent>();
        Rejection refusal = null;
        for (var part : Settings.parts(submission.command())) {
            var tx = new ClusterTransaction(next, index, submission.atMillis(), safeguards);
            tx.scope = scope;
            try {
                change(tx, part, submission.by(), pass);
            } catch (RejectedException rejected) {
                refusal = rejected.refusal;
                if (refusal.kind() == Rejection.Kind.STALE) {
                    continue; // it is so already, which is no reason against the other parts
                }
                return refused(state, index, submission, refusal);
            }
            next = tx.state();
            events.addAll(tx.events());
        }
        return refusal != null && next.index() < index
                ? refused(state, index, submission, refusal)
                : new CommandResult(finished(state, next.withIndex(index), submission), events, null);
    }

    private static CommandResult refused(ClusterState state, long index, Submission submission, Rejection refusal) {
        return new CommandResult(finished(state, state.withIndex(index), submission), List.of(), refusal);
    }

    private static void change(ClusterTransaction tx, Command command, String by, Pass pass) {
        var state = tx.before;
        if (!state.isFormed() && !(command instanceof Command.Form)) {
            throw RejectedException.because("the cluster is not formed yet");
        }
        tx.askedBy = command instanceof Command.OperatorCommand ? by : "";
        dispatch(tx, command);
        tx.askedBy = "";
        if (command instanceof Command.OperatorCommand) {
            StopRequests.settle(tx);
        }
        if (command instanceof Command.OperatorCommand && state.has(Feature.STATE_LIMITS)) {
            Limit.refusal(state, tx.state()).ifPresent(why -> {
                throw RejectedException.because(why);
            });
        }
        Membership.countSuspicions(tx);
        TimingChanges.settle(tx);
        NodeChanges.settle(tx);
        RemovedStandbys.settle(tx);
        StoreChanges.settle(tx);
        Fences.settle(tx);
        if (pass == Pass.NARROWED) {
            tx.scope = narrowed(tx, command);
        }
        KitCommands.rememberServed(tx);
        FailedStops.announce(tx);
        PlacementScheduler.settle(tx);
        ReplicationCommands.settle(tx);

        DrillProgress.settle(tx, command);
        ReportLimits.settle(tx);
    }

    /**
     * The result of a command that could not be applied because of a bug in this machine: nothing changes, and an event says so, once while
     * it is among the events kept.
     *
     * @param bug its type is part of the event, its message is not: that may differ from one replica to the next
     */
    public static CommandResult failed(ClusterState state, long index, Submission submission, RuntimeException bug) {
        requireNext(state, index);
        var tx = new ClusterTransaction(state, index, submission.atMillis(), Safeguard.ALL);
        var text = Message.of(
                MessageId.COMMAND_HIT_BUG,
                submission.command().getClass().getSimpleName(),
                bug.getClass().getSimpleName());
        if (state.events().stream().noneMatch(e -> e.message().equals(text))) {
            tx.addEvent(Severity.ERROR, state.cluster(), text);
        }
        return new CommandResult(
                finished(state, tx.state(), submission), tx.events(), new Rejection(Rejection.Kind.REFUSED, text));
    }

    private static Scope narrowed(ClusterTransaction tx, Command command) {
        if (command instanceof Command.Batch
                || command instanceof Command.ReportMark
                || BatchCommands.includes(command)) {
            return SchedulingScope.afterReport(tx);
        }
        if (command instanceof Command.CreateResource create) {
            return SchedulingScope.afterDefinition(tx, create.resource().tag());
        }
        if (command instanceof Command.Depend depend) {
            return SchedulingScope.afterDefinition(tx, depend.parent());
        }
        return command instanceof Command.Restore restore
                ? SchedulingScope.afterDefinition(tx, restore.tag())
                : Scope.ALL;
    }

    private static ClusterState finished(ClusterState before, ClusterState after, Submission submission) {
        return before.has(Feature.LINEAGE) ? after.withLineage(submission.appendedTo(before.lineage())) : after;
    }

    private static void requireNext(ClusterState state, long index) {
        if (index <= state.index()) {
            throw new IllegalStateException("index " + index + " was applied before; the state is at " + state.index());
        }
    }

    private static void dispatch(ClusterTransaction tx, Command command) {
        switch (command) {
            case Command.Form c -> Membership.form(tx, c);
            case Command.FinishUpgrade c -> RollingUpgrade.finish(tx, c);
            case Command.Join c -> Membership.join(tx, c);
            case Command.BeginLeave c -> Membership.beginLeave(tx, c);
            case Command.Leave c -> Membership.leave(tx, c);
            case Command.LeaveRunning c -> UnprotectedServices.leaveRunning(tx, c);
            case Command.Adopt c -> UnprotectedServices.adopt(tx, c);
            case Command.Suspect c -> Membership.suspect(tx, c);
            case Command.ClearSuspicion c -> Membership.clear(tx, c);
            case Command.ReportDeath c -> Membership.died(tx, c);
            case Command.ConfirmLost c -> Membership.confirmLost(tx, c);
            case Command.SetMode c -> NodeModes.set(tx, c);
            case Command.EndMode c -> NodeModes.end(tx, c);
            case Command.StopCluster _ -> NodeModes.stopCluster(tx);
            case Command.StartCluster _ -> NodeModes.startCluster(tx);
            case Command.SetSite c -> PlacementCommands.setSite(tx, c);
            case Command.ReportNode c -> Membership.report(tx, c);
            case Command.ReportHealth c -> Handovers.report(tx, c);
            case Command.NetworkFails c -> NetworkCommands.fails(tx, c);
            case Command.NetworkPasses c -> NetworkCommands.passes(tx, c);
            case Command.AddVoter c -> VoterChanges.add(tx, c);
            case Command.RemoveVoter c -> VoterChanges.remove(tx, c);
            case Command.ConfirmVoters c -> VoterChanges.confirm(tx, c);
            case Command.ChooseStore c -> StoreChanges.choose(tx, c);
            case Command.AnswerStore c -> StoreChanges.answer(tx, c);
            case Command.AddStore c -> StoreCommands.add(tx, c);
            case Command.RemoveStore c -> StoreCommands.remove(tx, c);
            case Command.HasVote c -> StoreCommands.takeVote(tx, c);
            case Command.GivesVote c -> StoreCommands.returnVote(tx, c);
            case Command.AddNode c -> NodeChanges.add(tx, c);
            case Command.RemoveNode c -> NodeChanges.remove(tx, c);
            case Command.SetAddress c -> NodeChanges.setAddress(tx, c);
            case Command.SetTiming c -> TimingChanges.propose(tx, c);
            case Command.AnswerTiming c -> TimingChanges.answer(tx, c);
            case Command.SetFencing c -> Fences.set(tx, c);
            case Command.ReportFencing c -> Fences.report(tx, c);
            case Command.BeginFencing c -> Fences.begin(tx, c);
            case Command.EndFencing c -> Fences.end(tx, c);
            case Command.CreateResource c -> ResourceCommands.create(tx, c);
            case Command.SetParameters c -> ParameterCommands.set(tx, c);
            case Command.SetNodeParameters c -> ParameterCommands.set(tx, c);
            case Command.UnsetParameters c -> ParameterCommands.unset(tx, c);
            case Command.SetPolicy c -> ResourceCommands.setPolicy(tx, c);
            case Command.SetFailover c -> PlacementCommands.setFailover(tx, c);
            case Command.RenameService c -> ServiceNames.rename(tx, c);
            case Command.SetColocation c -> ColocationConstraints.set(tx, c);
            case Command.CompareAndSet c -> dispatch(tx, Settings.checked(tx.before, c));
            case Command.Together _ ->
                throw RejectedException.because(
                        "only changes to the definition of resources can be made together; nothing was done");
            case Command.SetMonitoring c -> ResourceCommands.setMonitoring(tx, c);
            case Command.DeleteResource c -> ResourceCommands.delete(tx, c);
            case Command.Depend c -> DependencyCommands.depend(tx, c);
            case Command.Undepend c -> DependencyCommands.undepend(tx, c);
            case Command.Extend c -> ResourceCommands.extend(tx, c);
            case Command.Unextend c -> ResourceCommands.unextend(tx, c);
            case Command.Restore c -> ServiceCommands.restore(tx, c);
            case Command.Remove c -> ServiceCommands.remove(tx, c);
            case Command.Switchover c -> ServiceCommands.switchover(tx, c);
            case Command.ScheduleSwitchover c -> ScheduledSwitchovers.schedule(tx, c);
            case Command.CancelSwitchover c -> ScheduledSwitchovers.cancel(tx, c);
            case Command.SwitchoverDue c -> ScheduledSwitchovers.due(tx, c);
            case Command.MovePrepared c -> PlannedMoves.prepared(tx, c);
            case Command.MoveTimeOver c -> PlannedMoves.timeOver(tx, c);
            case Command.Restart c -> ServiceCommands.restart(tx, c);
            case Command.AnswerFailover c -> FailoverQuestions.answer(tx, c);
            case Command.ClearFailures c -> ServiceCommands.clearFailures(tx, c);
            case Command.ConfirmReleased c -> ReleaseConfirmations.confirm(tx, c);
            case Command.ReleaseOver c -> PendingReleases.expire(tx, c);
            case Command.ResumePart c -> PartialServices.resume(tx, c);
            case Command.TryAgain c -> PlacementRetries.tryAgain(tx, c);
            case Command.CountdownOver c -> Countdowns.expire(tx, c);
            case Command.StartDrill c -> DrillCommands.start(tx, c);
            case Command.CancelDrill c -> DrillCommands.cancel(tx, c);
            case Command.DrillDue c -> DrillCommands.due(tx, c);
            case Command.DrillWindowClosed c -> DrillCommands.windowClosed(tx, c);
            case Command.DrillReady c -> DrillCommands.ready(tx, c);
            case Command.DrillStoreWasCut c -> DrillCommands.storeWasCut(tx, c);
            case Command.DrillMeasured c -> DrillCommands.measured(tx, c);
            case Command.DrillStuck c -> DrillCommands.stuck(tx, c);
            case Command.ReportKits c -> KitCommands.report(tx, c);
            case Command.PushKit c -> PushCommands.push(tx, c);
            case Command.UnpushKit c -> PushCommands.unpush(tx, c);
            case Command.SetPlugin c -> PluginCommands.set(tx, c);
            case Command.ReportPreflight c -> PreflightCommands.report(tx, c);
            case Command.OutdateData c -> DataCommands.outdate(tx, c);
            case Command.AcceptData c -> DataCommands.accept(tx, c);
            case Command.ReportData c -> DataCommands.report(tx, c);
            case Command.ReportMark c -> DataMarks.report(tx, c);
            case Command.SetSecret c -> SecretCommands.set(tx, c);
            case Command.DeleteSecret c -> SecretCommands.delete(tx, c);
            case Command.SetReplication c -> ReplicationCommands.set(tx, c);
            case Command.ReportPosition c -> Elections.answer(tx, c);
            case Command.ReportReplication c -> ReplicationCommands.report(tx, c);
            case Command.RebuildCopy c -> ReplicationCommands.rebuild(tx, c);
            case Command.RestartCopy c -> CopyRestarts.request(tx, c);
            case Command.CopyRestarted c -> CopyRestarts.finish(tx, c);
            case Command.CopyRebuilt c -> ReplicationCommands.rebuilt(tx, c);
            case Command.Report c -> OwnerCommands.report(tx, c);
            case Command.ReportParameters c -> ParameterCommands.report(tx, c);
            case Command.ReportBlocked c -> OwnerCommands.reportBlocked(tx, c);
            case Command.ReportUnblocked c -> OwnerCommands.reportUnblocked(tx, c);
            case Command.GiveUp c -> OwnerCommands.giveUp(tx, c);
            case Command.Released c -> OwnerCommands.released(tx, c);
            case Command.Stable c -> OwnerCommands.stable(tx, c);
            case Command.Batch c -> BatchCommands.apply(c, each -> dispatch(tx, each));
        }
    }
}
