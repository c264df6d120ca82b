package io.genericark.core;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages that have a number, or that code has to recognize, each with its English template. {@code ja.json} translates a constant by
 * its name, {@code catalogue.txt} explains its number, and {@code protection.Bearing} says what it means for a failover.
 *
 * <p>The name is stored with the message, so it never changes, and neither do the number and the order of the values. The template may be
 * reworded, but no two constants have the same. Constants that say the same share a number. One that lacks a subject follows a name, as in
 * {@code web: restart on a requested}. A new constant needs no format level.
 */
public enum MessageId {
    // Nodes
    NODE_JOINED(1101, "{} joined"),
    NODE_REJOINED(1101, "{} joined after a restart"),
    NODE_STOPPING(1102, "{} is stopping"),
    NODE_STOPPING_UNPROTECTED(1102, "{} is stopping, and its services keep running"),
    NODE_ENDS_QUORUM(1102, "{} is stopping, and the other nodes have no quorum without it. All services stop first"),
    NODE_STOPPED_CLEANLY(1103, "{} stopped cleanly"),
    NODE_WAS_STOPPED(1103, "{} was stopped"),
    NODE_IS_SUSPECTED(1104, "{} is suspected"),
    NODE_SUSPECTED_BY_MINORITY(1104, "{} is suspected by {}, no majority yet"),
    NODE_SUSPECTED(1104, "{} is suspected by {}: no answer to heartbeats for {} ms"),
    NODE_WAS_SUSPECTED(1104, "{} was suspected"),
    NODE_IS_LOST(1105, "{} is lost"),
    NODE_LOST(1105, "{} is lost: {}"),
    NODE_WAS_LOST(1105, "{} was lost"),
    NODE_HEARD_AGAIN(1106, "{} hears {} again"),
    NODE_BACK(1107, "{} is back after {}"),
    LOST_NODE_REMOVED(1108, "{}, which was lost, is no node of the cluster any more"),
    NODE_NOT_JOINED(1109, "{} has not joined yet"),
    /** The mode gives it its number. */
    NODE_MODE_CHANGED("{} is now {}"),
    MAINTENANCE_NOT_ENDED(1113, "the maintenance for a restart or upgrade of ark was not ended"),
    NODE_SICK(1114, "{} is sick ({}: {})"),
    NODE_GOING_DOWN(1115, "{} will go down ({}: {})"),
    NODE_RECENTLY_SICK(1116, "{} was sick a short time ago ({}: {})"),
    NODE_HEALTHY(1117, "{} is healthy"),
    HEALTH_CHECK_WITHOUT_RESULT(1118, "the health check {} has no result"),
    NODE_PROBLEM(1119, "on {}, {}"),
    NODE_PROBLEM_SOLVED(1120, "solved on {}: {}"),
    NODE_STAYS_DRAINED(1121, "{} stays drained, without a maintenance. Next: ark node resume {}"),
    NODE_STAYS_IN_MAINTENANCE(1121, "{} stays in maintenance, and is not drained. Next: ark node maintenance {} off"),
    CLUSTER_IS_STOPPED(1122, "the cluster is stopped"),
    CLUSTER_STOPPED(1122, "the cluster is stopped: no service starts until ark cluster start"),
    CLUSTER_STARTED(1123, "the cluster is started"),
    DRAIN_FORCED(1124, "the drain of {} is forced: what no other node can take is stopped"),

    // Quorum and lease
    NO_LEASE(
            1201,
            "NO QUORUM: this node reaches enough voters, but has no lease: {}. Nothing can be changed or moved from here, and this data may be out of date"),
    TOO_FEW_VOTERS(
            1201,
            "NO QUORUM: this node reaches {} of {} voters and needs {}{}{}. Nothing can be changed or moved from here, and this data may be out of date"),
    NO_QUORUM(1201, "{} has no quorum"),
    QUORUM_BACK(1202, "{} has quorum again after {}"),
    RELEASING_ALL(1203, "releasing all resources: {}"),
    REMOVING_ALL(
            1204,
            "no majority of the voters answers: removing all resources gracefully; what still runs in {} ms is released at once"),
    STILL_RELEASING_ALL(1205, "still releasing all resources: {}"),
    LEASE_HELD(1206, "{} holds a lease"),
    SERVICES_FROZEN(
            1207,
            "the wall clock jumped forward by {} ms, past the end of the lease; the services are frozen until a majority answers"),
    CLOCK_JUMPED(1207, "the wall clock jumped forward by {} ms: it was set, or the machine was paused"),
    LEASE_RENEWED(1208, "a majority has renewed the lease of {}; its services continue"),
    STOPPING_WITHOUT_QUORUM(
            1209,
            "{} is stopping without a clean leave: there is no quorum. {}; the cluster declares it lost when it has quorum again"),
    STOP_WOULD_LOSE_QUORUM(
            1210,
            "if ark is stopped on {}, there is no quorum, and the other nodes stop their services: {} of {} voters would run, and a majority is {}: {}. Next, before that: {}"),
    STOP_NEEDS_OTHER_VOTERS(
            1210,
            "if ark is stopped on {}, there is no quorum, and the other nodes stop their services: {} of {} voters would run. Next, before that: start the others; see: ark status"),
    NO_SPARE_VOTER(1211, "while ark is stopped on {}, {} of {} voters run: if one more stops, there is no quorum"),
    NO_FAILOVER_POSSIBLE(1212, "no service can fail over"),
    TIMING_FOR_ONE_REGION(
            1285,
            "the nodes are in several regions, but the timing is meant for one: with a lease of {} ms, a short delay between {} can stop the services"),
    REGION_HOLDS_MAJORITY(1286, "the cluster does not survive the loss of region {}: it has {} of the {} votes"),
    TIMING_SHORT_FOR_EC2(
            1287,
            "the timing is too short for EC2: with a lease of {} ms, a pause of the network or the instance can stop the services"),
    EC2_EVENTS_UNWATCHED(1288, "{} would not leave its EC2 instance before a scheduled event or a Spot interruption"),
    EC2_WITHOUT_FENCING(1289, "nothing stops the EC2 instance of a node that hangs"),

    // Members, timing and versions
    CLUSTER_FORMED(1301, "cluster formed of {}"),
    NODE_CAUGHT_UP(1302, "{} has caught up and is joining"),
    NODE_AWAITS_LOG(1302, "{} is being added and must run to receive the log"),
    ADDING_NODE(1302, "{} is being added, at {}"),
    REPLACING_NODE(1302, "{} is being added, at {}, and replaces {}"),
    NODE_NOT_ADDED(1303, "{} is not added"),
    REMOVING_NODE(1304, "{} is being removed from the cluster"),
    REMOVED_NODE_STILL_VOTES(1304, "{} is being removed: it has stopped, and still has its vote"),
    REMOVED_NODE_HANDS_OVER(1304, "{} is being removed: it moves its resources to other nodes and stops"),
    NODE_NOT_REMOVED(1305, "{} stays in the cluster. If it was stopped, start ark there"),
    VOTER_ADDED(1306, "{} was added to the voters, version {}"),
    VOTER_REMOVED(1307, "{} was removed from the voters, version {}"),
    VOTERS_CONFIRMED(1308, "{} confirmed voters version {}: {} of {}"),
    ADDRESS_CHANGED(1309, "{} is now reached at {}"),
    SITE_CLEARED(1310, "{} has no site any more"),
    SITE_SET(1310, "{} is in site {}"),
    CONFIGURED_NODES_DIFFER(1311, "ark.nodes in the configuration differs from the cluster's members"),
    OWN_ADDRESS_DIFFERS(1312, "the cluster has recorded another address for this node"),
    TIMING_PROPOSED(1313, "all running nodes check the new timing: {}"),
    TIMING_AWAITS_NODES(1313, "a change of the timing to {} waits for {}"),
    TIMING_AWAITS_LEASES(1314, "the cluster uses {}; waiting until leases by the previous timing have run out"),
    TIMING_CHANGED(1314, "the timing is now {}, version {}"),
    TIMING_WITHDRAWN(1315, "the change of timing was withdrawn; the cluster keeps {}"),
    TIMING_REFUSED(1316, "the timing was not changed: {} cannot work with {}: {}"),
    CONFIGURED_TIMING_DIFFERS(1317, "ark.timing in the configuration differs from the cluster's"),
    UPGRADE_FINISHED(
            1318, "the upgrade is finished: the cluster has format {}, which earlier versions of ark cannot read"),
    OLD_FORMAT(1319, "this node runs no services while the cluster has the format of an older version"),
    COMMAND_HIT_BUG(1320, "{} changed nothing because of a bug in ark ({}). Next: report it with the log of a node"),
    VOTER_CHANGE_OVERDUE(1365, "confirming version {} of the voters takes too long"),
    NODE_ADDITION_OVERDUE(1366, "adding the node {} takes too long"),
    NODE_REMOVAL_OVERDUE(1366, "removing the node {} takes too long"),

    // Formation and recovery
    NO_CLUSTER(1401, "there is no cluster yet"),
    STATE_DIRECTORY_EMPTY(1402, "the state directory is empty"),
    CLUSTER_CANNOT_CONTINUE(1403, "the cluster cannot continue"),
    MAJORITY_LOST_STATE(1404, "a majority of the nodes has lost its state"),
    FORMATIONS_DIFFER(1405, "{} and {} belong to different formations of this cluster"),
    NOT_A_MEMBER_YET(1406, "this node is not part of the cluster yet"),
    NO_LONGER_A_MEMBER(1407, "this node is not part of the cluster any more"),
    CLUSTER_RECOVERED(1408, "the cluster was recovered from the disk of {}"),
    EXTENDED_TO_UNKNOWN_NODES(1409, "resources are extended to nodes that the cluster lacks"),
    HISTORIES_DIVERGED(1410, "the histories of {} and {} have diverged"),
    HISTORY_REPLACED(1411, "changes that this node had committed were replaced by another history"),
    KNOWN_HISTORY_NOT_SAVED(
            1412, "after a restart, this node might not recognise an older copy of the store or of a peer"),
    POSSIBLE_CLONE(1413, "this node may be a clone, so it takes no part until another node reaches it"),
    JOIN_OVERDUE(1465, "joining the cluster takes too long"),

    // Network
    HEARTBEATS_UNANSWERED(1501, "no answer to heartbeats"),
    HEARTBEAT_REJECTED(1502, "an incoming heartbeat was rejected"),
    PATHS_DOWN(1503, "{} of {} communication paths to {} work"),
    CONSENSUS_UNREACHABLE(1504, "the consensus of {} does not answer at {}"),
    CONSENSUS_NOT_LISTENING(1505, "consensus does not listen at {}"),
    NAME_CONFLICT(1506, "a machine at {} uses the name {}"),
    CUT_OFF(1507, "none of the hosts in ark.tcp-remote answers"),
    CLUSTER_KEYS_DIFFER(1508, "its cluster keys differ from those of {}"),
    CLUSTER_KEY_UNUSABLE(1509, "the cluster key file {} cannot be used"),
    LINK_DOWN(1510, "the link between {} and {} is down"),
    IDLE_LINK_DOWN(1511, "the consensus port of {} does not answer"),

    // The store
    STORE_ADDED(1601, "the store {} was added to the voters, version {}"),
    STORE_REMOVED(1602, "the store {} was removed from the voters, version {}"),
    STORE_VOTE_TAKEN(1603, "{} has the vote of the store"),
    STORE_VOTE_RETURNED(1604, "{} gives the vote of the store back"),
    STORE_CHOSEN(1605, "both nodes look for the new store {}"),
    ADDING_STORE(1605, "the store {} is being added; until it votes, both nodes are needed"),
    STORE_FOUND(1605, "{} has found the new store {}"),
    STORE_NOT_CHANGED(1606, "the store was not changed: {} cannot use {}: {}"),
    STORE_UNUSABLE(1607, "if a node fails now, the services stop"),
    STORE_UNUSABLE_WITHOUT_LEASE(1608, "the store gives this node no vote"),
    STORE_AND_PEER_NEEDED(1609, "if {} or the store fails now, the services stop"),
    STORE_WRITE_FAILED(1610, "a write to the store failed: {}"),
    STORE_WRITABLE_AGAIN(1611, "the store accepts writes again"),
    STORE_UNUSABLE_ON_NODE(1612, "{} cannot use the store of this cluster"),
    CONFIGURED_STORE_IGNORED(1613, "ark.store has no effect"),
    STORE_NOT_RESEALED(1614, "the store {} is not sealed with the signing cluster key yet"),
    STORE_TOO_SLOW(1615, "the store is too slow to save a lease"),
    STORE_HOLDER_CUT_OFF(1616, "{} has the vote of the store, but has lost its network"),
    STORE_HOLDER_NOT_REACHED(1617, "{} does not reach {}, which has the vote of the store"),
    STORE_VOTE_YIELDED(1618, "{} hands the vote of the store over to {}"),
    STORE_ADDITION_OVERDUE(1665, "adding the store {} takes too long"),
    STORE_NOT_ANSWERED(1666, "the store {} has not answered yet"),
    STORE_VOTE_OVERDUE(1667, "{} keeps the vote of the store although both nodes take part"),

    // States of resources
    RESOURCE_IN_SERVICE(2101, "resource {} is in service on {}"),
    RESOURCE_WARNED(2102, "resource {} is in service with a warning on {}"),
    RESOURCE_HAS_WARNING(2102, "{} is in service with a warning on {}"),
    RESOURCE_OUT_OF_SERVICE(2103, "resource {} is out of service on {}"),
    RESOURCE_FAILED(2104, "resource {} has failed on {}"),
    RESOURCE_HAS_FAILED(2104, "{} has failed on {}"),
    RESOURCE_AWAITS_CLEAR(2104, "{} has failed on {}. Next, once that is fixed: ark resource clear {}"),
    RESOURCE_STATE_UNKNOWN(2105, "the state of {} is unknown on {}"),
    SERVICE_IN_SERVICE(2106, "{} is in service on {}, epoch {}"),
    SERVICE_OUT_OF_SERVICE(2107, "{} is out of service on {}"),
    SERVICE_DOWN(2108, "{} is not in service on any node"),
    OUTAGE_ASKS_FOR_FAILOVER(2108, "{} is not in service on any node: {}. May it fail over to {}?{} Next: {}"),
    OUTAGE_WITH_RETRY(
            2108,
            "{} is not in service on any node: {}. It is retried in {} s. Next: ark why {}; once fixed: ark resource clear {}"),
    OUTAGE_WITH_RETRY_ON_NODE(
            2108, "{} is not in service on any node: {}. It is retried on {} in {} s. Next, to start it on {}: {}"),
    OUTAGE_WITH_OTHER_NODE(2108, "{} is not in service on any node: {}. Next, to start it on {}: {}"),
    OUTAGE_WITH_REASON(2108, "{} is not in service on any node: {}. Next: ark why {}"),
    OUTAGE_AFTER_FAILURES(
            2108, "{} is not in service on any node: {}. Next: ark why {}; once fixed: ark resource clear {}"),
    OUTAGE_WITH_ADVICE(2108, "{} is not in service on any node: {}. Next: {}"),
    GIVEN_UP(2109, "{} of {} failed on {}: {}"),
    NOT_RETRIED_UNTIL_CLEARED(2110, "{} failed on {}; until that is cleared, it goes there only as a last resort"),
    RETRIED_IF_NO_OTHER(2110, "{} failed on {}; it is tried there again if no other node can start it"),
    FAILURES_CLEARED(2111, "failures of {} forgotten"),
    SERVICE_STABLE(2112, "{} is stable on {}; older failures on other nodes are cleared"),
    SERVICE_RETRIED(2113, "{} is tried again after {} s"),
    SERVICE_BEING_RESTORED(2114, "{} is being restored on {}: {}"),
    SERVICE_BEING_REMOVED(2115, "{} is being removed on {}: {}"),
    SERVICE_BEING_STOPPED(2115, "{} is being stopped: {}"),
    NOT_MONITORED(2116, "{} is not monitored"),
    NO_STANDBY(2117, "{} has no standby"),
    RUNS_ON_STANDBY(2118, "{} runs, although that node does not own it"),
    MAY_START_ON_STANDBY(2119, "{} may start automatically, although that node does not own it"),
    COPY_NOT_READY(2121, "the copy of {} is not ready to take over"),
    RUNS_IN_PART(2122, "{} runs only in part on {} (down: {})"),
    PART_IS_RETRIED(2122, "{} runs only in part on {} (down: {}). {} is retried in {} s{}"),
    FILES_DIFFER(2130, "the files of {} differ"),
    FILES_NOT_COMPARED(2131, "the files of {} are not compared"),
    NOT_PROTECTED(2140, "{} is not protected"),
    SEVERAL_NOT_PROTECTED(2140, "{} services are not protected ({})"),
    PROTECTION_UNKNOWN(2141, "it is not known whether {} is protected"),

    // Failover and recovery
    SERVICE_MOVED(2201, "{} moves to {}, epoch {}: {}"),
    FAILING_OVER(2202, "{} is not in service yet: it is failing over"),
    FAILING_OVER_FROM(2202, "{} is not in service yet: it is failing over from {}"),
    FAILING_OVER_TO(2202, "{} is not in service yet: it is failing over to {}"),
    FAILING_OVER_FROM_TO(2202, "{} is not in service yet: it is failing over from {} to {}"),
    FAILED_OVER(2203, "{} failed over in {}"),
    FAILED_OVER_FROM(2203, "{} failed over from {} in {}"),
    FAILED_OVER_TO(2203, "{} failed over to {} in {}"),
    FAILED_OVER_FROM_TO(2203, "{} failed over from {} to {} in {}"),
    FAILOVER_OPERATION(2204, "failover of {}{}"),
    RECOVERING(2205, "{} has failed and is being recovered there"),
    RECOVERING_ON_NODE(2205, "{} has failed on {} and is being recovered there"),
    RECOVERED(2206, "{} failed and was recovered there in {}"),
    RECOVERED_ON_NODE(2206, "{} failed on {} and was recovered there in {}"),
    RECOVERY_OPERATION(2207, "recovery of {}{}"),
    FAILOVER_APPROVED(2208, "failover of {} approved {}"),
    FAILOVER_REJECTED(
            2209, "failover of {} rejected {}. To start it on another node all the same: ark resource start {}"),
    MOVED_DESPITE_KITS(
            2210, "{} moves to {} although {}: no node with the same kit can take it. Next: ark kit list --nodes"),
    PLACED_DESPITE_OBSTACLE(2211, "{} is to run on {}, although {}"),
    STAYS_ON_SICK_NODE(2212, "{} stays on the sick node {}"),
    REBOOT_BEGUN(2213, "a reboot has begun"),
    REBOOT_PENDING(2213, "a reboot is pending"),
    NODE_REBOOTS(2213, "{} reboots"),
    BACK_AFTER_REBOOT(2214, "{} is back, {} after it announced a reboot"),
    REBOOT_CALLED_OFF(2215, "{} does not reboot after all"),
    OUTAGE_AFTER_REBOOT(2216, "{} is not in service after a reboot"),
    REBOOT_FAILED(2217, "the reboot for {} has failed"),
    REBOOT_UNAVAILABLE(2218, "the policy reboot-after does not work"),
    REBOOT_POLICY_IGNORED(2219, "reboot-after has no effect while {} can run on several nodes"),

    // Requests and switchbacks
    STAYS_ON_DRAINED_NODE(2221, "{} stays on the drained node {}"),
    BLOCKED_SERVICE_RETURNS(2222, "{} returns to service on {}, epoch {}: {}"),
    STOP_DESPITE_MAINTENANCE(
            2223,
            "{} is being stopped on {} already, and that goes on in spite of the maintenance: {}. Next: ark why {}"),
    OUTAGE_ENDED(2270, "{} is in service again after {}"),
    OUTAGE_ENDED_BY_OPERATOR(2271, "{} stopped {}; it stays out of service"),
    OUTAGE_ENDED_ON_REQUEST(2271, "{} was stopped on request; it stays out of service"),
    OUTAGE_ENDED_BY_DELETION(2271, "{} is no resource of the cluster any more"),
    RESTORE_REQUESTED(2301, "restore of {} requested"),
    RESTORE_REQUESTED_ON_NODE(2301, "restore of {} requested on {}"),
    REMOVE_REQUESTED(2302, "stop of {} requested{}"),
    SWITCHOVER_WITHOUT_REASON(2303, "switchover to {} requested"),
    SWITCHOVER_REQUESTED(2303, "switchover to {} requested: {}"),
    RESTART_REQUESTED(2304, "restart on {} requested"),
    RESTORE_OPERATION(2305, "restore of {}{}"),
    REMOVE_OPERATION(2306, "remove of {}{}"),
    RESTART_OPERATION(2307, "restart of {}{}"),
    SWITCHOVER_OPERATION(2308, "switchover of {}{}"),
    SWITCHBACK_OPERATION(2309, "switchback of {}{}"),
    SWITCHBACK_PENDING(
            2310, "{} returns to {} in {} s, if {} stays healthy. To move it now: ark switchover {} --to {}"),
    SWITCHBACK_POSSIBLE(
            2311, "{} stays on {}, although {} has a better priority. Next, to move it: ark switchover {} --to {}"),
    SWITCHOVER_SCHEDULED(2312, "{} will move to {} at {}. To cancel: ark switchover {} --cancel"),
    SCHEDULED_SWITCHOVER_CANCELLED(2313, "the switchover of {} to {} at {} is cancelled"),
    SWITCHOVER_CANCELLED(2313, "the switchover of {} to {} is cancelled"),
    SCHEDULED_SWITCHOVER_NOT_NEEDED(2314, "{} needs no switchover at {}: it is on {} already"),
    SCHEDULED_SWITCHOVER_FAILED(2315, "{} did not move to {} at {}: {}"),
    PREPARING_MOVE(2318, "{} keeps running while its move to {} is prepared"),
    MOVE_REFUSED(2319, "{} does not move to {}: {}"),
    STAYS_AFTER_REFUSED_MOVE(2319, "{} keeps running on {}, because its move was refused"),

    // Maintenance of services
    RESOURCE_IN_MAINTENANCE(
            2401,
            "{} is in maintenance: not checked, not recovered, not moved. If its node stops, it stops too and waits for that node"),
    MONITORED_AGAIN(2402, "{} is monitored again"),
    LEAVING_SERVICES_RUNNING(2403, "{} is stopping; its services keep running without a lease"),
    UNPROTECTED_SINCE_STOP(2403, "{} is unprotected since ark was stopped on {}"),
    UNPROTECTED_UNTIL_START(2403, "{} is unprotected: no other node takes it over until ark runs on {} again"),
    STAYS_UNPROTECTED(2403, "{} stays on {}, unprotected. Next: {}"),
    PROTECTED_AGAIN(2404, "{} is protected again on {}, epoch {}"),
    ADOPTING_SERVICES(2404, "{} is starting, and takes over the services that were left running"),
    UNPROTECTED_SERVICE_GONE(2405, "{} does not run on {} any more: {}"),

    // Releases and the guard
    GUARD_RELEASED_ALL(3101, "the guard of {} has released everything"),
    RESTORE_WAITS(3102, "{} is not restored yet: {}"),
    AWAITING_LONG_RELEASE(3102, "{} waits {} ms longer than the release time for the release of {} on {}"),
    AWAITED_LONG_RELEASE(3103, "waited {} ms beyond the release time for the release of {} on {}"),
    REMOVING_BY_FORCE(3104, "{}; removing it by force"),
    MAY_STILL_RUN(3105, "{} may still run on {}"),
    MOVE_BLOCKED(3105, "{} may still run on {} and is not started elsewhere: {}"),
    RELEASE_BLOCKED(3105, "{} may still run on {}: {}. Next: {}"),
    LEFTOVER_BLOCKS_START(
            3106,
            "{} could not release {}, which may still run there and is not started elsewhere; {} starts nothing: {}"),
    LEFTOVER_MAY_RUN(3106, "{} could not release {}, which may still run there: {}. Next: {}"),
    LEFTOVER_MAY_RUN_TWICE(3107, "{} could not release {}, which may still run there as well as on {}: {}. Next: {}"),
    RELEASE_INCOMPLETE(3108, "a release is incomplete, so the node starts nothing and cannot join"),
    RELEASE_FAILED(3108, "could not release all resources: {}; trying again, and starting nothing until it works"),
    LEFTOVER_BLOCKS_NODE(3108, "{} starts nothing until it has stopped what is left of {}: {}"),
    RELEASE_CONFIRMED(3109, "confirmed: nothing of {} runs on {}"),
    RELEASE_LATE(3110, "the release of {} took {} ms, and {} ms are allowed for it"),
    END_OF_PROCESSES_LATE(3110, "the end of all processes took {} ms, and {} ms are allowed for it"),
    EARLIER_GUARD_RUNS(3111, "an earlier guard is still releasing what this node held"),
    STEPS_NOT_KEPT(3112, "release steps cannot be kept in {}"),
    STEPS_REWRITTEN(3113, "the release steps of {} had been deleted or damaged in {}"),
    WATCHDOG_UNUSABLE(3114, "the watchdog {} cannot be used"),
    CANNOT_RESET(3123, "{} cannot reset its machine, so a service whose forced stop is late could run twice"),
    WATCHDOG_TOO_SLOW(3115, "the watchdog {} takes {} s to reboot this machine"),
    NO_CONTROL_GROUPS(3116, "the guard cannot stop a service that clears its environment or changes its user"),
    RUNS_ON_FORMER_OWNER(3119, "{} may still run on its former owner {}"),

    PASSES_ON_FORMER_OWNER(3124, "the check of {} passes on its former owner {}"),
    TYPE_UNDECLARED(3121, "the kit of {} does not declare its type"),
    STOP_OUTLASTS_RELEASE(3130, "an ordinary stop of {} has taken longer than its forced stop may"),

    // Fencing
    FENCING_AFTER_TAKEOVER(3201, "lost nodes are shut down with {} after other nodes have taken over"),
    FENCING_BEFORE_TAKEOVER(
            3201, "lost nodes are shut down with {}, and other nodes take over when they are confirmed off"),
    FENCING_OFF(3202, "fencing is off: lost nodes are not shut down"),
    FENCING_BEGUN(3203, "{} shuts {} down with {}"),
    CONFIRMED_OFF(3204, "{} confirmed that {} is off"),
    CONFIRMED_OFF_ENDS_WAIT(3204, "{} confirmed that {} is off: not waiting for its releases"),
    FENCING_SUCCEEDED(3204, "{} has confirmed that {} is off"),
    FENCING_FAILED(3205, "{} could not confirm that {} is off, and it is tried again: {}. Next: ark status"),
    FENCING_PENDING(3206, "{} is lost and not yet confirmed off: {}"),
    WAITS_FOR_FENCING(3207, "{} waits until {} is confirmed off"),
    FENCING_BLOCKS_START(3207, "{} waits until {} is confirmed off{}"),
    FENCING_NEEDS_ATTENTION(3208, "fencing by {} needs attention: {}"),
    FENCING_CHECK_FAILED(3208, "{} could not shut {} down"),
    FENCING_CHECK_WARNED(3208, "{} could shut {} down, with a warning"),
    FENCING_NOT_CHECKED(3209, "it is not known whether {} could shut {} down"),
    WRONG_FENCING_TARGET(3210, "{} is never shut down, because its fencing settings name another machine"),
    FENCING_AFTER_FAILED_STOP(3211, "{} is to be shut down, because of a failed stop and the policy failed-stop=fence"),
    FAILED_STOP_POLICY_IGNORED(
            3212, "failed-stop=fence has no effect on {} until fencing is set up. Next: ark cluster set fencing KIT"),

    // Data and replication
    COPY_CANNOT_TAKE_OVER(4101, "{} cannot take over: {}"),
    OWNER_COPY_NOT_CURRENT(4102, "{} is the owner, but {}"),
    COPY_CURRENT_AGAIN(4103, "the copy of {} on {} is current again"),
    STALE_COPY_ACCEPTED(4104, "the copy of {} on {} is used although it may lack writes"),
    LOSS_WITHIN_POLICY(4105, "{} may lack the last writes of {}, within the policy accept-loss"),
    COPY_NOT_FOLLOWING(4106, "the copy of {} on {} does not follow the primary. Next: ark data"),
    COPY_FOLLOWING(4107, "the copy of {} on {} follows the primary"),
    REBUILDING_COPY(4108, "the copy of {} on {} is replaced with a copy of {}"),
    COPY_REBUILT(4109, "the copy of {} on {} was replaced"),
    PRIMARY_WRITES_ALONE(4110, "no replica follows {}, so {} acknowledges writes alone. Next: ark data"),
    TOO_FEW_REPLICAS(4111, "too few replicas follow {}, so its writes wait. Next: ark why {}"),
    WRITES_WAIT(4111, "writes to {} wait"),
    WOULD_NOT_FAIL_OVER(4112, "{} would not fail over"),
    COPIES_NOT_CHECKED(4113, "the copies of {} cannot be checked"),
    REPLICA_ACTION_FAILED(4114, "{} does not work on this standby"),
    REPLICA_NEEDS_ATTENTION(4114, "{} of {} needs attention"),
    COPY_NOT_REPLAYING(4115, "the copy of {} on {} does not apply what it receives"),
    COPY_STOPPED_REPLAYING(4115, "the copy of {} on {} does not apply what it receives. Next: ark data"),
    RESTARTING_COPY(4116, "the copy of {} on {} is being restarted"),
    COPY_RESTARTED(4117, "the copy of {} on {} was restarted"),
    COPY_RESTART_FAILED(4118, "the copy of {} on {} did not come back from its restart: {}"),

    // Definition of resources
    RESOURCE_CREATED(5101, "{} created with kit {}"),
    RESOURCE_DELETED(5102, "{} deleted"),
    RESOURCE_EXTENDED(5103, "{} extended to {} with priority {}"),
    RESOURCE_UNEXTENDED(5104, "{} no longer extended to {}"),
    DEPENDENCY_ADDED(5105, "{} now needs {}"),
    JOINED_SERVICE(5105, "{} joins the service {}"),
    DEPENDENCY_REMOVED(5106, "{} no longer needs {}"),
    NODE_PARAMETERS_SET(5107, "{} parameters for {} set: {}{}"),
    PARAMETERS_SET(5107, "{} parameters set: {}{}{}"),
    PARAMETERS_REMOVED(5107, "{} parameters{} removed: {}{}"),
    REPLICATION_POLICY_SET(5108, "the replication policy of {} was changed"),
    COLOCATION_POLICY_SET(5108, "{} colocation policy set"),
    FAILOVER_POLICY_SET(5108, "{} failover policy set"),
    POLICY_SET(5108, "{} policy set"),
    CHANGE_OPERATION(5109, "change of {}"),
    LIMIT_EXCEEDED(5110, "the cluster is over a limit: {}"),
    SERVICE_RENAMED(5119, "the service {} is now called {}"),
    DEPENDENCY_MISSING(5111, "{} lacks a dependency on {}"),
    DEPENDENCY_MAY_BE_MISSING(5111, "{} may lack a dependency on {}"),
    SHARED_DISK_UNPROTECTED(5112, "the disk of {} has neither a reservation nor fencing before a takeover"),
    SHARED_DISK_MAY_BE_UNPROTECTED(
            5112, "the disk of {} may have no reservation, and has no fencing before a takeover"),

    // Kits and plugins
    KIT_ADDED(5201, "has a new kit {}, {}"),
    KIT_CHANGED(5201, "has another version of kit {}: {}, before {}"),
    KIT_GONE(5202, "has no kit {} any more"),
    KIT_MISSING(5203, "its kit {} is missing"),
    KIT_DIFFERS(5204, "its kit {} differs ({} there, {} on {})"),
    KIT_NOT_LOADED(5205, "kit {} cannot be loaded"),
    KIT_FILE_IGNORED(5206, "{} is ignored"),
    KIT_PUSHED(5207, "kit {} of {} was pushed to {}, push {}: {}, {} bytes"),
    KIT_WITHDRAWN(5208, "kit {} is no longer distributed; existing copies are kept"),
    PUSHED_KIT_NOT_WRITTEN(5210, "{} has not written kit {}, pushed from {}; its log says why"),
    PLUGIN_INSTALLED(5211, "all nodes get plugin {} {}: {}, SHA-256 {}"),
    PLUGIN_UNINSTALLED(5211, "all nodes uninstall plugin {}"),
    PLUGIN_NOT_UNINSTALLED(5212, "plugin {} is not uninstalled yet"),
    PLUGIN_NOT_IN_USE(5212, "plugin {} {} of the cluster is not in use"),
    TOO_MANY_KITS(5213, "too many kits to report to the other nodes"),
    CANNOT_BE_RESTORED(5214, "{} cannot be restored: {}"),
    SYSTEM_DIFFERS(5215, "its operating system is {}, not {}"),
    REMOVE_NOT_CONFIRMED(5216, "the remove of {} is not confirmed"),
    CHECK_NOT_PROVEN(5217, "the check of {} is not proven"),
    KIT_HOST_DOWN(5218, "the kit-host does not work"),
    NODE_OVERLOADED(5219, "the node is overloaded"),
    SECRET_SET(5220, "the secret {} is set on all nodes"),
    SECRET_DELETED(5220, "the secret {} is deleted on all nodes"),
    SECRET_NOT_TAKEN(5221, "the last change of the secret {} has not arrived"),

    // Preflights and rehearsals
    RESTORE_WOULD_FAIL(6101, "a restore of {} on {} would fail: {}"),
    PREFLIGHT_FAILED(6101, "{} could not be restored on {}: {}"),
    PREFLIGHT_WARNED(6102, "{} needs attention on {}: {}"),
    PREFLIGHT_CLEAN(6103, "no known problems are left for {} on {}"),
    MORE_REHEARSAL_PROBLEMS(6104, "the rehearsal found more new problems"),
    REHEARSAL_WORSE(6104, "the rehearsal of {} got worse: {}"),
    REHEARSAL_FAILED(6105, "the rehearsal of {} says that a restore would fail"),

    // Drills
    DRILL_SCHEDULED(6201, "drill {} of {} is scheduled"),
    DRILL_RUNNING(6202, "drill {} of {} has begun"),
    DRILL_STEP_BEGUN(6203, "drill {} begins the step {} on {}"),
    DRILL_PROGRESS(6204, "drill {}: {}"),
    DRILL_STEP_MEASURED(6204, "{} on {}: in service on {}, outage {} ms"),
    DRILL_STEP_NOT_MEASURED(6204, "{} on {}: not measured"),
    DRILL_ENDS_EARLY(6205, "drill {} begins no further case: {}"),
    DRILL_PASSED(6206, "drill {} of {} has passed"),
    DRILL_FAILED(6207, "drill {} of {} has failed"),
    DRILL_REFUSED(6208, "drill {} of {} was refused"),
    DRILL_ABORTED(6209, "drill {} of {} was aborted"),
    DRILL_CANCELLED(6210, "drill {} of {} was cancelled"),

    // The machine
    STATE_DISK_NOT_WRITABLE(7101, "the state disk cannot be written"),
    STATE_DISK_HANGS(7102, "the state disk of {} hangs"),
    LOG_STALLED(7103, "the log of {} does not advance"),
    REPORT_TOO_LONG(7104, "a report to the other nodes is too long"),
    UNIT_KILLS_GUARD(7105, "systemd would kill the guard of this node together with it"),
    UNIT_DELETES_DIRECTORY(7106, "systemd deletes {} when this node stops"),
    UNIT_STOP_TIMEOUT_TOO_SHORT(7107, "systemd may kill this node before its services have moved"),
    SERVICE_CAN_STALL_GUARD(7108, "a service can stall the guard of this node"),
    NO_TIME_SERVICE(7109, "no time service keeps the clock of this machine right"),
    NO_TIME_SYNC_AT_BOOT(7110, "nothing waits for time synchronisation at boot"),
    FIREWALL_CLOSES_PORTS(7111, "firewalld closes {}"),
    FIREWALL_WILL_CLOSE_PORTS(7111, "firewalld will close {} at its next reload, or at a reboot"),
    FIREWALL_NOT_CHECKED(7112, "firewalld was not checked"),
    SELINUX_NOT_CHECKED(7112, "the SELinux label of ark was not checked"),
    SELINUX_MAY_BLOCK_START(7113, "SELinux may keep systemd from starting ark"),
    SELINUX_ENFORCING(7114, "SELinux is enforcing"),
    TCP_PORT_UNUSABLE(7115, "TCP port {} of {} cannot be used"),
    UDP_PORT_UNUSABLE(7115, "UDP port {} of {} cannot be used"),
    STATE_DISK_TOO_SLOW(7116, "the state disk is too slow for an election"),
    CLOCK_DIFFERS(7117, "its clock differs by more than a minute from that of {}"),
    PROCESSES_CANNOT_START(7118, "no new guard, kit-host or alert sender can start"),
    JAVA_REMOVED(7119, "the node runs on a Java that is gone from {}"),
    NETWORK_CHECK_FAILS(7130, "the network check {} fails on {}"),
    UNREACHABLE_OPERATION(7131, "{} may have been unreachable{}"),
    RETRIED_WITH_NETWORK(7132, "{} needs no pause: the network check of {} passes again"),
    PRIMARY_CAN_COMMIT(7133, "{} can commit on {}"),
    PACKET_LOSS(7134, "packets from {} are being lost"),
    RESTARTING_FOR_LOG(7135, "{} restarts, because its log has not advanced for {} s"),

    // Alerts, metrics and history
    PROBLEM_OVER(8101, "over after {}: {}"),
    ALERT_SUMMARY(8102, "{} alerts"),
    TEST_ALERT(8103, "this is a test message from {}"),
    DESTINATION_UNREACHED(8104, "alerts do not reach {}"),
    RECIPIENTS_UNREACHED(8105, "alerts do not reach every recipient of {}"),
    DESTINATION_UNUSABLE(8106, "alerts cannot be sent to {}"),
    ALERTS_NOT_SENT(8107, "alerts are not sent"),
    ALERT_SETTINGS_UNREADABLE(8108, "{} cannot be read"),
    ALERT_SETTINGS_INVALID(8108, "{}alerts.conf{}: {}"),
    ALERT_SETTINGS_DIFFER(8109, "{} differs from that of {}"),
    METRICS_NOT_WRITTEN(8110, "metrics cannot be written to {}"),
    METRICS_NOT_SERVED(8111, "metrics are not available at {}"),
    METRICS_FAILED(8112, "metrics cannot be made"),
    HISTORY_NOT_WRITTEN(8113, "the history of operations cannot be written"),
    LONG_WITHOUT_PROTECTION(8114, "{} has had no protection for {}"),
    PROTECTION_BACK(8115, "{} has protection again after {}"),
    INCIDENT_OVER(8170, "the incident {} of {} is over"),

    // Reasons and other parts of a message, which have no number
    MODE_ONLINE("online"),
    MODE_DRAINED("drained: it hands over its resources and gets no new ones"),
    MODE_MAINTENANCE(
            "in maintenance: it keeps its resources, and none is checked, recovered or moved. If ark is stopped there, they keep running, unprotected until it is started again"),
    MODE_MAINTENANCE_ON_WINDOWS(
            "in maintenance: it keeps its resources, and none is checked, recovered or moved. If ark is stopped there, Windows stops them, too"),
    MODE_MAINTENANCE_AND_DRAINED("in maintenance, and stays drained"),
    LAST_WILL("its process ended, and its guard has released what ark tracks"),
    OWNER_RESTARTED("{} was restarted"),
    NODE_STARTING("{} is starting, and nothing of an earlier run may be left"),
    NODE_LEFT("{} left the cluster cleanly"),
    START_UNCONFIRMED("restore reported success, but quickCheck does not confirm it yet: {}"),
    CHECK_FAILED("quickCheck failed, {} of {} in a row: {}"),
    CHECK_INCONCLUSIVE("the last quickCheck was inconclusive: {}"),
    CHECK_UNANSWERED("no answer to quickCheck, {} in a row, tolerated by unanswered={}: {}"),
    SERVICE_SILENT("no answer to quickCheck, {} in a row: {}"),
    SILENT_SERVICE_STAYS("no answer to quickCheck, and no other node is left to try, so it stays here: {}"),
    TARGET_MISSED("in service on {}, not on {}"),
    NOT_BACK_AFTER_DRILL("{} is not back on {}. Next: ark switchover {} --to {}"),
    PLAN_NOT_REHEARSED("its plan"),
    ;

    private static final Map<String, MessageId> BY_NAME =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(MessageId::name, id -> id));

    private final String number;
    private final String template;

    MessageId(int number, String template) {
        this.number = "ARK" + number;
        this.template = template;
    }

    MessageId(String template) {
        this.number = "";
        this.template = template;
    }

    /** Returns null for a constant that only other versions have. */
    public static @Nullable MessageId named(String name) {
        return BY_NAME.get(name);
    }

    /** The number as logs and monitors have it, such as {@code ARK1101}; empty if it has none. */
    public String number() {
        return number;
    }

    public String template() {
        return template;
    }
}
