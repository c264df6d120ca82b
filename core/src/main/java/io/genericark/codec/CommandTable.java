package io.genericark.codec;

import io.genericark.core.command.Command;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Every replicated command with its stored name and the {@linkplain FormatLevels format level} that introduced it.
 *
 * <p>A row never changes once it is released, so a class can be renamed: its row keeps the old name. A renamed component of a record
 * keeps its old name by an annotation in {@link CoreModule}.
 */
final class CommandTable {
    /**
     * One command.
     *
     * @param storedName its name in the log and on the wire
     * @param since the lowest format level at which nodes may write it
     */
    record Row(Class<? extends Command> type, String storedName, int since) {}

    static final List<Row> ROWS = List.of(
            new Row(Command.Form.class, "Form", 4),
            new Row(Command.FinishUpgrade.class, "FinishUpgrade", 5),
            new Row(Command.Join.class, "Join", 4),
            new Row(Command.BeginLeave.class, "BeginLeave", 4),
            new Row(Command.Leave.class, "Leave", 4),
            new Row(Command.LeaveRunning.class, "LeaveRunning", 5),
            new Row(Command.Adopt.class, "Adopt", 5),
            new Row(Command.Suspect.class, "Suspect", 4),
            new Row(Command.ClearSuspicion.class, "ClearSuspicion", 4),
            new Row(Command.ReportDeath.class, "ReportDeath", 5),
            new Row(Command.ConfirmLost.class, "ConfirmLost", 4),
            new Row(Command.AddVoter.class, "AddVoter", 4),
            new Row(Command.RemoveVoter.class, "RemoveVoter", 4),
            new Row(Command.ConfirmVoters.class, "ConfirmVoters", 4),
            new Row(Command.ChooseStore.class, "ChooseStore", 5),
            new Row(Command.AnswerStore.class, "AnswerStore", 5),
            new Row(Command.AddStore.class, "AddStore", 5),
            new Row(Command.RemoveStore.class, "RemoveStore", 5),
            new Row(Command.HasVote.class, "HasVote", 5),
            new Row(Command.GivesVote.class, "GivesVote", 5),
            new Row(Command.AddNode.class, "AddNode", 5),
            new Row(Command.RemoveNode.class, "RemoveNode", 5),
            new Row(Command.SetAddress.class, "SetAddress", 5),
            new Row(Command.SetTiming.class, "SetTiming", 5),
            new Row(Command.AnswerTiming.class, "AnswerTiming", 5),
            new Row(Command.SetFencing.class, "SetFencing", 5),
            new Row(Command.ReportFencing.class, "ReportFencing", 5),
            new Row(Command.BeginFencing.class, "BeginFencing", 5),
            new Row(Command.EndFencing.class, "EndFencing", 5),
            new Row(Command.SetMode.class, "SetMode", 4),
            new Row(Command.EndMode.class, "EndMode", 7),
            new Row(Command.StopCluster.class, "StopCluster", 7),
            new Row(Command.StartCluster.class, "StartCluster", 7),
            new Row(Command.SetSite.class, "SetSite", 5),
            new Row(Command.ReportNode.class, "ReportNode", 4),
            new Row(Command.ReportHealth.class, "ReportHealth", 6),
            new Row(Command.NetworkFails.class, "NetworkFails", 10),
            new Row(Command.NetworkPasses.class, "NetworkPasses", 10),
            new Row(Command.CreateResource.class, "CreateResource", 4),
            new Row(Command.SetParameters.class, "SetParameters", 4),
            new Row(Command.SetNodeParameters.class, "SetNodeParameters", 4),
            new Row(Command.UnsetParameters.class, "UnsetParameters", 5),
            new Row(Command.SetPolicy.class, "SetPolicy", 4),
            new Row(Command.SetFailover.class, "SetFailover", 5),
            new Row(Command.SetColocation.class, "SetColocation", 5),
            new Row(Command.CompareAndSet.class, "CompareAndSet", 6),
            new Row(Command.RenameService.class, "RenameService", 11),
            new Row(Command.Together.class, "Together", 11),
            new Row(Command.SetMonitoring.class, "SetMonitoring", 4),
            new Row(Command.DeleteResource.class, "DeleteResource", 4),
            new Row(Command.Depend.class, "Depend", 4),
            new Row(Command.Undepend.class, "Undepend", 4),
            new Row(Command.Extend.class, "Extend", 4),
            new Row(Command.Unextend.class, "Unextend", 4),
            new Row(Command.Restore.class, "Restore", 4),
            new Row(Command.Remove.class, "Remove", 4),
            new Row(Command.Switchover.class, "Switchover", 4),
            new Row(Command.ScheduleSwitchover.class, "ScheduleSwitchover", 6),
            new Row(Command.CancelSwitchover.class, "CancelSwitchover", 6),
            new Row(Command.SwitchoverDue.class, "SwitchoverDue", 6),
            new Row(Command.Restart.class, "Restart", 4),
            new Row(Command.ConfirmReleased.class, "ConfirmReleased", 4),
            new Row(Command.ReleaseOver.class, "ReleaseOver", 4),
            new Row(Command.AnswerFailover.class, "AnswerFailover", 5),
            new Row(Command.ClearFailures.class, "ClearFailures", 4),
            new Row(Command.ResumePart.class, "ResumePart", 11),
            new Row(Command.TryAgain.class, "TryAgain", 4),
            new Row(Command.CountdownOver.class, "CountdownOver", 5),
            new Row(Command.MovePrepared.class, "MovePrepared", 7),
            new Row(Command.MoveTimeOver.class, "MoveTimeOver", 7),
            new Row(Command.StartDrill.class, "StartDrill", 6),
            new Row(Command.CancelDrill.class, "CancelDrill", 6),
            new Row(Command.DrillDue.class, "DrillDue", 6),
            new Row(Command.DrillWindowClosed.class, "DrillWindowClosed", 6),
            new Row(Command.DrillReady.class, "DrillReady", 6),
            new Row(Command.DrillStoreWasCut.class, "DrillStoreWasCut", 6),
            new Row(Command.DrillMeasured.class, "DrillMeasured", 6),
            new Row(Command.DrillStuck.class, "DrillStuck", 6),
            new Row(Command.ReportKits.class, "ReportKits", 4),
            new Row(Command.PushKit.class, "PushKit", 4),
            new Row(Command.UnpushKit.class, "UnpushKit", 4),
            new Row(Command.SetPlugin.class, "SetPlugin", 6),
            new Row(Command.ReportPreflight.class, "ReportPreflight", 4),
            new Row(Command.OutdateData.class, "OutdateData", 5),
            new Row(Command.AcceptData.class, "AcceptData", 5),
            new Row(Command.ReportData.class, "ReportData", 5),
            new Row(Command.ReportMark.class, "ReportMark", 11),
            new Row(Command.SetSecret.class, "SetSecret", 11),
            new Row(Command.DeleteSecret.class, "DeleteSecret", 11),
            new Row(Command.SetReplication.class, "SetReplication", 6),
            new Row(Command.ReportPosition.class, "ReportPosition", 6),
            new Row(Command.ReportReplication.class, "ReportReplication", 6),
            new Row(Command.RebuildCopy.class, "RebuildCopy", 6),
            new Row(Command.CopyRebuilt.class, "CopyRebuilt", 6),
            new Row(Command.RestartCopy.class, "RestartCopy", 8),
            new Row(Command.CopyRestarted.class, "CopyRestarted", 8),
            new Row(Command.Report.class, "Report", 4),
            new Row(Command.ReportParameters.class, "ReportParameters", 4),
            new Row(Command.ReportBlocked.class, "ReportBlocked", 4),
            new Row(Command.ReportUnblocked.class, "ReportUnblocked", 6),
            new Row(Command.GiveUp.class, "GiveUp", 4),
            new Row(Command.Released.class, "Released", 4),
            new Row(Command.Stable.class, "Stable", 4),
            new Row(Command.Batch.class, "Batch", 5));

    private static final Map<Class<?>, Row> BY_TYPE =
            ROWS.stream().collect(Collectors.toUnmodifiableMap(Row::type, row -> row));

    private CommandTable() {}

    static Row of(Class<? extends Command> type) {
        var row = BY_TYPE.get(type);
        if (row == null) {
            throw new IllegalStateException(type.getName() + " has no row in CommandTable; add one");
        }
        return row;
    }
}
