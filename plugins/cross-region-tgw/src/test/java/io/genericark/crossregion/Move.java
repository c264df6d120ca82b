package io.genericark.crossregion;

import static io.genericark.crossregion.Sketch.VIP;

import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.PlanRequest;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.walk.Clients;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import java.util.List;

/** The plan for a move of the VIP on a sketch, and the walk after it. */
record Move(Plan plan, ReachabilityCheck walk) {

    static Move of(Sketch sketch, String eni) {
        return of(sketch, eni, Scope.all(Scope.Missing.LEAVE));
    }

    static Move of(Sketch sketch, String eni, Scope scope) {
        EniId owner = new EniId(eni);
        Plan plan = Plan.of(new PlanRequest(List.of(VIP), owner, scope), sketch.topology());
        return new Move(
                plan,
                ReachabilityCheck.of(
                        AppliedPlan.of(sketch.topology(), plan.changes()),
                        AccessRules.NONE,
                        owner,
                        VIP,
                        Clients.UNSPECIFIED,
                        scope));
    }

    List<String> writes() {
        return plan.changes().stream()
                .map(RouteChange.class::cast)
                .map(change -> change.table() + " " + change.to())
                .toList();
    }

    List<String> findings() {
        return plan.findings().stream().map(PlanFinding::toString).toList();
    }

    PacketPath from(String source) {
        return path(source, Direction.TO_VIP);
    }

    PacketPath backTo(String source) {
        return path(source, Direction.BACK);
    }

    private PacketPath path(String source, Direction direction) {
        return walk.from(List.of(source)).ways().stream()
                .filter(path -> path.direction() == direction)
                .findFirst()
                .orElseThrow();
    }
}
