package io.genericark.crossregion;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.MoveTrial.Loss;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.NextHop;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.walk.Hop;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Source;
import io.genericark.aws.vip.walk.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients of a planned move, found by following their packets now, and after the writes that AWS allows. Pure.
 *
 * @param owner the name of the node that has the VIPs, if it is known
 * @param planCommand shows the operator what the move would change
 */
record RegionClients(
        CrossRegionSettings wanted,
        Observation seen,
        Eni own,
        AccessRules access,
        Reconciliation<VipChange> plan,
        Optional<String> owner,
        String planCommand)
        implements MoveTrial.Clients {

    /** The changes to try: those of tables in use, or else all, because a restore needs one route to this node. */
    List<VipChange> writes() {
        TopologyIndex index = new TopologyIndex(seen.topology());
        List<VipChange> used =
                plan.changes().stream().filter(it -> Trial.isInUse(it, index)).toList();
        return used.stream().anyMatch(this::leadsHere) ? used : plan.changes();
    }

    @Override
    public Optional<Loss> lossWithout(Set<String> denied) throws KitException {
        requireOwnersRegion();
        Map<String, String> blocked = blocked(denied);
        List<VipChange> made = made(blocked);
        List<PacketPath> lost = new ArrayList<>();
        for (CidrBlock vip : wanted.vips()) {
            lost.addAll(lost(vip, made));
        }
        return lost.isEmpty() ? Optional.empty() : Optional.of(loss(lost, blocked));
    }

    @Override
    public boolean startsWithout(Set<String> denied) {
        List<VipChange> made = made(blocked(denied));
        return plan.service() == ServiceState.IN_SERVICE
                || (made.containsAll(plan.changes().stream()
                                .filter(VipChange.SourceDestCheckOff.class::isInstance)
                                .toList())
                        && (plan.changes().stream().noneMatch(this::leadsHere)
                                || made.stream().anyMatch(this::leadsHere)));
    }

    private List<VipChange> made(Map<String, String> blocked) {
        return plan.changes().stream()
                .filter(it -> !blocked.containsKey(it.step().target()))
                .toList();
    }

    /** The tables next to the owner keep leading to it if this node may not read them. */
    private void requireOwnersRegion() throws KitException {
        if (owner.isEmpty() || !interfacesOfOwner().isEmpty() || isPartlySilent()) {
            return;
        }
        for (var place : seen.topology().unread()) {
            KitException denial = seen.failures().get(place);
            if (denial != null) {
                throw new KitException(
                        denial.kind(),
                        "the move may cut off the clients next to " + owner.get() + ", because this node cannot read "
                                + place,
                        denial.why(),
                        denial.next(),
                        denial);
            }
        }
    }

    /** The denied target that holds back each change, by the change's own target. */
    private Map<String, String> blocked(Set<String> denied) {
        Map<String, String> blocked = new HashMap<>();
        for (VipChange change : plan.changes()) { // each follows those that it depends on
            String target = change.step().target();
            Stream.concat(
                            change.after().stream().flatMap(it -> Stream.ofNullable(blocked.get(it))),
                            Stream.of(target).filter(denied::contains))
                    .findFirst()
                    .ifPresent(cause -> blocked.put(target, cause));
        }
        return blocked;
    }

    private List<PacketPath> lost(CidrBlock vip, List<VipChange> made) {
        if (isPartlySilent() && made.size() == plan.changes().size()) {
            return List.of();
        }
        ReachabilityCheck after = walk(AppliedPlan.of(seen.topology(), made), own.id(), vip);
        if (after.isGood() && after.failures().isEmpty()) { // an isolated network may be served now
            return List.of();
        }
        Set<Source> served = served(vip);
        if (!isPartlySilent()) {
            return after.losing(served);
        }
        // Repairs make the changes that a silent place holds up, so only what the denials add is lost for good.
        return worseThanPlanned(after).stream()
                .filter(path -> served.contains(path.source()))
                .toList();
    }

    /** The paths that the whole plan would not break. One that would arrive, and stays with the silent place instead, is lost too. */
    private List<PacketPath> worseThanPlanned(ReachabilityCheck after) {
        ReachabilityCheck planned = walk(AppliedPlan.of(seen.topology(), plan.changes()), own.id(), after.vip());
        Set<Source> arriving =
                requests(planned, Verdict.Kind.ARRIVES).map(PacketPath::source).collect(Collectors.toSet());
        return Stream.concat(
                        planned.lostIn(after).stream(),
                        requests(after, Verdict.Kind.UNKNOWN).filter(path -> arriving.contains(path.source())))
                .toList();
    }

    private static Stream<PacketPath> requests(ReachabilityCheck walk, Verdict.Kind... ending) {
        return walk.ways().stream()
                .filter(path -> path.direction() == PacketPath.Direction.TO_VIP
                        && List.of(ending).contains(path.verdict().kind()));
    }

    /** If the owner's interface was not read, a client counts unless its packets are dropped on the way that was read. */
    private Set<Source> served(CidrBlock vip) {
        List<Eni> interfaces = interfacesOfOwner();
        Stream<Source> sources = interfaces.isEmpty()
                ? requests(walk(seen.topology(), own.id(), vip), Verdict.Kind.UNKNOWN, Verdict.Kind.REACHES_ANOTHER)
                        .map(PacketPath::source)
                : interfaces.stream().flatMap(eni -> walk(seen.topology(), eni.id(), vip).served().stream());
        return sources.collect(Collectors.toSet());
    }

    private Loss loss(List<PacketPath> lost, Map<String, String> blocked) {
        Set<TableId> passed = lost.stream()
                .flatMap(path -> path.hops().stream())
                .map(Hop::table)
                .collect(Collectors.toSet());
        Set<String> causes = plan.changes().stream()
                .filter(change -> !(change instanceof RouteChange route) || passed.contains(route.table()))
                .flatMap(change -> Stream.ofNullable(blocked.get(change.step().target())))
                .collect(Collectors.toSet());
        List<String> clients = lost.stream()
                .map(path -> path.source() + " in " + path.source().place().region()
                        + (causes.isEmpty() ? ": " + path.verdict().reason() : ""))
                .distinct()
                .toList();
        return new Loss(clients, causes, planCommand);
    }

    private ReachabilityCheck walk(Topology topology, EniId to, CidrBlock vip) {
        return ReachabilityCheck.of(topology, access, to, vip, wanted.clients(), wanted.scope());
    }

    private List<Eni> interfacesOfOwner() {
        return seen.topology().enis().stream()
                .filter(eni -> owner.isPresent() && eni.node().equals(owner))
                .toList();
    }

    private boolean isPartlySilent() {
        return seen.failures().values().stream().anyMatch(failure -> failure.kind() == Kind.TRANSIENT);
    }

    private boolean leadsHere(VipChange change) {
        return change instanceof RouteChange route && route.to().equals(new NextHop.ToEni(own.id()));
    }
}
