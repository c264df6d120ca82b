package io.genericark.core;

/** The commands that an administrator may submit. All others are submitted by nodes only. */
public final class OperatorCommands {
    private OperatorCommands() {}

    public static boolean includes(Command command) {
        return switch (command) {
            case Command.ConfirmLost c -> true;
            case Command.ConfirmReleased c -> true;
            case Command.SetMode c -> true;
            case Command.SetSite c -> true;
            case Command.AddNode c -> true;
            case Command.RemoveNode c -> true;
            case Command.SetAddress c -> true;
            case Command.SetTiming c -> true;
            case Command.FinishUpgrade c -> true;
            case Command.ChooseStore c -> true;
            case Command.RemoveStore c -> true;
            case Command.SetFencing c -> true;
            case Command.CreateResource c -> true;
            case Command.SetParameters c -> true;
            case Command.SetNodeParameters c -> true;
            case Command.UnsetParameters c -> true;
            case Command.SetPolicy c -> true;
            case Command.SetFailover c -> true;
            case Command.SetColocation c -> true;
            case Command.SetMonitoring c -> true;
            case Command.DeleteResource c -> true;
            case Command.Depend c -> true;
            case Command.Undepend c -> true;
            case Command.Extend c -> true;
            case Command.Unextend c -> true;
            case Command.Restore c -> true;
            case Command.Remove c -> true;
            case Command.Switchover c -> true;
            case Command.Restart c -> true;
            case Command.AnswerFailover c -> true;
            case Command.ClearFailures c -> true;
            case Command.PushKit c -> true;
            case Command.UnpushKit c -> true;
            case Command.OutdateData c -> true;
            case Command.AcceptData c -> true;
            case Command.Form c -> false;
            case Command.Join c -> false;
            case Command.BeginLeave c -> false;
            case Command.Leave c -> false;
            case Command.LeaveRunning c -> false;
            case Command.Adopt c -> false;
            case Command.ReportDeath c -> false;
            case Command.Suspect c -> false;
            case Command.ClearSuspicion c -> false;
            case Command.AddVoter c -> false;
            case Command.RemoveVoter c -> false;
            case Command.ConfirmVoters c -> false;
            case Command.AddStore c -> false;
            case Command.AnswerStore c -> false;
            case Command.HasVote c -> false;
            case Command.GivesVote c -> false;
            case Command.AnswerTiming c -> false;
            case Command.ReportNode c -> false;
            case Command.ReportFencing c -> false;
            case Command.BeginFencing c -> false;
            case Command.EndFencing c -> false;
            case Command.ReleaseOver c -> false;
            case Command.TryAgain c -> false;
            case Command.CountdownOver c -> false;
            case Command.ReportKits c -> false;
            case Command.ReportPreflight c -> false;
            case Command.ReportData c -> false;
            case Command.Report c -> false;
            case Command.ReportParameters c -> false;
            case Command.ReportBlocked c -> false;
            case Command.GiveUp c -> false;
            case Command.Released c -> false;
            case Command.Stable c -> false;
            case Command.Batch c -> false;
        };
    }
}
