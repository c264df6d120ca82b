package io.genericark.codec;

import io.genericark.core.Command;
import java.util.Map;

/**
 * The names of types in the log and on the wire. They never change, so a class can be renamed: only its entry here keeps the old
 * name. A component of a record that is renamed keeps its old name by an annotation in {@link CoreModule}.
 */
final class StoredNames {
    private static final Map<Class<?>, String> NAMES = Map.ofEntries(
            Map.entry(Command.Form.class, "Form"),
            Map.entry(Command.FinishUpgrade.class, "FinishUpgrade"),
            Map.entry(Command.Join.class, "Join"),
            Map.entry(Command.BeginLeave.class, "BeginLeave"),
            Map.entry(Command.Leave.class, "Leave"),
            Map.entry(Command.LeaveRunning.class, "LeaveRunning"),
            Map.entry(Command.Adopt.class, "Adopt"),
            Map.entry(Command.Suspect.class, "Suspect"),
            Map.entry(Command.ClearSuspicion.class, "ClearSuspicion"),
            Map.entry(Command.ReportDeath.class, "ReportDeath"),
            Map.entry(Command.ConfirmLost.class, "ConfirmLost"),
            Map.entry(Command.AddVoter.class, "AddVoter"),
            Map.entry(Command.RemoveVoter.class, "RemoveVoter"),
            Map.entry(Command.ConfirmVoters.class, "ConfirmVoters"),
            Map.entry(Command.ChooseStore.class, "ChooseStore"),
            Map.entry(Command.AnswerStore.class, "AnswerStore"),
            Map.entry(Command.AddStore.class, "AddStore"),
            Map.entry(Command.RemoveStore.class, "RemoveStore"),
            Map.entry(Command.HasVote.class, "HasVote"),
            Map.entry(Command.GivesVote.class, "GivesVote"),
            Map.entry(Command.AddNode.class, "AddNode"),
            Map.entry(Command.RemoveNode.class, "RemoveNode"),
            Map.entry(Command.SetAddress.class, "SetAddress"),
            Map.entry(Command.SetTiming.class, "SetTiming"),
            Map.entry(Command.AnswerTiming.class, "AnswerTiming"),
            Map.entry(Command.SetFencing.class, "SetFencing"),
            Map.entry(Command.ReportFencing.class, "ReportFencing"),
            Map.entry(Command.BeginFencing.class, "BeginFencing"),
            Map.entry(Command.EndFencing.class, "EndFencing"),
            Map.entry(Command.SetMode.class, "SetMode"),
            Map.entry(Command.SetSite.class, "SetSite"),
            Map.entry(Command.ReportNode.class, "ReportNode"),
            Map.entry(Command.CreateResource.class, "CreateResource"),
            Map.entry(Command.SetParameters.class, "SetParameters"),
            Map.entry(Command.SetNodeParameters.class, "SetNodeParameters"),
            Map.entry(Command.UnsetParameters.class, "UnsetParameters"),
            Map.entry(Command.SetPolicy.class, "SetPolicy"),
            Map.entry(Command.SetFailover.class, "SetFailover"),
            Map.entry(Command.SetColocation.class, "SetColocation"),
            Map.entry(Command.SetMonitoring.class, "SetMonitoring"),
            Map.entry(Command.DeleteResource.class, "DeleteResource"),
            Map.entry(Command.Depend.class, "Depend"),
            Map.entry(Command.Undepend.class, "Undepend"),
            Map.entry(Command.Extend.class, "Extend"),
            Map.entry(Command.Unextend.class, "Unextend"),
            Map.entry(Command.Restore.class, "Restore"),
            Map.entry(Command.Remove.class, "Remove"),
            Map.entry(Command.Switchover.class, "Switchover"),
            Map.entry(Command.Restart.class, "Restart"),
            Map.entry(Command.ConfirmReleased.class, "ConfirmReleased"),
            Map.entry(Command.ReleaseOver.class, "ReleaseOver"),
            Map.entry(Command.AnswerFailover.class, "AnswerFailover"),
            Map.entry(Command.ClearFailures.class, "ClearFailures"),
            Map.entry(Command.TryAgain.class, "TryAgain"),
            Map.entry(Command.CountdownOver.class, "CountdownOver"),
            Map.entry(Command.ReportKits.class, "ReportKits"),
            Map.entry(Command.PushKit.class, "PushKit"),
            Map.entry(Command.UnpushKit.class, "UnpushKit"),
            Map.entry(Command.ReportPreflight.class, "ReportPreflight"),
            Map.entry(Command.OutdateData.class, "OutdateData"),
            Map.entry(Command.AcceptData.class, "AcceptData"),
            Map.entry(Command.ReportData.class, "ReportData"),
            Map.entry(Command.Report.class, "Report"),
            Map.entry(Command.ReportParameters.class, "ReportParameters"),
            Map.entry(Command.ReportBlocked.class, "ReportBlocked"),
            Map.entry(Command.GiveUp.class, "GiveUp"),
            Map.entry(Command.Released.class, "Released"),
            Map.entry(Command.Stable.class, "Stable"),
            Map.entry(Command.Batch.class, "Batch"),
            Map.entry(SubmitResult.Accepted.class, "Accepted"),
            Map.entry(SubmitResult.Refused.class, "Refused"));

    private StoredNames() {}

    static String of(Class<?> type) {
        var name = NAMES.get(type);
        if (name == null) {
            throw new IllegalStateException(type.getName() + " has no stored name; add one here");
        }
        return name;
    }
}
