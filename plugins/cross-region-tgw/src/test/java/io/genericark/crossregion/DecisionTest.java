package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.KitException;
import io.genericark.api.Parameters;
import io.genericark.aws.Change.Necessity;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.observe.RegionAccess;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.UnreadPlace;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Source;
import io.genericark.aws.vip.walk.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class DecisionTest {

    private static final CidrBlock VIP = CidrBlock.parse("10.99.0.10");
    private static final int TOPOLOGIES = 150;

    @Test
    @DisplayName(
            "a node that packets of its own VPC reach is in service; where none do, there is an obstacle or a change"
                    + " to make")
    void service() throws KitException {
        int inService = 0;
        for (long seed = 0; seed < TOPOLOGIES; seed++) {
            Topology topology = RandomTopology.of(seed, VIP);
            for (Eni node : nodes(topology)) {
                Reconciliation<VipChange> plan = plan(topology, node);
                if (arrives(topology, node)) {
                    assertThat(plan.service()).as("topology %d", seed).isEqualTo(ServiceState.IN_SERVICE);
                    inService++;
                }
                assertReasoned(seed, plan);
                Topology end = AppliedPlan.of(topology, plan.changes());
                Eni after = nodes(end).stream()
                        .filter(eni -> eni.id().equals(node.id()))
                        .findFirst()
                        .orElseThrow();
                assertReasoned(seed, plan(end, after));
            }
        }
        assertThat(inService).isGreaterThan(20);
    }

    private static void assertReasoned(long seed, Reconciliation<VipChange> plan) {
        boolean reasoned = !plan.obstacles().isEmpty()
                || plan.changes().stream().anyMatch(change -> change.necessity() == Necessity.NEEDED);
        assertThat(plan.service() == ServiceState.IN_SERVICE || reasoned)
                .as("topology %d", seed)
                .isTrue();
    }

    private static boolean arrives(Topology topology, Eni node) {
        return ReachabilityCheck.of(topology, node.id(), VIP).ways().stream()
                .filter(path -> path.direction() == PacketPath.Direction.TO_VIP
                        && path.source() instanceof Source.InVpc source
                        && source.vpc().equals(node.vpc()))
                .anyMatch(path -> path.verdict().kind() == Verdict.Kind.ARRIVES
                        && path.hops().size() == 1);
    }

    private static List<Eni> nodes(Topology topology) {
        return topology.enis().stream().filter(eni -> eni.node().isPresent()).toList();
    }

    private static Reconciliation<VipChange> plan(Topology topology, Eni node) throws KitException {
        Map<Place, RegionAccess> rights = topology.read().stream()
                .collect(Collectors.toMap(place -> place, place -> new RegionAccess(place.region(), Optional.empty())));
        Map<UnreadPlace, KitException> failures = topology.unread().stream()
                .collect(Collectors.toMap(
                        place -> place,
                        place -> new KitException(
                                KitException.Kind.TRANSIENT, place + " was not read", place.reason(), "wait")));
        Observation seen =
                new Observation(topology, Optional.of(node), Observation.Link.ATTACHED, rights, Set.of(), failures);
        return Decision.reconcile(
                CrossRegionSettings.of(Parameters.of(CrossRegionSettings.SPECS, Map.of("vip", "10.99.0.10"))), seen);
    }
}
