package io.genericark.admin;

import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.process.LocalSockets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * What the clients of a socket may request; each permission includes those before it. The switches have no default, so that every new request
 * and command must be classified.
 */
public enum Permission {
    /** What the node already knows: nothing that makes changes, runs a kit's program or calls AWS. */
    READ(".ro", 64, 1 << 12),
    /**
     * Decide whether and where the defined resources run, and have them checked. An operator defines nothing, chooses no code or parameter to
     * run, overrides no safety check, and vouches for no node or copy.
     */
    OPERATE(".op", 64, 1 << 14),
    /** Every request is allowed. */
    CHANGE("", 64, 1 << 20);

    private final String suffix;
    private final int connections;
    private final int longestLine;

    Permission(String suffix, int connections, int longestLine) {
        this.suffix = suffix;
        this.connections = connections;
        this.longestLine = longestLine;
    }

    /** The socket with this permission, next to the one with full access. */
    public Path socket(Path withFullAccess) {
        return withFullAccess.resolveSibling(withFullAccess.getFileName() + suffix);
    }

    /** The permission of the most privileged socket that this process may connect to; {@link #READ} if there is none. */
    public static Permission ofThisProcess(Path withFullAccess) {
        return Stream.of(CHANGE, OPERATE)
                .filter(each -> LocalSockets.CURRENT.mayConnect(each.socket(withFullAccess)))
                .findFirst()
                .orElse(READ);
    }

    /** The maximum number of clients at a time, counted per socket, so that one cannot lock out the others. */
    int connections() {
        return connections;
    }

    /** The maximum length of a request in characters. */
    int longestLine() {
        return longestLine;
    }

    public boolean includes(Permission other) {
        return compareTo(other) >= 0;
    }

    public Permission lesser(Permission other) {
        return includes(other) ? other : this;
    }

    public boolean covers(AdminRequest request) {
        return includes(neededFor(request));
    }

    private static Permission neededFor(AdminRequest request) {
        return switch (request) {
            case AdminRequest.GetSnapshot _ -> READ;
            case AdminRequest.Run _ -> READ; // each of its requests is checked
            case AdminRequest.Watch _ -> READ;
            case AdminRequest.Operations _ -> READ;
            case AdminRequest.OneOperation _ -> READ;
            case AdminRequest.Logs _, AdminRequest.DaemonOutput _ -> READ;
            case AdminRequest.Audit _ -> READ;
            case AdminRequest.Measurements _ -> READ;
            case AdminRequest.OperationsBetween _ -> READ;
            case AdminRequest.ProtectionPeriods _ -> READ;
            case AdminRequest.DrillRecording _ -> READ;
            case AdminRequest.Kits _ -> READ;
            case AdminRequest.Configuration _ -> READ;
            case AdminRequest.Plugins _ -> READ;
            case AdminRequest.Checks _ -> READ;
            case AdminRequest.Rehearsals _ -> READ;
            case AdminRequest.PassedPreflights _ -> READ;
            case AdminRequest.Login _ -> READ;

            // these run the kits of defined resources, with the parameters that are stored
            case AdminRequest.Rehearse _ -> OPERATE;
            case AdminRequest.Repair _ -> OPERATE;
            case AdminRequest.Inspect _ -> OPERATE;
            case AdminRequest.Examine _ -> OPERATE;
            case AdminRequest.InspectOn _ -> OPERATE;
            case AdminRequest.ExamineOn _ -> OPERATE;
            case AdminRequest.Probe _ -> OPERATE;
            case AdminRequest.ScanFiles _ -> OPERATE;
            case AdminRequest.LastFiles _ -> OPERATE;

            case AdminRequest.Submit submit ->
                submit.command() instanceof Command.OperatorCommand command ? neededFor(command) : CHANGE;

            case AdminRequest.AcceptRehearsal _ -> CHANGE;
            case AdminRequest.OneKit _ -> CHANGE; // runs the agent that the client names
            case AdminRequest.PushKit _ -> CHANGE;
            case AdminRequest.ReviewPush _ -> CHANGE;
            case AdminRequest.KitEdits _ -> CHANGE;
            case AdminRequest.RunKit _ -> CHANGE;
            case AdminRequest.KitFiles _ -> CHANGE;
            case AdminRequest.InstallKit _ -> CHANGE;
            case AdminRequest.ChangePlugin _ -> CHANGE;
            case AdminRequest.ChangePluginWith _ -> CHANGE;
            case AdminRequest.BetweenNodes _ -> CHANGE;
            case AdminRequest.CopyFiles _ -> CHANGE;
            case AdminRequest.SetSecret _ -> CHANGE;
            case AdminRequest.Secrets _ -> CHANGE;
            case AdminRequest.Fence _ -> CHANGE;
            case AdminRequest.FormCluster _ -> CHANGE;
            case AdminRequest.PlanRecovery _ -> CHANGE;
            case AdminRequest.RecoverCluster _ -> CHANGE;
        };
    }

    private static Permission neededFor(Command.OperatorCommand command) {
        return switch (command) {
            case Command.Restore restore -> neededFor(restore.overlook());
            case Command.Switchover switchover -> neededFor(switchover.overlook());
            case Command.ScheduleSwitchover scheduled -> neededFor(scheduled.overlook());
            case Command.CancelSwitchover _ -> OPERATE;
            case Command.Remove _ -> OPERATE;
            case Command.Restart _ -> OPERATE;
            case Command.RestartCopy _ -> OPERATE;
            case Command.ClearFailures _ -> OPERATE;
            case Command.AnswerFailover _ -> OPERATE;
            case Command.SetMode _ -> OPERATE;
            case Command.EndMode _ -> OPERATE;
            case Command.StopCluster _ -> OPERATE;
            case Command.StartCluster _ -> OPERATE;
            case Command.SetMonitoring _ -> OPERATE;

            // a wrong one of these runs a service twice, or loses data
            case Command.ConfirmLost _ -> CHANGE;
            case Command.ConfirmReleased _ -> CHANGE;
            case Command.OutdateData _ -> CHANGE;
            case Command.AcceptData _ -> CHANGE;
            case Command.RebuildCopy _ -> CHANGE;

            case Command.CompareAndSet _ -> CHANGE;
            case Command.Together _ -> CHANGE;
            case Command.StartDrill _ -> CHANGE;
            case Command.CancelDrill _ -> CHANGE;
            case Command.FinishUpgrade _ -> CHANGE;
            case Command.ChooseStore _ -> CHANGE;
            case Command.RemoveStore _ -> CHANGE;
            case Command.AddNode _ -> CHANGE;
            case Command.RemoveNode _ -> CHANGE;
            case Command.SetAddress _ -> CHANGE;
            case Command.SetSite _ -> CHANGE;
            case Command.SetTiming _ -> CHANGE;
            case Command.SetFencing _ -> CHANGE;
            case Command.CreateResource _ -> CHANGE;
            case Command.DeleteResource _ -> CHANGE;
            case Command.SetParameters _ -> CHANGE;
            case Command.SetNodeParameters _ -> CHANGE;
            case Command.UnsetParameters _ -> CHANGE;
            case Command.SetPolicy _ -> CHANGE;
            case Command.SetFailover _ -> CHANGE;
            case Command.SetColocation _ -> CHANGE;
            case Command.SetReplication _ -> CHANGE;
            case Command.RenameService _ -> CHANGE;
            case Command.Depend _ -> CHANGE;
            case Command.Undepend _ -> CHANGE;
            case Command.Extend _ -> CHANGE;
            case Command.Unextend _ -> CHANGE;
            case Command.PushKit _ -> CHANGE;
            case Command.UnpushKit _ -> CHANGE;
            case Command.SetPlugin _ -> CHANGE;
            case Command.SetSecret _ -> CHANGE;
            case Command.DeleteSecret _ -> CHANGE;
        };
    }

    private static Permission neededFor(KitOverride override) {
        return switch (override) {
            case NOTHING -> OPERATE;
            case KITS -> CHANGE;
        };
    }
}
