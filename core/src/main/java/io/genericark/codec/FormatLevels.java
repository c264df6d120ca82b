package io.genericark.codec;

import io.genericark.core.command.Command;
import io.genericark.core.command.Silence;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.Drills;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.history.PartialOutage;
import io.genericark.core.kit.ClusterKits;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.placement.GivingWay;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Parts;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.placement.PlacementRules;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.replication.PositionAnswer;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.Standby;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.DataOrigin;
import io.genericark.core.resource.FileSelection;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Probe;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.NodeHealth;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.Reconfiguration;
import io.genericark.core.state.SignOfLife;
import io.genericark.core.state.Suspicion;
import io.genericark.core.state.UnreleasedResource;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The format levels, and since which level each property and constant exists that was added later.
 *
 * <p>A node ends when its log contains something that its version does not read. Therefore nodes write nothing above the level that the
 * cluster has committed ({@link ClusterState#formatLevel}), and an operator raises that when all nodes run the new version. A snapshot has
 * the format {@code ark.state/LEVEL}.
 *
 * <p><b>Whoever adds a command, a stored property or a constant of a stored enum enters it here</b>, with {@link #NEWEST}: a command in
 * {@link CommandTable}, a property in {@link #PROPERTIES}, a constant in {@link #CONSTANTS}. The first addition after a release raises
 * {@link #NEWEST}. What nodes propose by themselves is left out while the level is lower, and proposed again later: it must be safe to wait.
 * A rule that changes what a command does is a constant of {@link Feature}.
 */
public final class FormatLevels {
    /** What a node reads that reports no level. */
    public static final int OLDEST = ClusterState.FIRST_FORMAT_LEVEL;

    /** What this version reads and writes at most. */
    public static final int NEWEST = Feature.NEWEST_LEVEL;

    /** An older node reads the settings, but could not fence with them. */
    private static final int FENCE_AGENTS = 8;

    /** Properties that were added to a record. The codec writes no property that has its value for {@code absent}. */
    static final List<NewProperty> PROPERTIES = List.of(
            new NewProperty(5, Command.Form.class, "formatLevel", OLDEST),
            new NewProperty(7, Command.FinishUpgrade.class, "cause", Command.FinishUpgrade.Cause.UNSTATED),
            new NewProperty(5, ClusterState.class, "formatLevel", OLDEST),
            new NewProperty(5, ClusterState.class, "reconfiguration", Reconfiguration.NONE),
            new NewProperty(5, ClusterState.class, "store", null),
            new NewProperty(6, ClusterState.class, "lineage", Lineage.NONE),
            new NewProperty(5, ClusterState.class, "fencing", null),
            new NewProperty(6, Fencing.class, "poweredOffBy", new TreeMap<>()),
            new NewProperty(6, Fence.class, "resources", new TreeSet<>()),
            new NewProperty(5, ClusterState.class, "policies", PlacementPolicies.NONE),
            new NewProperty(6, PlacementPolicies.class, "switchovers", new TreeMap<>()),
            new NewProperty(9, PlacementPolicies.class, "stops", new TreeMap<>()),
            new NewProperty(9, Command.Remove.class, "reason", ""),
            new NewProperty(9, Command.Restart.class, "reason", ""),
            new NewProperty(11, Command.Restart.class, "extent", Command.Restart.Extent.SERVICE),
            new NewProperty(11, Placement.class, "parts", Parts.NONE),
            new NewProperty(11, FailoverPolicy.class, "critical", true),
            new NewProperty(7, Placement.class, "move", null),
            new NewProperty(9, Command.Switchover.class, "restartsCopies", false),
            new NewProperty(6, ClusterNode.class, "health", NodeHealth.NONE),
            new NewProperty(10, NodeHealth.class, "network", null),
            new NewProperty(5, ClusterState.class, "data", new TreeMap<>()),
            new NewProperty(6, ClusterState.class, "replication", new TreeMap<>()),
            new NewProperty(8, Replication.class, "restart", null),
            new NewProperty(9, Replication.class, "accepted", false),
            new NewProperty(10, PositionAnswer.class, "diverged", false),
            new NewProperty(10, Replication.class, "awaitsFirstCommit", false),
            new NewProperty(7, Standby.class, "applied", Standby.UNKNOWN_OFFSET),
            new NewProperty(7, Standby.class, "replay", Standby.Replay.NORMAL),
            new NewProperty(6, ClusterState.class, "lastOwners", new TreeMap<>()),
            new NewProperty(6, ClusterState.class, "drills", Drills.NONE),
            new NewProperty(7, Drill.class, "services", new TreeSet<>()),
            new NewProperty(7, Command.CancelDrill.class, "seen", DrillResult.PASSED),
            new NewProperty(7, ClusterNode.class, "afterStandby", NodeMode.ONLINE),
            new NewProperty(8, ClusterNode.class, "drain", Drain.SAFE),
            new NewProperty(9, ClusterNode.class, "strays", new TreeSet<>()),
            new NewProperty(9, Command.ReportNode.class, "strays", new TreeSet<>()),
            new NewProperty(9, ClusterNode.class, "localChecks", new TreeSet<>()),
            new NewProperty(9, Command.ReportNode.class, "localChecks", new TreeSet<>()),
            new NewProperty(11, ClusterNode.class, "endsQuorum", false),
            new NewProperty(8, Command.SetMode.class, "drain", Drain.SAFE),
            new NewProperty(8, FailoverPolicy.class, "failedStop", FailedStop.BLOCK),
            new NewProperty(7, Reconfiguration.class, "stopped", false),
            new NewProperty(6, FailoverPolicy.class, "rtoMillis", 0L),
            new NewProperty(6, Command.Report.class, "silentMillis", 0L),
            new NewProperty(6, Command.GiveUp.class, "silentMillis", 0L),
            new NewProperty(9, Command.Report.class, "servingMillis", 0L),
            new NewProperty(9, Command.Join.class, "silence", Silence.UNREPORTED),
            new NewProperty(9, Command.Suspect.class, "silence", Silence.UNREPORTED),
            new NewProperty(9, Command.ReportDeath.class, "silence", Silence.UNREPORTED),
            new NewProperty(9, Suspicion.class, "lastSign", SignOfLife.UNREPORTED),
            new NewProperty(9, Operation.class, "uncertainMillis", 0L),
            new NewProperty(11, Operation.class, "partial", PartialOutage.NONE),
            new NewProperty(10, OpenOperations.class, "unconfirmed", List.of()),
            new NewProperty(9, Command.GiveUp.class, "unchanged", null),
            new NewProperty(9, Placement.class, "givingWay", GivingWay.NONE),
            new NewProperty(6, ClusterKits.class, "plugins", new TreeMap<>()),
            new NewProperty(10, KitVersion.class, "ownHash", ""),
            new NewProperty(6, KitReport.class, "system", OperatingSystem.LINUX),
            new NewProperty(9, KitReport.class, "liveParameters", new TreeMap<>()),
            new NewProperty(10, KitReport.class, "traits", new TreeMap<>()),
            new NewProperty(5, PlacementRules.class, "colocations", new TreeMap<>()),
            new NewProperty(11, PlacementRules.class, "names", new TreeMap<>()),
            new NewProperty(5, FailoverPolicy.class, "rebootAfter", 0),
            new NewProperty(6, Reconfiguration.class, "removedStandbys", new TreeMap<>()),
            new NewProperty(8, Policy.class, "checkAfterRemove", CheckAfterRemove.AUTO),
            new NewProperty(9, Policy.class, "compared", FileSelection.NONE),
            new NewProperty(11, Policy.class, "probe", Probe.NONE),
            new NewProperty(11, Policy.class, "data", DataOrigin.LATEST),
            new NewProperty(11, ClusterState.class, "marks", new TreeMap<>()),
            new NewProperty(11, ClusterState.class, "secrets", new TreeMap<>()),
            new NewProperty(8, Command.Report.class, "tracking", Tracking.UNKNOWN),
            new NewProperty(8, LastOwner.class, "tracking", Tracking.UNKNOWN),
            new NewProperty(9, Tracking.class, "hasNothingToRelease", false),
            new NewProperty(10, Tracking.class, "type", Tracking.Type.UNDECLARED),
            new NewProperty(10, Tracking.class, "lacksOwnHome", false),
            new NewProperty(11, Tracking.class, "releaseMillis", 0L),
            new NewProperty(11, Tracking.class, "missesHangs", false),
            new NewProperty(8, UnreleasedResource.class, "startedWith", null),
            new NewProperty(5, ClusterStore.class, "address", null),
            new NewProperty(5, Reconfiguration.class, "store", null));

    /** Constants that were added to an enum. */
    static final Map<Enum<?>, Integer> CONSTANTS = Map.of(
            Phase.UNPROTECTED,
            5,
            UnreleasedResource.Until.OFF,
            5,
            Action.PREPARE_MOVE,
            7,
            Action.PROBE,
            8,
            PlannedMove.Kind.RESTART,
            9,
            OperationKind.UNREACHABLE,
            10,
            OperationResult.STOPPED,
            11,
            OperationResult.OVERTAKEN,
            11,
            OperationResult.PARTIAL,
            11);

    /**
     * A property that was added to a record.
     *
     * @param absent the value that means what was true before there was this property
     */
    record NewProperty(
            int since,
            Class<? extends Record> owner,
            String name,
            @Nullable Object absent) {
        private boolean is(Class<?> type, String component) {
            return owner == type && name.equals(component);
        }
    }

    private FormatLevels() {}

    /** The level of the command with everything that it contains: a node that reads less would end. */
    public static int of(Command command) {
        return Math.max(CommandTable.of(command.getClass()).since(), within(command));
    }

    static Optional<NewProperty> added(Class<?> type, String component) {
        return PROPERTIES.stream().filter(p -> p.is(type, component)).findFirst();
    }

    private static int within(@Nullable Object value) {
        return switch (value) {
            case FencingSettings settings when settings.usesAgent() -> FENCE_AGENTS;
            case Record fields ->
                highest(Arrays.stream(Objects.requireNonNull(fields.getClass().getRecordComponents()))
                        .map(component -> within(fields, component))
                        .toList());
            case Map<?, ?> map -> Math.max(within(map.keySet()), within(map.values()));
            case Collection<?> all ->
                highest(all.stream().map(FormatLevels::within).toList());
            case Enum<?> constant -> CONSTANTS.getOrDefault(constant, OLDEST);
            case null, default -> OLDEST;
        };
    }

    private static int within(Record fields, RecordComponent component) {
        var value = value(fields, component);
        var added = added(fields.getClass(), component.getName());
        if (added.isEmpty()) {
            return within(value);
        }
        return Objects.equals(value, added.get().absent())
                ? OLDEST
                : Math.max(added.get().since(), within(value));
    }

    private static @Nullable Object value(Record fields, RecordComponent component) {
        try {
            return component.getAccessor().invoke(fields);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + component, e);
        }
    }

    private static int highest(Collection<Integer> levels) {
        return levels.stream().mapToInt(Integer::intValue).max().orElse(OLDEST);
    }
}
