package io.genericark.aws.vip.plan;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.TableId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Something that the plan does not change, or that prevents a plan.
 *
 * @param withheld the routes whose absence it explains
 */
public record PlanFinding(
        Kind kind,
        @JsonUnwrapped @JsonIgnoreProperties("severity") Finding finding,
        @JsonIgnore Set<WithheldRoute> withheld) {

    /** A route that is not created, because it would admit an isolated network. */
    public record WithheldRoute(CidrBlock vip, TableId table) {}

    public PlanFinding {
        withheld = Set.copyOf(withheld);
    }

    /** What a finding is about. */
    public enum Kind {
        /** The VIP cannot be routed to this node at all. */
        OBSTACLE,
        /** The VIP is routed to this node, but AWS cannot deliver to its interface. */
        DOWN,
        /** A table routes the VIP to something outside this cluster. */
        FOREIGN,
        /** A table's route for the VIP also covers other addresses, or is one of several. */
        AMBIGUOUS,
        /** A table has no route for the VIP, and gets none. */
        MISSING,
        /** There is no path from a table to the active node. */
        NO_WAY,
        /** A table sends the VIP another way than the node's own address. */
        DETOUR,
        /** A network that is isolated from the node reaches the VIP. */
        EXPOSED,
        /** The path may continue through a place that could not be read. */
        WAITING,
        /** A place could not be read. */
        UNREAD,
        /** Subnets are in a zone that the attachment does not serve. */
        ZONE
    }

    static PlanFinding of(Kind kind, String what, String why, String next) {
        Severity severity = switch (kind) {
            case OBSTACLE, DOWN -> Severity.ERROR;
            case FOREIGN, AMBIGUOUS, MISSING, NO_WAY, DETOUR, EXPOSED, WAITING, UNREAD, ZONE -> Severity.WARNING;
        };
        return new PlanFinding(kind, new Finding(severity, what, why, next), Set.of());
    }

    PlanFinding withholding(CidrBlock vip, List<TableId> tables) {
        return new PlanFinding(
                kind,
                finding,
                tables.stream().map(table -> new WithheldRoute(vip, table)).collect(Collectors.toSet()));
    }

    /** Whether it prevents the VIP from being routed to the node. */
    public boolean isObstacle() {
        return finding.severity() == Severity.ERROR;
    }

    @Override
    public String toString() {
        return finding.what() + ": " + finding.why() + ". Next: " + finding.next();
    }
}
