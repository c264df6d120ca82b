package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.PlanFinding.Kind;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.plan.VipChange.SourceDestCheckOff;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.UnreadPlace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The changes that route the VIPs to one node from everywhere. Deterministic: the same arguments give the same plan.
 *
 * <p>Each table sends a VIP where it sends the node's own address, through the same firewalls. Where that path does not exist and
 * neither a firewall nor {@link Isolation} forbids it, the table takes the shortest path.
 *
 * <p>Guarantees: a route that does not belong to this cluster is not changed, and neither is a table without a path to the node.
 * Changes made in order create no new loop, even if only some of them are made. After all changes, the next plan is empty. The next
 * plan, for this node or another, completes one that was interrupted.
 *
 * @param changes by stage, from the node outwards
 * @param findings what is not changed, and why
 * @param rewrites the routes that are right already, but that a move to another node would change
 */
public record Plan(List<VipChange> changes, List<PlanFinding> findings, List<VipChange> rewrites) {

    public Plan {
        changes = List.copyOf(changes);
        findings = List.copyOf(findings);
        rewrites = List.copyOf(rewrites);
    }

    /** Plans the changes from this topology to the requested state. */
    public static Plan of(PlanRequest wanted, Topology topology) {
        TopologyIndex index = new TopologyIndex(topology);
        List<PlanFinding> findings = new ArrayList<>();
        topology.unread()
                .forEach(unread -> findings.add(unread(
                        unread,
                        topology,
                        "nothing if it does not respond; if it refuses, check the permissions and the trust policy")));
        Optional<Eni> owner = index.eni(wanted.owner());
        if (owner.isEmpty()) {
            findings.add(unseen(wanted));
            return new Plan(List.of(), findings, List.of());
        }
        List<VipChange> changes = new ArrayList<>();
        List<VipChange> rewrites = new ArrayList<>();
        Set<String> targets = new HashSet<>(); // VIPs may share the route of a prefix list
        boolean arrives = false;
        for (CidrBlock vip : wanted.vips()) {
            Optional<PlanFinding> obstacle = within(vip, owner.get(), index);
            if (obstacle.isPresent()) {
                findings.add(obstacle.get());
                continue;
            }
            VipPlan plan = VipPlan.of(wanted, index, owner.get(), vip);
            plan.changes().stream()
                    .filter(it -> targets.add(it.step().target()))
                    .forEach(changes::add);
            plan.rewrites().forEach(rewrites::add);
            findings.addAll(plan.findings());
            arrives |= plan.arrives();
        }
        boolean keepsCheck = wanted.scope()
                .direct()
                .filter(it -> it.sourceDestCheck() == Scope.Check.KEEP)
                .isPresent();
        if (arrives && !keepsCheck && owner.get().sourceDestCheck() == Eni.SourceDestCheck.ON) {
            changes.add(new SourceDestCheckOff(owner.get().place(), wanted.owner()));
        }
        changes.sort(INSIDE_OUT);
        return new Plan(changes, findings, rewrites);
    }

    private static final Comparator<VipChange> INSIDE_OUT = Comparator.comparingInt(VipChange::stage)
            .thenComparing(VipChange::place)
            .thenComparing(change -> change instanceof RouteChange)
            .thenComparing(change -> change.step().target());

    /** Whether nothing needs to change. */
    public boolean isEmpty() {
        return changes.isEmpty() && findings.stream().noneMatch(PlanFinding::isObstacle);
    }

    /** The finding about a place that was not read, or not completely. */
    public static PlanFinding unread(UnreadPlace unread, Topology topology, String next) {
        String part = topology.read().stream().anyMatch(unread::is) ? "a part of " : "";
        return PlanFinding.of(Kind.UNREAD, part + unread + " could not be read", unread.reason(), next);
    }

    private static PlanFinding unseen(PlanRequest wanted) {
        return PlanFinding.of(
                Kind.OBSTACLE,
                "nothing can be routed to " + wanted.owner(),
                "it was not found",
                "specify an existing interface, or wait until its region responds");
    }

    private static Optional<PlanFinding> within(CidrBlock vip, Eni owner, TopologyIndex index) {
        return index.vpc(owner.vpc()).stream()
                .flatMap(vpc -> vpc.blocks().stream())
                .filter(block -> block.contains(vip))
                .findFirst()
                .map(block -> PlanFinding.of(
                        Kind.OBSTACLE,
                        vip + " cannot be routed to " + owner.shown(),
                        "it is within " + block + " of " + owner.vpc()
                                + ", where the VPC's local route applies, not the route tables",
                        "choose a VIP outside the CIDR blocks of all VPCs"));
    }
}
