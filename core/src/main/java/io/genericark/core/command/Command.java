package io.genericark.core.command;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.PluginJar;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.CopyRestart;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PositionAnswer;
import io.genericark.core.replication.PrimaryReport;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Fence;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What can be written to the replicated log. Every command may arrive twice or late. So each names what it assumes
 * (incarnation, epoch, number), and {@code ClusterMachine} ignores it when that is no longer true.
 */
public sealed interface Command {

    /** The commands that an administrator may submit. Only nodes submit the others. */
    sealed interface OperatorCommand extends Command {}

    /**
     * Replaces a whole setting, such as a policy, only while it is as the operator has seen it; see {@link Settings}.
     *
     * @param seen the command that would set the value that the operator has seen
     */
    record CompareAndSet(Command seen, Command change) implements OperatorCommand {}

    /** Changes to the definition of resources, which are applied in their order. If one is refused, none is made; see {@link Settings#together}. */
    record Together(List<Command> changes) implements OperatorCommand {
        public Together {
            changes = List.copyOf(changes);
        }
    }

    // ---- membership -----------------------------------------------------------------------------------------------

    /**
     * Founds a cluster in an empty log.
     *
     * @param epoch not less than any that an earlier formation of the cluster has given; 0 when there was none
     * @param formatLevel every member reads this level
     */
    record Form(String cluster, Timing timing, SortedMap<NodeId, NodeRole> members, long epoch, int formatLevel)
            implements Command {
        /** A formation at the first format level, whose rules refuse least. A node forms no cluster so. */
        public Form(String cluster, Timing timing, SortedMap<NodeId, NodeRole> members) {
            this(cluster, timing, members, 0, ClusterState.FIRST_FORMAT_LEVEL);
        }
    }

    /**
     * An operator ends a rolling upgrade: from now on the log and snapshots may have this format level, and nodes that do not read it cannot
     * take part.
     *
     * @param skipped nodes that do not run, and will have the new version when they start
     */
    record FinishUpgrade(int formatLevel, SortedSet<NodeId> skipped, Cause cause) implements OperatorCommand {
        /** Logs below level 7 state no cause. */
        public enum Cause {
            UNSTATED,
            UPGRADE,
            NEW_CLUSTER
        }

        public FinishUpgrade {
            skipped = Collections.unmodifiableSortedSet(new TreeSet<>(skipped));
        }

        public FinishUpgrade(int formatLevel, SortedSet<NodeId> skipped) {
            this(formatLevel, skipped, Cause.UPGRADE);
        }

        /** Raises a cluster that was formed just now to the level that its nodes read. */
        public static FinishUpgrade ofNewCluster(int formatLevel) {
            return new FinishUpgrade(formatLevel, new TreeSet<>(), Cause.NEW_CLUSTER);
        }
    }

    /**
     * A new incarnation joins, and nothing of an earlier one runs on its machine any more.
     *
     * @param left the exceptions, which could not be released, with the reason: the node joins but starts nothing
     * @param silence since it last held a lease
     */
    record Join(NodeId node, long incarnation, SortedMap<Tag, String> left, Silence silence) implements Command {
        public Join {
            left = Collections.unmodifiableSortedMap(new TreeMap<>(left));
        }

        public Join(NodeId node, long incarnation, SortedMap<Tag, String> left) {
            this(node, incarnation, left, Silence.UNREPORTED);
        }

        public Join(NodeId node, long incarnation) {
            this(node, incarnation, new TreeMap<>());
        }
    }

    /** The node is stopping: it keeps what it owns until it has released it, and gets nothing new. */
    record BeginLeave(NodeId node, long incarnation) implements Command {}

    /** The node stopped cleanly; it owns nothing. */
    record Leave(NodeId node, long incarnation) implements Command {}

    /**
     * The node is stopping and leaves its services running, without a lease. No other node starts them before this one is back, or an
     * operator confirms that it is off.
     */
    record LeaveRunning(NodeId node, long incarnation) implements Command {}

    /** The node holds a lease again, which covers what it had left running. */
    record Adopt(NodeId node, long incarnation) implements Command {}

    /** {@code author} has not acknowledged {@code target} for longer than its promise. */
    record Suspect(
            NodeId author, long authorIncarnation, NodeId target, long targetIncarnation, long number, Silence silence)
            implements Command {
        public Suspect(NodeId author, long authorIncarnation, NodeId target, long targetIncarnation, long number) {
            this(author, authorIncarnation, target, targetIncarnation, number, Silence.UNREPORTED);
        }
    }

    /** {@code author} withdraws its suspicion. */
    record ClearSuspicion(NodeId author, long authorIncarnation, NodeId target, long targetIncarnation, long number)
            implements Command {}

    /** The last will of this incarnation has arrived: its process has ended, and its guard has released everything. */
    record ReportDeath(NodeId node, long incarnation, Silence silence) implements Command {
        public ReportDeath(NodeId node, long incarnation) {
            this(node, incarnation, Silence.UNREPORTED);
        }
    }

    /** An operator has checked that this incarnation does not run any more; refused while another node hears it. */
    record ConfirmLost(NodeId node, long incarnation, String by) implements OperatorCommand {}

    record AddVoter(NodeId node, NodeRole role) implements Command {}

    record RemoveVoter(NodeId node) implements Command {}

    /** Every promise that {@code node} gave under an earlier voter set has run out. */
    record ConfirmVoters(NodeId node, long incarnation, long version) implements Command {}

    /** An operator has made an object that is to vote, or to replace the one that votes. See {@code StoreChange}. */
    record ChooseStore(String id, String address) implements OperatorCommand {}

    /**
     * The node has looked for the object that an operator has chosen.
     *
     * @param objection why the node cannot use it, and what to do; empty when it can
     */
    record AnswerStore(NodeId node, long incarnation, String id, String objection) implements Command {}

    /** The shared object {@code store} becomes a voter. The nodes tell it from an earlier one by its id. */
    record AddStore(String store, StoreTiming timing) implements Command {}

    record RemoveStore(String store) implements OperatorCommand {}

    /** {@code node} has taken the vote of the store, for the time with this number. */
    record HasVote(NodeId node, String store, long number) implements Command {}

    /** {@code node} will not act by this vote any more, and will let it rest. */
    record GivesVote(NodeId node, String store, long number) implements Command {}
    /**
     * An operator adds a node, or lets one stay that was being removed.
     *
     * @param known where the node that the operator asked reaches all others; for those whose address the state lacks
     * @param replaces the node that is removed in exchange; null when there is none
     */
    record AddNode(
            NodeId node,
            NodeRole role,
            NodeAddress address,
            SortedMap<NodeId, NodeAddress> known,
            @Nullable NodeId replaces)
            implements OperatorCommand {
        public AddNode {
            known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
        }
    }

    /** An operator removes a node for good, or does not want one any more that was being added. */
    record RemoveNode(NodeId node) implements OperatorCommand {}

    /** Changes the address at which the other nodes reach a node; {@code known} is as for {@link AddNode}. */
    record SetAddress(NodeId node, NodeAddress address, SortedMap<NodeId, NodeAddress> known)
            implements OperatorCommand {
        public SetAddress {
            known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
        }
    }

    /** All nodes use this timing as soon as every running one has agreed. The timing that applies now withdraws a proposal. */
    record SetTiming(Timing timing) implements OperatorCommand {}

    /**
     * The node has checked a proposed timing.
     *
     * @param objection why the node cannot work with it, and what to do; empty when it can
     */
    record AnswerTiming(NodeId node, long incarnation, Timing timing, String objection) implements Command {}

    /** How lost nodes are shut down from now on; null: they are not. */
    record SetFencing(@Nullable FencingSettings settings) implements OperatorCommand {}

    /** What the node has found when it checked whether it could shut the others down; see {@code FencingCheck}. */
    record ReportFencing(NodeId node, long incarnation, List<Diagnostic> problems) implements Command {
        public ReportFencing {
            problems = List.copyOf(problems);
        }
    }

    /** {@code by} begins the attempt with this number to shut the lost incarnation of {@code node} down. */
    record BeginFencing(NodeId by, long byIncarnation, NodeId node, long incarnation, long number) implements Command {}

    /**
     * An attempt has ended.
     *
     * @param reason why it is not confirmed that the machine is off; empty when it is
     */
    record EndFencing(
            NodeId by,
            long byIncarnation,
            NodeId node,
            long incarnation,
            long number,
            Fence.Outcome outcome,
            String reason)
            implements Command {}

    /** @param drain matters only for the mode {@code STANDBY} */
    record SetMode(NodeId node, NodeMode mode, Drain drain) implements OperatorCommand {
        public SetMode(NodeId node, NodeMode mode) {
            this(node, mode, Drain.SAFE);
        }
    }

    /** Ends the standby or the maintenance of the node, and leaves the other as it is. */
    record EndMode(NodeId node, NodeMode mode) implements OperatorCommand {}

    /** Stops all services. None starts until {@link StartCluster}. */
    record StopCluster() implements OperatorCommand {}

    record StartCluster() implements OperatorCommand {}

    /** Where the node is, as operators call it; empty for no site. */
    record SetSite(NodeId node, String site) implements OperatorCommand {}

    /**
     * What the health checks of the node have found.
     *
     * @param seen the version of its health that the node had applied
     */
    record ReportHealth(NodeId node, long incarnation, long seen, HealthVerdict verdict) implements Command {}

    /**
     * A check of the node's network has failed twice in a row, so clients may not reach the node.
     *
     * @param silentMillis since the check last passed
     */
    record NetworkFails(NodeId node, long incarnation, String check, long silentMillis) implements Command {}

    /** Every check of the node's network that has failed has passed since. */
    record NetworkPasses(NodeId node, long incarnation) implements Command {}

    /**
     * All problems that this node finds on its machine now; an empty list means none.
     *
     * @param strays the resources that run there outside of the cluster
     * @param localChecks only from a node of 0.7.0
     */
    record ReportNode(
            NodeId node, long incarnation, List<Diagnostic> problems, SortedSet<Tag> strays, SortedSet<Tag> localChecks)
            implements Command {
        public ReportNode {
            problems = List.copyOf(problems);
            strays = Collections.unmodifiableSortedSet(new TreeSet<>(strays));
            localChecks = Collections.unmodifiableSortedSet(new TreeSet<>(localChecks));
        }

        public ReportNode(NodeId node, long incarnation, List<Diagnostic> problems) {
            this(node, incarnation, problems, new TreeSet<>(), new TreeSet<>());
        }
    }

    // ---- resources ------------------------------------------------------------------------------------------------

    record CreateResource(Resource resource) implements OperatorCommand {}

    /** New values of parameters. A resource that runs keeps the old ones until it is restored again. */
    record SetParameters(Tag tag, SortedMap<String, String> parameters) implements OperatorCommand {}

    /** Sets parameters of a resource for a single node, where they override the resource's own. */
    record SetNodeParameters(Tag tag, NodeId node, SortedMap<String, String> parameters) implements OperatorCommand {}

    /**
     * Removes parameters, so that the defaults of the kit apply again.
     *
     * @param on the node whose own values are removed; null for the values that are the same everywhere
     */
    record UnsetParameters(Tag tag, @Nullable NodeId on, SortedSet<String> names) implements OperatorCommand {
        public UnsetParameters {
            names = Collections.unmodifiableSortedSet(new TreeSet<>(names));
        }
    }

    record SetPolicy(Tag tag, Policy policy) implements OperatorCommand {}

    record SetFailover(Tag tag, FailoverPolicy policy) implements OperatorCommand {}

    record SetColocation(Tag tag, Colocation colocation) implements OperatorCommand {}

    /** @param tag a resource of the service, or its present name */
    record RenameService(Tag tag, Tag name) implements OperatorCommand {}

    record SetMonitoring(Tag tag, Monitoring monitoring) implements OperatorCommand {}

    record DeleteResource(Tag tag) implements OperatorCommand {}

    record Depend(Tag parent, Tag child) implements OperatorCommand {}

    record Undepend(Tag parent, Tag child) implements OperatorCommand {}

    record Extend(Tag tag, NodeId node, int priority) implements OperatorCommand {}

    record Unextend(Tag tag, NodeId node) implements OperatorCommand {}

    // ---- service --------------------------------------------------------------------------------------------------

    /** Brings the resource and everything it needs in service, on a certain node or on the best one. */
    record Restore(Tag tag, @Nullable NodeId on, KitOverride overlook) implements OperatorCommand {
        public Restore(Tag tag, @Nullable NodeId on) {
            this(tag, on, KitOverride.NOTHING);
        }
    }

    /** Takes the resource and everything that needs it out of service. */
    record Remove(Tag tag, String reason) implements OperatorCommand {
        public Remove(Tag tag) {
            this(tag, "");
        }
    }

    /** @param restartsCopies whether it is the step of {@code ark data restart} that restarts the primary */
    record Switchover(Tag tag, NodeId to, String reason, KitOverride overlook, boolean restartsCopies)
            implements OperatorCommand {
        public Switchover(Tag tag, NodeId to, String reason, KitOverride overlook) {
            this(tag, to, reason, overlook, false);
        }

        public Switchover(Tag tag, NodeId to, String reason) {
            this(tag, to, reason, KitOverride.NOTHING);
        }
    }

    /** A {@link Switchover} at a later time; see {@code ScheduledSwitchover}. Replaces an earlier one of the hierarchy. */
    record ScheduleSwitchover(Tag tag, NodeId to, long atMillis, String time, String reason, KitOverride overlook)
            implements OperatorCommand {}

    /** Forgets the switchover of the hierarchy that is scheduled, missed or being prepared, or calls off one that is blocked. */
    record CancelSwitchover(Tag tag) implements OperatorCommand {}

    /**
     * The time of a scheduled switchover has come, by the wall clock of {@code node}.
     *
     * @param since the log index at which it was scheduled
     * @param lateMillis how long ago
     */
    record SwitchoverDue(NodeId node, long incarnation, Tag tag, long since, long lateMillis) implements Command {}

    /**
     * The node has done its part in the first step of a planned move.
     *
     * @param since names the attempt, see {@code PlannedMove}
     * @param refusal why the hierarchy must not move; empty when it may
     */
    record MovePrepared(NodeId node, long incarnation, Tag tag, long since, Message refusal) implements Command {}

    /** The time for that step, or the pause after its refusal, is over by the clock of the owner. */
    record MoveTimeOver(NodeId node, long incarnation, Tag tag, long since) implements Command {}

    /** Stops resources and starts them on the same node, with their present parameters. */
    record Restart(Tag tag, String reason, Extent extent) implements OperatorCommand {

        public enum Extent {
            SERVICE,
            /** The resource and what needs it. */
            PART
        }

        /** The restart of a whole service. */
        public Restart(Tag tag) {
            this(tag, "", Extent.SERVICE);
        }

        /** The least restart of this resource that all nodes of the cluster know. */
        public static Restart ofPart(ClusterState state, Tag tag, String reason) {
            return new Restart(tag, reason, state.has(Feature.PARTIAL_SERVICES) ? Extent.PART : Extent.SERVICE);
        }
    }

    /** An operator has confirmed that nothing of these resources, which this node could not release, runs there any more. */
    record ConfirmReleased(NodeId node, long incarnation, SortedSet<Tag> tags) implements OperatorCommand {
        public ConfirmReleased {
            tags = Collections.unmodifiableSortedSet(new TreeSet<>(tags));
        }
    }

    /**
     * The time declared for the release of a lost owner is over, by the clock of {@code node}.
     *
     * @param epoch the epoch under which that owner had the hierarchy
     */
    record ReleaseOver(NodeId node, long incarnation, Tag tag, NodeId owner, long epoch) implements Command {}

    /** A person's answer to whether a hierarchy may fail over. */
    record AnswerFailover(Tag tag, FailoverAnswer answer) implements OperatorCommand {}

    /** Forgets where the hierarchy failed, so that those nodes are tried again. */
    record ClearFailures(Tag tag) implements OperatorCommand {}

    /**
     * The pause of a hierarchy that failed on every node that can take it is over, by the clock of {@code node}.
     *
     * @param epoch the epoch of the placement that failed last
     * @param retries the number of earlier retries
     */
    record TryAgain(NodeId node, long incarnation, long epoch, Tag tag, int retries) implements Command {}

    /**
     * A paused resource has stopped with all that needs it, and its pause is over by the clock of the owner.
     *
     * @param since the log index at which the pause began
     */
    record ResumePart(NodeId node, long incarnation, long epoch, Tag tag, long since) implements Command {}

    /**
     * The time for which a decision about this hierarchy waits is over, by the clock of {@code node}.
     *
     * @param since the log index at which it began
     */
    record CountdownOver(NodeId node, long incarnation, Tag tag, long since) implements Command {}

    // ---- drills ---------------------------------------------------------------------------------------------------

    /** @param seen the id of the newest drill that the operator has seen, so that a second copy of this command starts nothing */
    record StartDrill(DrillPlan plan, long seen) implements OperatorCommand {}

    /** @param seen the verdict that the operator has seen, so that a second copy of this command does not cut the return short */
    record CancelDrill(long id, DrillResult seen) implements OperatorCommand {
        /** The command that cancels a drill in this state. A drill that is already ending then ends at once. */
        public static CancelDrill of(ClusterState state, long id) {
            var run = state.drills().running();
            return new CancelDrill(id, run != null ? run.verdict() : DrillResult.PASSED);
        }
    }

    /** The window of a scheduled drill is open, by the wall clock of one node. */
    record DrillDue(long id) implements Command {}

    record DrillWindowClosed(long id) implements Command {}

    /**
     * The node is ready for a step, and no earlier fault is left on it.
     *
     * @param since names the step, see {@link DrillRun}
     */
    record DrillReady(NodeId node, long incarnation, long since, String version) implements Command {}

    /** The owner has been without the store for longer than its lease. */
    record DrillStoreWasCut(long since) implements Command {}

    /** The service is back, and this was its outage by the clock of the observer. */
    record DrillMeasured(long since, long outageMillis, Confidence confidence) implements Command {
        /** How far the figure can be trusted. */
        public enum Confidence {
            PLAUSIBLE,
            /** The service was stopped, and yet its probe answered every request at once. */
            DOUBTFUL
        }
    }

    /** A node objects to the drill, or the time for this stage is over by its clock. */
    record DrillStuck(long since, DrillRun.Stage stage, Message why) implements Command {}

    // ---- kits -----------------------------------------------------------------------------------------------------

    /** The kits that this incarnation has. */
    record ReportKits(NodeId node, long incarnation, KitReport report) implements Command {}

    /**
     * Every node in {@code to} writes these files below its scripts directory, once.
     *
     * @param to empty for all nodes, also those that join later
     */
    record PushKit(String name, NodeId from, SortedSet<NodeId> to, List<PushedFile> files) implements OperatorCommand {
        public PushKit {
            files = List.copyOf(files);
        }
    }

    /** Stops distributing a pushed kit; existing copies are kept. */
    record UnpushKit(String name) implements OperatorCommand {}

    /**
     * All nodes must have this version of a plugin, also those that join later. The running ones have tried it, and have it on their disks.
     *
     * @param seen the number of the change that this one follows; 0 for the first
     * @param jar {@link PluginJar#NONE} to uninstall it
     */
    record SetPlugin(String id, long seen, PluginJar jar, PluginJar previous) implements OperatorCommand {}

    /** All nodes must have the value that the submitting node offers under this version. */
    record SetSecret(String name, String version) implements OperatorCommand {}

    /** All nodes must delete this secret. */
    record DeleteSecret(String name) implements OperatorCommand {}

    /** All problems that a restore of the resource on this node would have, as this incarnation has found; an empty list means none. */
    record ReportPreflight(NodeId node, long incarnation, Tag tag, List<Diagnostic> problems) implements Command {
        public ReportPreflight {
            problems = List.copyOf(problems);
        }
    }

    // ---- replicated data ------------------------------------------------------------------------------------------

    /** {@code node} is about to acknowledge writes that the other copies lack. It may do so only if this is accepted; see {@code DataCommands}. */
    record OutdateData(Tag tag, NodeId node) implements OperatorCommand {}

    /**
     * An operator chooses a copy that is not current, or data without the last owner's mark, and gives up the writes that it lacks.
     *
     * @param version of the copies that the operator has seen
     */
    record AcceptData(Tag tag, NodeId node, long version) implements OperatorCommand {}

    /**
     * The copies as the owner's kit sees them.
     *
     * @param version of the copies in the state that the owner had applied before the check began
     */
    record ReportData(
            NodeId node, long incarnation, long epoch, Tag tag, long version, SortedMap<NodeId, DataCopy> copies)
            implements Command {
        public ReportData {
            copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
        }
    }

    /** The owner has left this mark in the data directory of a resource, and it is on the disk. */
    record ReportMark(NodeId node, long incarnation, long epoch, Tag tag, String text, String mountPoint)
            implements Command {}

    // ---- replication ----------------------------------------------------------------------------------------------

    record SetReplication(Tag tag, ReplicationPolicy policy) implements OperatorCommand {}

    /** The answer of {@code node} in the election with this id. */
    record ReportPosition(NodeId node, Tag tag, long election, PositionAnswer answer) implements Command {}

    /**
     * What the primary sees.
     *
     * @param version of the replication in the state that the primary had applied before the check began
     * @param floor covers every write that was acknowledged before the report's acknowledgers were in force; null unless it is to be raised
     */
    record ReportReplication(
            NodeId node,
            long incarnation,
            long epoch,
            Tag tag,
            long version,
            PrimaryReport report,
            @Nullable Position floor)
            implements Command {}

    /** The copy on {@code node} is replaced with a copy of the primary. */
    record RebuildCopy(Tag tag, NodeId node) implements OperatorCommand {}

    /** @param request the log index of the {@link RebuildCopy} */
    record CopyRebuilt(NodeId node, Tag tag, long request) implements Command {}

    /** The replica on {@code node} is stopped, and follows again. */
    record RestartCopy(Tag tag, NodeId node) implements OperatorCommand {}

    /** @param restart how the {@link RestartCopy} has ended */
    record CopyRestarted(Tag tag, CopyRestart restart) implements Command {}

    // ---- reports of the owner -------------------------------------------------------------------------------------

    /**
     * The state of a resource on its owner.
     *
     * @param silentMillis with a failure, how long ago the service last showed life; for the history only
     * @param tracking of a resource in service; otherwise unknown
     * @param servingMillis if the report of a start is overdue, for how long the resource has been in service. In the report of a release that
     *     has followed an unlogged failure, how long ago that release was. Otherwise 0
     */
    record Report(
            NodeId node,
            long incarnation,
            long epoch,
            Tag tag,
            ResourceState state,
            Message note,
            long silentMillis,
            Tracking tracking,
            long servingMillis)
            implements Command {
        public Report(
                NodeId node,
                long incarnation,
                long epoch,
                Tag tag,
                ResourceState state,
                Message note,
                long silentMillis) {
            this(node, incarnation, epoch, tag, state, note, silentMillis, Tracking.UNKNOWN, 0);
        }

        public Report(NodeId node, long incarnation, long epoch, Tag tag, ResourceState state, String note) {
            this(node, incarnation, epoch, tag, state, Message.dynamic(note), 0);
        }
    }

    /** The owner runs the resource with these parameters, or would restore it with them. */
    record ReportParameters(NodeId node, long incarnation, long epoch, Tag tag, SortedMap<String, String> parameters)
            implements Command {
        public ReportParameters {
            parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        }
    }

    /** The owner could not take the resource out of service by any means; it may still run there. */
    record ReportBlocked(NodeId node, long incarnation, long epoch, Tag tag, String reason) implements Command {}

    /**
     * The owner has removed a blocked resource after all, or has found it in service.
     *
     * @param sinceMillis the time of the status that the owner answers, so that a late copy does not lift a later block
     */
    record ReportUnblocked(NodeId node, long incarnation, long epoch, Tag tag, long sinceMillis) implements Command {}

    /**
     * The owner cannot bring the resource in service or keep it there; local recovery is exhausted.
     *
     * @param unchanged if the restore has only given way, the resources that the owner has not changed; otherwise null
     */
    record GiveUp(
            NodeId node,
            long incarnation,
            long epoch,
            Tag tag,
            Action action,
            Message reason,
            long silentMillis,
            @Nullable SortedSet<Tag> unchanged)
            implements Command {
        public GiveUp(
                NodeId node, long incarnation, long epoch, Tag tag, Action action, String reason, long silentMillis) {
            this(node, incarnation, epoch, tag, action, Message.dynamic(reason), silentMillis, null);
        }

        public GiveUp(NodeId node, long incarnation, long epoch, Tag tag, Action action, String reason) {
            this(node, incarnation, epoch, tag, action, reason, 0);
        }
    }

    /** Nothing of the hierarchy runs on the owner any more. */
    record Released(NodeId node, long incarnation, long epoch, Tag tag) implements Command {}

    /** The hierarchy has been in service long enough that old failures elsewhere may be forgotten. */
    record Stable(NodeId node, long incarnation, long epoch, Tag tag) implements Command {}

    /** Several reports in one log entry; see {@code BatchCommands}. */
    record Batch(List<Command> commands) implements Command {
        public Batch {
            commands = List.copyOf(commands);
        }
    }
}
