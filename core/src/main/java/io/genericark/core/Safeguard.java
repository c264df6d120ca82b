package io.genericark.core;

import java.util.EnumSet;
import java.util.Set;

/**
 * The safeguards that the safety argument needs, each checked at the place in the code that depends on it.
 *
 * <p>Production runs with {@link #ALL}. The simulation removes one at a time and must then find a violation: if nothing
 * fails without a safeguard, it is either not tested or not needed.
 */
public enum Safeguard {
    /** A lease counts from when its round was sent, not from the answers. */
    LEASE_FROM_SEND,
    /** A node acts only while its lease is valid. */
    RELEASE_AT_LEASE_END,
    /** A wall clock that jumped forward may show a pause, so the jump shortens the lease, whatever its size. */
    STANDSTILLS_AGE_LEASE,
    /** A forward jump of the wall clock also shortens the lease that a heartbeat round sent before the jump can give. */
    CLOCK_JUMP_AGES_ROUNDS,
    /** When a jump ends the lease, the services are frozen at once. Enforced by the guard, not by the core. */
    FREEZE_AT_CLOCK_JUMP,
    /** Frozen services are released after one heartbeat interval without a new lease: not everything can be frozen. */
    FROZEN_FOR_ONE_HEARTBEAT,
    /** Frozen services are not reported as released. */
    FROZEN_IS_NOT_RELEASED,
    /** A node that was stalled during a jump releases its services: its guard may be doing so already. */
    STALLED_NODE_DOES_NOT_THAW,
    /** A lease is endless only in a cluster of one voter, not because the other voters are away. */
    ENDLESS_LEASE_FOR_SOLE_VOTER,
    /** Nothing is started before everything that ran earlier is known to have ended. */
    ACT_AFTER_RELEASE,
    /** Only the answer to the latest release shows that nothing runs. */
    RELEASE_IS_NUMBERED,
    /** A guard starts only after the guard of the node's earlier start has ended. Enforced by the guard's lock, not by the core. */
    ONE_GUARD_AT_A_TIME,
    /** A node joins only when nothing of its earlier incarnations runs. */
    JOIN_AFTER_RELEASE,
    /** A node joins only while a majority of the voters answers its heartbeats. */
    JOIN_WHEN_ANSWERED,
    /** A node that learns of its loss from a peer releases everything at once, whatever its own clock says. */
    RELEASE_WHEN_TOLD,
    /** A restarted voter assumes that it acknowledged every node at its start. */
    PROMISE_AFTER_RESTART,
    /** A promise covers the lease and the release time. */
    PROMISE_COVERS_FENCE,
    /** A promise is extended by the possible drift between clocks. */
    PROMISE_COVERS_DRIFT,
    /** A voter does not acknowledge a node that it suspects. */
    NO_ACK_WHILE_SUSPECTING,
    /** A voter acknowledges a node again only after it has applied its own clear. */
    ACK_AFTER_CLEAR_APPLIED,
    /** A voter acknowledges no node before its own join is applied. */
    JOIN_BEFORE_ACK,
    /** A voter acknowledges only the current incarnation of a node. */
    ACK_CURRENT_INCARNATION,
    /** A suspicion that is older than a clear is ignored. */
    SUSPICIONS_ARE_NUMBERED,
    /** A suspicion by an earlier incarnation of its author is ignored. */
    SUSPICION_NAMES_AUTHOR,
    /** A suspicion of an earlier incarnation of its target is ignored. */
    SUSPICION_NAMES_TARGET,
    /** Only a majority of the voters can declare a node lost. */
    LOSS_BY_MAJORITY,
    /** The loss of a node cannot be confirmed by hand while another node still hears it. */
    CONFIRM_ONLY_UNHEARD,
    /** A guard sends the last will of its node only after it has released everything. Enforced by the guard, not by the core. */
    WILL_AFTER_RELEASE,
    /** A release step that is not done in its time resets the machine. Enforced by the guard, not by the core. */
    RESET_WHEN_STEP_IS_LATE,
    /** A last will counts only for the incarnation that it names. */
    WILL_NAMES_INCARNATION,
    /** A placement names the incarnation of its owner. */
    OWNER_BY_INCARNATION,
    /** Reports of an owner count only under its current epoch. */
    WORD_NAMES_EPOCH,
    /** A hierarchy that is being released is placed again only after its owner has reported the release. */
    RELEASE_BEFORE_MOVE,
    /** A planned move stops a service only after its target has confirmed that it can act. */
    PREPARE_BEFORE_MOVE,
    /** A resource that could not be removed counts as out only when its forced release is known to have worked. */
    REMOVED_BEFORE_OUT,
    /** A remove that was postponed has stopped nothing, and is ordered again. */
    POSTPONED_REMOVE_IS_REPEATED,
    /** A remove has succeeded only when the processes that it left have ended. */
    REMAINING_PROCESSES_ARE_ENDED,
    /** A resource has not stopped while a trusted check finds it healthy. */
    HEALTHY_CHECK_BLOCKS,
    /** After a failed remove, the guard kills the resource's processes and runs its release steps. */
    FAILED_REMOVE_IS_RELEASED,
    /** A check that failed before a remove does not show that the remove has worked. */
    SICK_IS_NOT_STOPPED,
    /** Only a check that answers <i>stopped</i> excuses a failed remove; one that fails may have found a sick service. */
    FAILED_IS_NOT_STOPPED,
    /** A voter that has lost its disk has no vote until it was removed and has the log again. Enforced by the node, not by the core. */
    LOST_DISK_DOES_NOT_VOTE,
    /** A resource that a node could not release, and may still run, is started on no other node. */
    LEFT_RUNS_NOWHERE_ELSE,
    /** A report about a blocked resource does not lift the block: it may be older than the block. */
    LATE_REPORT_KEEPS_BLOCK,
    /** A blocked resource that was left running stays blocked when its node reports that it has stopped the hierarchy. */
    BLOCK_OUTLASTS_RESTART,
    /** Nothing is restored while a lost owner may still be busy with a release that takes longer than the release time. */
    RESTORE_AFTER_RELEASE,
    /** Without a policy, the next owner waits as long as the release step may take that the lost owner has reported, or may have begun. */
    REPORTED_STEP_IS_AWAITED,
    /** The end of a declared release counts once, and only for the loss that it belongs to. */
    RELEASE_OVER_NAMES_EPOCH,
    /** A round counts only acknowledgements that name the same version of the voter set. */
    ACK_NAMES_VOTERS,
    /** The voter set changes only after a majority has confirmed the last change. */
    VOTERS_CONFIRMED,
    /** A voter confirms a change only after its earlier promises have run out. */
    CONFIRM_AFTER_PROMISES,
    /** A change of timing starts a new version of the voter set, so that a lease is as long as the voters' promises. */
    TIMING_HAS_A_VERSION,
    /** Until a majority has confirmed a new timing, promises also cover the previous timing. */
    PROMISE_COVERS_BOTH_TIMINGS,
    /** Until a majority has confirmed a new timing, guards also stay within the release time of the previous timing. */
    FENCE_WITHIN_BOTH_TIMINGS,
    /** Kits count before priority: a node without the kit gets a hierarchy only when an operator asks for it there. */
    KITS_BEFORE_PRIORITY,
    /** The end of a pause counts once, and only for the failed placement that it belongs to. */
    RETRY_NAMES_PLACEMENT,
    /** A step of a node also visits the hierarchies that wait for a time, not only those that its event has changed. */
    DUE_HIERARCHY_IS_VISITED,
    /** A narrowed pass also settles the hierarchies that depend on others or have a decision pending, not only its own. */
    REPORT_SETTLES_DEPENDENTS,
    /** A restored resource counts as in service only after a quickCheck. */
    RESTORE_IS_CONFIRMED,
    /** A service that is silent on every node stays where it is. */
    SILENT_EVERYWHERE_STAYS,
    /** Such a service is stopped and started again in the end. */
    SILENT_STAY_ENDS,
    /** A service that is silent for a few seconds does not count as hung. */
    SHORT_SILENCE_IS_TOLERATED,
    /** A repair that has not helped is not repeated while another node can take the service. */
    FAILED_REPAIR_IS_NOT_REPEATED,
    /** A service that declares a slow start has that time at a restart, too. */
    SLOW_START_KEEPS_ITS_TIME,
    /** A service that fails after it has run for a while may return at once to a node where it failed before. */
    OLD_FAILURE_ALLOWS_FAILOVER,
    /** Time in which a node stood still or got no CPU counts neither against a service nor against the kit-host. */
    STALL_DOES_NOT_COUNT,
    /** A stall excuses timeouts for a limited time only, so that a service that hangs on a busy node is recovered. */
    STALL_EXCUSE_ENDS,
    /** A kit-host that keeps ending is started less and less often, however long it lives. */
    KIT_HOST_BACKS_OFF,
    /** A node reports that its kit-host does not work, so that a failover prefers another node. */
    KIT_HOST_FAILURE_IS_REPORTED,
    /** Automatic switchback does not undo what an operator has asked for. */
    OPERATOR_BEFORE_SWITCHBACK,
    /** A node that was sick counts as healthy only after its checks have passed for a while. */
    HEALTH_RETURNS_SLOWLY,
    /** What is in maintenance is started on no other node, unless an operator asks for it. */
    MAINTENANCE_MOVES_NOTHING,
    /** While one resource is in maintenance, no failure in its hierarchy leads to a recover or a failover. */
    MAINTENANCE_COVERS_SERVICE,
    /** A drain that is not forced moves a hierarchy only if it and its neighbours have a node to go to. */
    DRAIN_STRANDS_NOTHING,
    /** A failure on a node prevents a switchback to it, however old it is. */
    FAILURE_PREVENTS_SWITCHBACK,
    /** A stop of the cluster remembers the node of each hierarchy. */
    STOP_REMEMBERS_OWNER,
    /** A node whose stop ends the quorum keeps its vote until all services have stopped. */
    SERVICES_STOP_BEFORE_QUORUM_ENDS,
    /** An operator can call off a release that is blocked. */
    BLOCKED_RELEASE_RETURNS,
    /** The owner then continues under a new epoch, so that a late report of that release does not count for the next one. */
    RETURN_HAS_NEW_EPOCH,
    /** What runs is checked, recovered and removed with the parameters that it was restored with. */
    KEEPS_RESTORED_PARAMETERS,
    /** What a node left running without a lease is started on no other node, until that node is back or an operator confirms that it is off. */
    UNPROTECTED_RUNS_NOWHERE_ELSE,
    /** A node leaves its services running only after the log says so. */
    LEFT_RUNNING_AFTER_COMMIT,
    /** A node takes over what it had left running only while it holds a lease. */
    ADOPTED_UNDER_LEASE,
    /** A node that is stopping takes nothing over any more. */
    ADOPTED_BEFORE_STOP,
    /** With fencing in mode BEFORE, what a lost node had is started elsewhere only after that node is confirmed off. */
    TAKEOVER_AFTER_FENCING,
    /** A lost node is shut down only when another node has started one of its services, or then would. */
    FENCE_ONLY_FOR_TAKEOVER,
    /** A node is not shut down with settings that it has found to name another machine. */
    FENCE_ONLY_RIGHT_TARGET,
    /** A node whose copy of replicated data is outdated does not get the hierarchy. */
    OUTDATED_COPY_GETS_NOTHING,
    /** Only the owner may declare the other copies outdated, and so write alone. */
    OUTDATED_BY_OWNER,
    /** A check of the copies counts only if none was declared outdated since it began. */
    DATA_REPORT_NAMES_VERSION,
    /** A new dependency does not join a resource to a hierarchy on a node whose copy of it is outdated. */
    DEPEND_NEEDS_CURRENT_COPY,
    /** Only a copy of the logged database is promoted, or counts as a witness. */
    PROMOTION_CHECKS_IDENTITY,
    /** A promoted copy has reached the logged floor. */
    PROMOTION_REACHES_FLOOR,
    /** The answer of the last primary proves a copy complete only if the copy has reached its final position. */
    PROMOTION_REACHES_PRIMARY,
    /** Witnesses prove a copy complete only if so many have answered that one of them has every acknowledged write. */
    PROMOTION_NEEDS_QUORUM,
    /** The copy must then have reached the positions of these witnesses. */
    PROMOTION_REACHES_WITNESSES,
    /** A node that has lost its copy does not count as a witness. */
    EMPTY_COPY_IS_NO_WITNESS,
    /** A copy stops receiving before it reports its position. Kept by the kit, not by the core. */
    POSITION_STOPS_RECEIVING,
    /** A position counts only in the election in which it was read. */
    POSITION_NAMES_ELECTION,
    /** The log knows of a weaker promise before the primary is told. */
    WEAKER_PROMISE_IS_LOGGED_FIRST,
    /** A stronger promise comes with a floor that covers the writes from before. */
    STRONGER_PROMISE_RAISES_FLOOR,
    /** A primary's report counts only if the primary has been told nothing new since its check began. */
    PRIMARY_REPORT_NAMES_VERSION,
    /** An asynchronous standby takes over only if the primary last saw it within the accepted loss. */
    LOSS_WITHIN_POLICY,
    /** A new dependency does not give a replicated resource an owner. */
    DEPEND_NEEDS_ELECTION,
    /** The vote of the store belongs to one process, not to every process of that name. */
    VOTE_NAMES_PROCESS,
    /** A node that starts at another address takes no part until a peer reaches it there. Enforced by the node, not by the core. */
    MOVED_NODE_WAITS,
    /** A node does not use a store that continues another history than its own. Enforced by the node, not by the core. */
    STORE_CONTINUES_HISTORY,
    /** Nodes whose histories have diverged neither acknowledge each other nor share a log. */
    DIVERGED_PEER_HAS_NO_VOTE,
    /** Of two nodes whose histories have diverged, one does not act, even if each has a majority. */
    ONE_HISTORY_ACTS,
    /** The other nodes stop acknowledging a node that has not been able to write or apply the log for a long time. */
    STALLED_NODE_IS_REPLACED,
    /** The other nodes stop acknowledging a stalled node only if they can commit without it. */
    REPLACED_BY_WORKING_MAJORITY,
    /** The other nodes keep acknowledging a stalled node if none of its services could start elsewhere. */
    REPLACED_ONLY_WITH_SUCCESSOR,
    /** Only the incarnation that a drill's step names injects its fault, under its lease: a replay of the log repeats none. */
    DRILL_FAULT_NAMES_INCARNATION,
    /** A drill moves its services back even while one of them is down: the return may be what starts it. */
    DRILL_RETURNS_DESPITE_OUTAGE,

    /** A write to the store replaces only the version that its writer has seen. Enforced by the store, not by the core. */
    STORE_COMPARES_VERSIONS,
    /** A lease by the vote of the store counts from when the write was sent, not from its answer. */
    STORE_LEASE_FROM_SEND,
    /** A node that took the vote from the other node acts by it only after the log names it as the holder. */
    VOTE_IN_LOG_BEFORE_LEASE,
    /** The vote is taken from the other node only after that node has not written it for a while. */
    WATCH_BEFORE_TAKING,
    /** The wait before the store's vote is taken covers the other node's lease, its release time and the drift between clocks. */
    WATCH_COVERS_FENCE,
    /** The log ignores what it learns late about an earlier holder of the vote. */
    VOTES_ARE_NUMBERED,
    /** A node whose peer is stalled takes the vote, so that decisions go on. */
    VOTE_REPLACES_STALLED_NODE,
    /** A stalled node that has the vote stops renewing it. */
    STALLED_NODE_YIELDS_VOTE,
    /** The vote comes to rest only after the log knows that its holder gives it back. */
    VOTE_GIVEN_BACK_IN_LOG,
    /** A vote that the log calls given back, or taken again, extends no lease. */
    NO_LEASE_AFTER_GIVING_BACK,
    /** The vote comes to rest only when a promise of the other node covers the lease that the vote has given. */
    VOTE_RESTS_AFTER_LEASE,
    /** The vote comes to rest only while the other node is a member, so that it may trust what it knows. */
    VOTE_RESTS_WITH_MEMBER,
    /** A store that is too slow to save a lease is a problem before its vote is needed. */
    SLOW_STORE_IS_A_PROBLEM,
    /** After the removal of a store, no loss is confirmed by hand before both nodes know that it does not vote any more. */
    CONFIRM_AFTER_STORE_IS_GONE,
    /** A holder of the vote that cannot serve offers it to the other node. */
    VOTE_GOES_WHERE_SERVICE_CAN_RUN,
    /** A node asks for an offered vote only if it does not share the holder's fault. */
    VOTE_GOES_ONLY_TO_BETTER_NODE,
    /** A node that has yielded the vote does not ask for it for a while. */
    YIELDED_VOTE_RETURNS_SLOWLY,
    /** A yielded vote is taken only after a whole promise: its last holder may not know that its write has arrived. */
    WATCH_AFTER_YIELD,
    /** A node ends that wait only when its lease and its release have ended. */
    RELEASED_AFTER_RELEASE,
    /** A resource that has failed on every node is retried alone, and the rest of its service keeps running. */
    REST_OUTLASTS_FAILED_PART,
    /** The nodes on which a resource has failed are tried again seldom, because that interrupts the rest. */
    SEARCH_FOR_A_NODE_ENDS;

    public static final Set<Safeguard> ALL = Set.copyOf(EnumSet.allOf(Safeguard.class));
}
