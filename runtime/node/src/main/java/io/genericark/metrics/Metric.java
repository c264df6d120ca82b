package io.genericark.metrics;

import java.util.List;

/**
 * Everything that is exported, with its labels and meaning; {@code docs/reference/metrics.md} is generated from it. Every series has the label
 * {@code cluster} in addition.
 */
public enum Metric {
    // each node about itself
    BUILD(Kind.INFO, "ark_build_info", "The version of ark on this node.", "node", "version"),
    QUORUM(Kind.GAUGE, "ark_quorum", "1 if this node reaches a majority of the voters, otherwise 0.", "node"),
    VOTERS(Kind.GAUGE, "ark_quorum_voters", "Voters of the cluster, including its store.", "node"),
    VOTERS_REACHED(Kind.GAUGE, "ark_quorum_voters_reached", "Voters that this node reaches, including itself.", "node"),
    VOTERS_NEEDED(Kind.GAUGE, "ark_quorum_voters_needed", "Voters that make a majority.", "node"),
    LEASE_DURATION(Kind.GAUGE, "ark_lease_duration_seconds", "How long a renewed lease lasts.", "node"),
    LEASE_REMAINING(
            Kind.GAUGE,
            "ark_lease_remaining_seconds",
            "What is left of the lease, without which this node stops its services; 0 if it has none.",
            "node"),
    LEASE_RENEWALS(Kind.COUNTER, "ark_lease_renewals_total", "Renewals of the lease since this node started.", "node"),
    LEASE_GAP(
            Kind.GAUGE,
            "ark_lease_renewal_interval_max_seconds",
            "The longest time between two renewals since this node started.",
            "node"),
    LEASE_EXPIRATIONS(
            Kind.COUNTER,
            "ark_lease_expirations_total",
            "How often the lease had ended before it was renewed, since this node started.",
            "node"),
    LEADER(Kind.GAUGE, "ark_consensus_leader", "1 if this node is the consensus leader, otherwise 0.", "node"),
    TERM(Kind.GAUGE, "ark_consensus_term", "The consensus term; each election begins a new one.", "node"),
    COMMITTED(Kind.GAUGE, "ark_consensus_committed_index", "The last log entry that a majority has.", "node"),
    APPLIED(Kind.GAUGE, "ark_consensus_applied_index", "The last log entry that this node has applied.", "node"),
    STORE_VOTE(
            Kind.GAUGE,
            "ark_store_vote",
            "1 if this node can count on the vote of the store, otherwise 0. Only in a cluster with a store.",
            "node"),
    HEARTBEAT_INTERVAL(
            Kind.GAUGE, "ark_heartbeat_interval_seconds", "The time between two heartbeats to each peer.", "node"),
    PATH_UP(
            Kind.GAUGE,
            "ark_heartbeat_path_up",
            "1 if the peer was heard on this communication path within the duration of a lease, otherwise 0.",
            "node",
            "peer",
            "path"),
    ROUND_TRIP(
            Kind.GAUGE,
            "ark_heartbeat_round_trip_seconds",
            "From the last heartbeat that the peer answered on this path until the answer.",
            "node",
            "peer",
            "path"),
    RECEIVED(
            Kind.COUNTER,
            "ark_heartbeat_received_total",
            "Heartbeats and answers from the peer on this path: two in each interval, unless some are lost.",
            "node",
            "peer",
            "path"),
    SEND_FAILURES(
            Kind.COUNTER,
            "ark_heartbeat_send_failures_total",
            "Heartbeats and answers that could not be sent on this path.",
            "node",
            "path"),
    REJECTED(
            Kind.COUNTER,
            "ark_heartbeat_rejected_total",
            "Datagrams that arrived on this path and were not accepted.",
            "node",
            "path"),
    NODE_PROBLEMS(
            Kind.GAUGE, "ark_node_problems", "Problems that this node has found on its machine.", "node", "severity"),
    UPGRADE(
            Kind.GAUGE,
            "ark_upgrade_unfinished",
            "1 while a rolling upgrade is not finished, or a node has a version that is too old, otherwise 0.",
            "node"),
    LAST_CHECK(
            Kind.GAUGE,
            "ark_resource_last_check_timestamp_seconds",
            "When this node last saw whether the resource is in service.",
            "node",
            "resource"),
    CHECK_FAILURES(
            Kind.GAUGE,
            "ark_resource_check_failures",
            "Checks of the resource on this node that have failed in a row.",
            "node",
            "resource"),
    OPERATIONS(
            Kind.SUMMARY,
            "ark_operation_duration_seconds",
            "Operations that have ended since this node started, from their cause until the hierarchy was in service.",
            "node",
            "hierarchy",
            "kind"),

    // the cluster: the same on every node that has quorum
    NODE_STATE(Kind.GAUGE, "ark_node_state", "1 for the state that the node is in, 0 for all others.", "node", "state"),
    NODE_HEALTH(
            Kind.GAUGE,
            "ark_node_health",
            "1 for the verdict of the node's health checks, 0 for all others.",
            "node",
            "health"),
    WANTED(
            Kind.GAUGE,
            "ark_hierarchy_wanted",
            "1 if an operator wants the hierarchy in service, otherwise 0.",
            "hierarchy"),
    IN_SERVICE(
            Kind.GAUGE,
            "ark_hierarchy_in_service",
            "1 if all resources of the hierarchy that are wanted are in service, otherwise 0.",
            "hierarchy"),
    SERVING(
            Kind.GAUGE,
            "ark_hierarchy_serving",
            "1 if all that is wanted is in service, and neither its last top resource nor the one that names it is stopped, otherwise 0.",
            "hierarchy"),
    PARTS_DOWN(
            Kind.GAUGE,
            "ark_hierarchy_parts_down",
            "The resources that are down while the rest of the hierarchy runs, because they or what they need have failed.",
            "hierarchy"),
    OWNER(
            Kind.GAUGE,
            "ark_hierarchy_owner",
            "1 for the node that has the hierarchy, 0 for all others.",
            "hierarchy",
            "node"),
    PROTECTION(
            Kind.GAUGE,
            "ark_hierarchy_protection",
            "1 for the verdict on a hierarchy that should run (protected, not-protected, restarts-in-place or unknown), 0 for all others.",
            "hierarchy",
            "verdict"),
    PROTECTION_REASON(
            Kind.GAUGE,
            "ark_hierarchy_protection_reason",
            "1 for the first reason why the hierarchy is not protected. Only while it is not.",
            "hierarchy",
            "reason"),
    UNPROTECTED(
            Kind.GAUGE,
            "ark_hierarchy_unprotected",
            "1 if ark was stopped and the hierarchy left running, so that no node takes it over, otherwise 0.",
            "hierarchy"),
    FAILED_NODES(
            Kind.GAUGE,
            "ark_hierarchy_failed_nodes",
            "Nodes on which the hierarchy has failed, and is tried only as a last resort until that is cleared.",
            "hierarchy"),
    RESOURCE_STATE(
            Kind.GAUGE,
            "ark_resource_state",
            "1 for the state that the resource is in on its node, 0 for all others.",
            "hierarchy",
            "resource",
            "state"),
    COPY_ROLE(
            Kind.GAUGE,
            "ark_copy_role",
            "1 for the role of a node's copy of a replicated resource, 0 for all others.",
            "resource",
            "node",
            "role"),
    COPY_CURRENT(
            Kind.GAUGE,
            "ark_copy_current",
            "1 if the copy is the primary, or follows it and could be promoted.",
            "resource",
            "node"),
    COPY_LAG(
            Kind.GAUGE,
            "ark_copy_lag",
            "How far the copy is behind the primary, at most 10 s ago; absent when that is unknown.",
            "resource",
            "node",
            "unit"),
    COPY_REPLAY_LAG(
            Kind.GAUGE,
            "ark_copy_replay_lag",
            "How far queries on the copy are behind the primary, at most 10 s ago; absent when that is unknown.",
            "resource",
            "node",
            "unit"),
    MONITORED(
            Kind.GAUGE,
            "ark_resource_monitored",
            "0 if the resource is in maintenance, so that it is neither checked nor moved, otherwise 1.",
            "hierarchy",
            "resource"),
    PROBLEMS(
            Kind.GAUGE,
            "ark_problems",
            "Problems that ark status shows; the cluster is ok when there are none.",
            "severity"),
    UNPLANNED_PROBLEMS(
            Kind.GAUGE,
            "ark_problems_unplanned",
            "The same, without those that follow from a drain, a maintenance or ark cluster stop."),
    RESTORE_PROBLEMS(
            Kind.GAUGE,
            "ark_restore_problems",
            "Problems that the last preflight has found: the resource would have them when it is restored on the node.",
            "resource",
            "node",
            "severity"),
    PLACEMENTS(
            Kind.COUNTER,
            "ark_placements_total",
            "How often a hierarchy was given to a node since the cluster was formed."),
    FORMAT_LEVEL(Kind.GAUGE, "ark_format_level", "The level of the format in which the cluster writes its log.");

    /** How Prometheus treats the values. */
    public enum Kind {
        GAUGE,
        /** A value that only grows, and begins at 0 again when the counting process starts. */
        COUNTER,
        /** A number of times, and their sum. */
        SUMMARY,
        /** A metric whose information is in its labels, not in its value. */
        INFO
    }

    private final Kind kind;
    private final String title;
    private final String help;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> labels;

    Metric(Kind kind, String title, String help, String... labels) {
        this.kind = kind;
        this.title = title;
        this.help = help;
        this.labels = List.of(labels);
    }

    public Kind kind() {
        return kind;
    }

    /** The metric's name in Prometheus. */
    public String title() {
        return title;
    }

    public String help() {
        return help;
    }

    /** The names of the metric's labels, without {@code cluster}. */
    public List<String> labels() {
        return labels;
    }
}
