package io.genericark.core.state;

/**
 * The changes of behaviour that all nodes must make at the same place in the log, each with the format level that turns it on.
 *
 * <p>During a rolling upgrade the cluster has the level of the earlier version, and every node follows that version's rules. Code asks
 * {@link ClusterState#has}, and compares no levels. Commands and stored properties have their levels in the codec's {@code FormatLevels}.
 * The level of a released feature never changes.
 *
 * <p>A running cluster has every feature up to {@link #OLDEST_RUNNING_LEVEL}. Those constants are here <b>for the replay of stored logs</b>,
 * whose commands must be decided as they were when they were written: a node that decided them otherwise could take itself for an owner.
 * {@code StoredLogsTest} checks that. New code never asks for one of them.
 */
public enum Feature {
    // For the replay of stored logs

    /** A circle of colocations binds both sides, and a dependency cannot close one. */
    COLOCATION_CIRCLES(6),

    /** The state knows what a lost node had, and fencing waits for the decision to fail over. */
    FENCE_ON_DEMAND(6),

    /** The state remembers where each resource was last in service. */
    LAST_OWNERS(6),

    /** Only {@code ReportUnblocked} lifts a block. Before, any report does. */
    EXPLICIT_UNBLOCK(6),

    /** A hierarchy that makes way for another moves only if its own failover policy allows that. */
    DISPLACEMENT_OBEYS_POLICY(6),

    /** No event announces the stop of a hierarchy of which nothing runs. */
    QUIET_RELEASE(6),

    /** The event of a failed preflight says that a restore would fail, not that one has failed. */
    PREFLIGHT_WOULD_FAIL(6),

    /** The state remembers the hierarchies that lost their last standby when a node was removed. */
    REMOVED_STANDBYS(6),

    /** A report settles only the hierarchies that it can affect. */
    NARROWED_SCHEDULING(6),

    /** A block neither keeps a node from leaving its services running, nor ends with that. */
    BLOCK_OUTLASTS_RESTART(6),

    /** A store that a node cannot use does not count as a running voter. */
    UNUSABLE_STORE_IS_DOWN(6),

    /** The problems of a node include notes, which have the severity INFO. */
    NODE_NOTES(6),

    /** The state has a digest of the commands that led to it. */
    LINEAGE(6),

    /** The reason of a {@code GiveUp} is mere text. Before, its words say how the check has failed. */
    MESSAGE_CODES(7),

    /** A drill names the services that it may interrupt, ignores all others, and gives them back however it ends. */
    DRILLS_GIVE_BACK(7),

    /** The stop of the cluster is stored, and standby and maintenance end separately. */
    EXPLICIT_MODES(7),

    /** A node whose kit-host does not work, or has never reported its kits, is not known to fit. */
    KIT_HOST_READINESS(7),

    /** Every replica refuses a command that exceeds a {@link Limit}, and shortens long reports. Before, only the submitting node refuses. */
    STATE_LIMITS(7),
    /** A planned move stops nothing before its nodes have prepared it. */
    PREPARED_MOVES(7),

    /** What a lost owner could not remove keeps the parameters that it was restored with. */
    LEFTOVERS_KEEP_PARAMETERS(8),

    /** A pushed kit may have 160 KiB instead of 128. */
    LARGER_KITS(8),
    /** A maintenance also holds a failover or a drain of its service that has begun before, and counts while its resource is stopped. */
    MAINTENANCE_HOLDS_MOVES(8),
    /** A drain stops no service for good, unless it is forced. */
    SAFE_DRAINS(8),
    /** A drained node can begin a maintenance, and then leaves running what it still has. */
    MAINTENANCE_WHILE_DRAINED(8),
    /** A failure on a node that the service would switch back to does not expire. */
    FAILURES_PREVENT_SWITCHBACK(8),
    /** After a stop of the cluster, a service starts on the node that it had. */
    START_ON_LAST_OWNER(8),
    /** An operator can call off a release that is blocked. */
    BLOCKED_RELEASE_RETURNS(8),
    /** A kit that all nodes of a resource have fits, although the resource last ran with another one. */
    COMMON_KIT_FITS(8),
    /** A resource has no event of its own if the event of its service says the same under the same name. */
    SINGLE_STATE_EVENT(8),

    /** A copy that an operator accepts is tried although it has failed before, and its kit is told of the choice. */
    ACCEPTED_COPY_STARTS(9),

    /** A pushed kit may have 188 KiB instead of 160. */
    KITS_OF_188_KIB(9),

    /** A sick node hands its services over to a node that a minority suspects, if that one confirms the move. */
    HANDOVER_ACROSS_CUT_LINK(9),

    /** Nodes say when a lost or restarted node last showed life, and when a resource came into service if they report that late. */
    SIGNS_OF_LIFE(9),

    /** A restore that gets no answer from an outside service may give way to another node. */
    GIVING_WAY(9),

    /** The events of nodes outlast those of resources ({@link Retention}). */
    NODE_EVENTS_OUTLAST(9),

    /** {@link #NARROWED_SCHEDULING} also applies to the commands that define and start a service, and skips what a drained node is releasing. */
    NARROWER_SCHEDULING(9),

    /** A stop and a restart can have a reason, and the state remembers who has stopped a resource. */
    STOP_REQUESTS(9),

    /** When a drain is repeated by force, the targets that have refused it are asked again at once. */
    FORCED_DRAIN_ASKS_AGAIN(10),

    /** Nodes report that a copy has diverged, and a new synchronous primary does not wait for a copy that has not followed the last one. */
    BROKEN_COPIES(10),
    /** An operator's choice of a node declines only the nodes that are there. Before, the next full pass forgot the others. */
    DECLINES_PRESENT_NODES(10),
    /** The state says whether a new primary has been able to commit yet. */
    FIRST_COMMIT(10),

    /** The history narrows the bounds of an outage when its former owner returns. */
    NARROWED_OUTAGES(10),

    // For the upgrade from the last release

    /** The changes that one command of the shell makes to a definition are one entry of the log. */
    CHANGES_TOGETHER(11),
    /** In the history, a request is a step of an outage, and does not end it. */
    LASTING_OUTAGES(11),
    /** A message is stored and sent with its id, also the reason of a {@code GiveUp}. */
    MESSAGE_IDS(11),
    /** Owners report how long their release steps may take, and the next owner waits for that. */
    AWAITED_RELEASE_STEPS(11),
    /** All services stop in order before the stop of a node ends the quorum ({@link QuorumEnd}). */
    ORDERLY_QUORUM_END(11),
    /** A service that fails on its last node returns without a pause to the nodes where it failed long ago. */
    OLD_FAILURES_HEAL(11),
    /** The state has the mark that the last owner of a resource has left in its data directory. */
    DATA_MARKS(11),

    /** A service keeps its name when a part is added or split off. */
    STABLE_NAMES(11),

    /** A resource that fails or is restarted stops only what needs it, unless another node would run more. */
    PARTIAL_SERVICES(11),
    ;

    /** The newest format level that this version knows. A cluster below it has not finished its upgrade. */
    public static final int NEWEST_LEVEL = 11;

    /** The oldest level at which a node runs services. Below it, a node only replays the log, and waits until the level is raised. */
    public static final int OLDEST_RUNNING_LEVEL = 10;

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    /** The first format level that has this feature. */
    public int level() {
        return level;
    }

    public boolean existsAt(int formatLevel) {
        return formatLevel >= level;
    }
}
