package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The agents that can run as one promoted instance, and their parameters that need more than one. Based on the source of
 * resource-agents 4.12. No other agent is promoted: without its peers, an agent such as drbd takes an old copy for the newest. Pure.
 */
enum PromotableAgent {
    GALERA,
    PGSQL,
    REDIS,
    STATEFUL;

    /** The kit's own parameter, for agents that also work without roles. */
    static final ParameterSpec CHOICE = ParameterSpec.optional(
            "promotable",
            ParameterType.FLAG,
            "false",
            "promote the only instance after its start, and check that it stays promoted; no data is replicated");

    private static final String ONE_INSTANCE = ", but here only the owner runs an instance";
    private static final String SHARED_DISK = "with the data on a shared or replicated disk, ";

    static Optional<PromotableAgent> of(OcfAgent agent) {
        return switch (agent.kit()) {
            case "ocf:heartbeat:galera" -> Optional.of(GALERA);
            case "ocf:heartbeat:pgsql" -> Optional.of(PGSQL);
            case "ocf:heartbeat:redis" -> Optional.of(REDIS);
            case "ocf:heartbeat:Stateful" -> Optional.of(STATEFUL);
            default -> Optional.empty();
        };
    }

    /** What the kit takes in addition to the agent's parameters. */
    List<ParameterSpec> parameters() {
        return switch (this) {
            case GALERA, PGSQL -> List.of();
            case REDIS, STATEFUL -> List.of(CHOICE);
        };
    }

    /** Whether a resource with these parameters has roles. */
    boolean isPromotable(Parameters parameters) {
        return switch (this) {
            case GALERA -> true;
            case PGSQL ->
                !Set.of("none", "slave").contains(parameters.find("rep_mode").orElse("none"));
            case REDIS, STATEFUL -> parameters.flag(CHOICE.name());
        };
    }

    /** Why this resource must not be promoted as the only instance; empty if it may. */
    Optional<Finding> refusal(KitContext ctx) {
        if (!isPromotable(ctx.parameters())) {
            return Optional.empty();
        }
        return switch (this) {
            case GALERA -> galera(ctx);
            case PGSQL -> pgsql(ctx);
            case REDIS -> redis(ctx);
            case STATEFUL -> Optional.empty();
        };
    }

    /** The agent itself checks that this node is a member. */
    private static Optional<Finding> galera(KitContext ctx) {
        String address = text(ctx, "wsrep_cluster_address");
        if (address.split("[,\\s]+", -1).length == 1) {
            return Optional.empty();
        }
        return refused(
                "galera cannot run with wsrep_cluster_address=" + address,
                "it must compare the data of all members before it starts one" + ONE_INSTANCE,
                "run Galera outside of this cluster; or, " + SHARED_DISK + "give each node only its own name: "
                        + set(ctx, ctx.node() + "/wsrep_cluster_address=gcomm://" + ctx.node()));
    }

    private static Optional<Finding> pgsql(KitContext ctx) {
        String next = "for replication use the kit postgresql (docs/guides/postgresql.md); or, " + SHARED_DISK;
        if (text(ctx, "rep_mode").equals("sync")) {
            return refused(
                    "pgsql cannot run with rep_mode=sync",
                    "it promises a copy of each commit on a standby" + ONE_INSTANCE,
                    next + set(ctx, "rep_mode=none"));
        }
        String nodes = text(ctx, "node_list");
        if (nodes.equalsIgnoreCase(ctx.node())) {
            return Optional.empty();
        }
        return refused(
                "pgsql cannot run on " + ctx.node() + " with node_list='" + nodes + "'",
                "it must compare the data of the listed nodes before it promotes one" + ONE_INSTANCE,
                next + "give each node only its own name: " + set(ctx, ctx.node() + "/node_list=" + ctx.node()));
    }

    private static Optional<Finding> redis(KitContext ctx) {
        String waits = text(ctx, "wait_last_known_master");
        if (Set.of("", "false", "no", "0", "off").contains(waits.toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return refused(
                "redis cannot run with wait_last_known_master=" + waits,
                "it must learn from the other instances which node has the newest data" + ONE_INSTANCE,
                "for replicas use Redis Sentinel; or, " + SHARED_DISK + set(ctx, "wait_last_known_master=false"));
    }

    private static String text(KitContext ctx, String parameter) {
        return ctx.parameters().find(parameter).orElse("").strip();
    }

    private static String set(KitContext ctx, String assignment) {
        return "`ark resource set " + ctx.tag() + " " + assignment + "`";
    }

    private static Optional<Finding> refused(String what, String why, String next) {
        return Optional.of(new Finding(Severity.ERROR, what, why, next));
    }
}
