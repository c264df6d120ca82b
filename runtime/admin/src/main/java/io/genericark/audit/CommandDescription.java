package io.genericark.audit;

import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.state.Drain;
import io.genericark.core.state.NodeMode;
import java.util.Collection;
import java.util.Locale;
import java.util.stream.Collectors;

/** Describes an administrator's command for the audit log. Names parameters, and never their values. */
public final class CommandDescription {
    private CommandDescription() {}

    /** Describes an operator's command for the audit log; empty for the commands that only nodes submit. */
    public static String of(Command command) {
        return command instanceof Command.OperatorCommand asked ? describe(asked) : "";
    }

    private static String describe(Command.OperatorCommand command) {
        return switch (command) {
            case Command.ConfirmLost c -> "confirm that " + c.node() + " is off";
            case Command.ConfirmReleased c ->
                "confirm that nothing of " + names(c.tags()) + " runs on " + c.node() + " any more";
            case Command.SetMode c ->
                "set " + c.node() + " to " + (c.mode() == NodeMode.STANDBY ? "drained" : lower(c.mode()))
                        + (c.drain() == Drain.FORCED ? " (forced)" : "");
            case Command.EndMode c ->
                (c.mode() == NodeMode.STANDBY ? "end the drain of " : "end the maintenance of ") + c.node();
            case Command.StopCluster _ -> "stop the cluster";
            case Command.StartCluster _ -> "start the cluster";
            case Command.SetSite c ->
                c.site().isEmpty()
                        ? "remove the site of " + c.node()
                        : "set the site of " + c.node() + " to " + c.site();
            case Command.AddNode c ->
                "add " + c.node() + " to the cluster" + (c.replaces() == null ? "" : " instead of " + c.replaces());
            case Command.RemoveNode c -> "remove " + c.node() + " from the cluster";
            case Command.SetAddress c -> "set the address of " + c.node() + " to " + c.address();
            case Command.SetTiming c -> "set the timing of the cluster";
            case Command.FinishUpgrade c ->
                c.cause() == Command.FinishUpgrade.Cause.NEW_CLUSTER
                        ? "set the format of the new cluster"
                        : "finish the upgrade of the cluster";
            case Command.ChooseStore c -> "use " + c.address() + " as the store";
            case Command.RemoveStore c -> "remove the store";
            case Command.SetFencing c ->
                c.settings() == null
                        ? "stop fencing lost nodes"
                        : "fence lost nodes with " + c.settings().kit();
            case Command.CreateResource c ->
                "create " + c.resource().tag() + " with kit " + c.resource().kit();
            case Command.SetParameters c ->
                "set parameters of " + c.tag() + ": " + names(c.parameters().keySet());
            case Command.SetNodeParameters c ->
                "set parameters of " + c.tag() + " for " + c.node() + ": "
                        + names(c.parameters().keySet());
            case Command.UnsetParameters c ->
                "remove parameters of " + c.tag() + (c.on() == null ? "" : " for " + c.on()) + ": " + names(c.names());
            case Command.SetPolicy c -> "set the policy of " + c.tag();
            case Command.SetFailover c -> "set the failover policy of " + c.tag();
            case Command.SetColocation c -> "set the colocation of " + c.tag();
            case Command.RenameService c -> "rename the service " + c.tag() + " to " + c.name();
            case Command.CompareAndSet c -> of(c.change());
            case Command.Together c ->
                c.changes().stream().map(CommandDescription::of).collect(Collectors.joining("; "));
            case Command.SetMonitoring c -> "set monitoring of " + c.tag() + " to " + lower(c.monitoring());
            case Command.DeleteResource c -> "delete " + c.tag();
            case Command.Depend c -> "make " + c.parent() + " depend on " + c.child();
            case Command.Undepend c -> "end the dependency of " + c.parent() + " on " + c.child();
            case Command.Extend c -> "extend " + c.tag() + " to " + c.node() + " with priority " + c.priority();
            case Command.Unextend c -> "unextend " + c.tag() + " from " + c.node();
            case Command.Restore c ->
                "restore " + c.tag() + (c.on() == null ? "" : " on " + c.on()) + forced(c.overlook());
            case Command.Remove c -> "remove " + c.tag() + " from service";
            case Command.Switchover c ->
                "switchover of " + c.tag() + " to " + c.to() + forced(c.overlook())
                        + (c.reason().isBlank() ? "" : " because of " + c.reason());
            case Command.ScheduleSwitchover c ->
                "schedule a switchover of " + c.tag() + " to " + c.to() + " at " + c.time()
                        + (c.reason().isBlank() ? "" : " because of " + c.reason());
            case Command.CancelSwitchover c -> "cancel the scheduled switchover of " + c.tag();
            case Command.Restart c -> "restart " + c.tag();
            case Command.AnswerFailover c ->
                (c.answer() == FailoverAnswer.APPROVE ? "approve" : "reject") + " the failover of " + c.tag();
            case Command.ClearFailures c -> "clear the failures of " + c.tag();
            case Command.StartDrill c ->
                (c.plan().isScheduled() ? "schedule" : "start") + " a drill of "
                        + c.plan().tag() + ": "
                        + names(c.plan().cases().stream().map(DrillCase::word).toList());
            case Command.CancelDrill c -> "cancel drill " + c.id();
            case Command.PushKit c ->
                "push kit " + c.name() + " to " + (c.to().isEmpty() ? "all nodes" : names(c.to()));
            case Command.UnpushKit c -> "stop distributing kit " + c.name();
            case Command.SetPlugin c ->
                (c.jar().exists() ? "install " + c.jar().file() : "uninstall plugin " + c.id()) + " on all nodes";
            case Command.SetSecret c -> "set the secret " + c.name();
            case Command.DeleteSecret c -> "delete the secret " + c.name();
            case Command.OutdateData c -> "let " + c.node() + " write " + c.tag() + " without its other copies";
            case Command.AcceptData c -> "use the copy of " + c.tag() + " on " + c.node();
            case Command.SetReplication c -> "set the replication policy of " + c.tag();
            case Command.RestartCopy c -> "restart the copy of " + c.tag() + " on " + c.node();
            case Command.RebuildCopy c -> "replace the copy of " + c.tag() + " on " + c.node();
        };
    }

    private static String forced(KitOverride override) {
        return override == KitOverride.NOTHING ? "" : ", forced";
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static String names(Collection<?> names) {
        return names.stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
