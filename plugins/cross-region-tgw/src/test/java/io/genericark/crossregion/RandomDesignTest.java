package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.PlanRequest;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.UnreadPlace;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Source;
import io.genericark.aws.vip.walk.Verdict;
import io.genericark.crossregion.PacketOracle.End;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Moves a VIP through {@link RandomDesign}s. The kit plans on what it may read; {@link PacketOracle} judges each move on the whole network.
 * {@code -Dark.topologies=N} tries N of them, {@code -Dark.topology=SEED} one.
 */
@Tag("long")
class RandomDesignTest {
    private static final Set<End> ARRIVES = Set.of(End.OWNER);
    private static final int MOVES = 3;

    private enum Case {
        THROUGH_FIREWALL,
        THROUGH_TWO_FIREWALLS,
        ISOLATED,
        EXPOSED,
        UNREAD_FIREWALL,
        SILENT_REGION,
        TERMINATED_OWNER,
        UNREAD_TABLE,
        PREFIX_LIST,
        ROUTE_CREATED
    }

    @Test
    @DisplayName(
            "a move keeps who arrives and who is isolated, passes the firewalls of the node's own address, and never makes a loop")
    void moves() {
        @Nullable Long one = Long.getLong("ark.topology");
        List<String> failures = new ArrayList<>();
        Set<Case> met = EnumSet.noneOf(Case.class);
        (one == null ? LongStream.range(0, Long.getLong("ark.topologies", 120)) : LongStream.of(one)).forEach(seed -> {
            try {
                new Trial(seed, met).run();
            } catch (AssertionError | RuntimeException e) {
                failures.add("design " + seed + " (replay: -Dark.topology=" + seed + "): " + e.getMessage());
            }
        });

        assertThat(failures).isEmpty();
        if (one == null) {
            assertThat(met).containsExactly(Case.values());
        }
    }

    private static final class Trial {
        private final Random random;
        private final Set<Case> met;
        private final CidrBlock vip;
        private final List<Eni> nodes;
        private final Set<VpcId> withoutRole;
        private final List<SubnetId> clients;
        /** The clients whose tables got the VIP's route wherever they need it. */
        private final Set<SubnetId> routed = new HashSet<>();

        private Topology world;
        private Eni owner;

        Trial(long seed, Set<Case> met) {
            this.met = met;
            random = new Random(new Random(seed).nextLong());
            vip = CidrBlock.parse(random.nextBoolean() ? "10.99.0.10" : "192.168.0.10");
            world = RandomDesign.of(random);
            nodes = world.enis().stream().filter(eni -> eni.node().isPresent()).toList();
            owner = anyNode();
            withoutRole = world.vpcs().stream()
                    .map(Vpc::id)
                    .filter(vpc -> nodes.stream().noneMatch(node -> node.vpc().equals(vpc)) && random.nextInt(4) == 0)
                    .collect(Collectors.toSet());
            clients = world.vpcs().stream()
                    .filter(vpc -> !vpc.id().value().startsWith("vpc-fw"))
                    .flatMap(vpc -> vpc.subnets().stream())
                    .map(Subnet::id)
                    .toList();
        }

        private Eni anyNode() {
            return nodes.get(random.nextInt(nodes.size()));
        }

        void run() {
            if (random.nextInt(3) == 0) {
                createMissing();
                return;
            }
            routeByHand(_ -> true);
            PacketOracle oracle = new PacketOracle(world);
            clients.stream()
                    .filter(client ->
                            oracle.back(client, address(owner), owner.vpc()).equals(ARRIVES))
                    .forEach(routed::add);
            for (int i = 0; i < MOVES; i++) {
                move(anyNode(), "");
            }
            Eni last = anyNode();
            int ending = random.nextInt(3);
            if (ending == 0) {
                moveWithUnreadTable(last);
            } else if (ending == 1 && !last.vpc().equals(owner.vpc())) {
                met.add(Case.TERMINATED_OWNER);
                PacketOracle before = new PacketOracle(world);
                terminate();
                move(last, "", before);
            } else if (!last.place().equals(owner.place())) {
                met.add(Case.SILENT_REGION);
                move(last, owner.place().region());
            }
        }

        /**
         * Routes the VIP as an operator would: in the nodes' VPCs, and in each gateway's table that reaches the owner and
         * needs a route for some node.
         */
        private void routeByHand(Predicate<TableId> isDone) {
            PacketOracle oracle = new PacketOracle(world);
            boolean byList = random.nextInt(4) == 0;
            if (byList) {
                met.add(Case.PREFIX_LIST);
            }
            Destination destination =
                    byList ? new Destination.PrefixList("pl-1", List.of(vip)) : new Destination.Block(vip);
            List<RouteTable> ofVpcs = world.routeTables().stream()
                    .map(table -> {
                        Target target = table.vpc().equals(owner.vpc())
                                ? new Target.Eni(owner.id())
                                : new Target.Tgw(new TgwId(table.vpc().value().replace("vpc-", "tgw-")));
                        return nodes.stream().anyMatch(node -> node.vpc().equals(table.vpc()))
                                        && isDone.test(table.id())
                                ? table.with(plus(
                                        table.routes(),
                                        new Route(destination, target, RouteState.ACTIVE, Origin.STATIC)))
                                : table;
                    })
                    .toList();
            List<TgwTable> ofGateways = world.tgwTables().stream()
                    .map(table -> {
                        boolean reaches = oracle.fromTable(table.id(), address(owner), owner.vpc())
                                .equals(ARRIVES);
                        boolean covered = nodes.stream()
                                .allMatch(node ->
                                        oracle.target(table, address(node)).equals(oracle.target(table, vip)));
                        return reaches && (!covered || random.nextBoolean()) && isDone.test(table.id())
                                ? table.with(plus(
                                        table.routes(),
                                        new TgwRoute(
                                                destination,
                                                List.of(oracle.target(table, address(owner))
                                                        .orElseThrow()),
                                                RouteState.ACTIVE,
                                                Origin.STATIC)))
                                : table;
                    })
                    .toList();
            world = world.with(ofVpcs, ofGateways);
        }

        private static <T> List<T> plus(List<T> all, T one) {
            return Stream.concat(all.stream(), Stream.of(one)).toList();
        }

        private CidrBlock address(Eni node) {
            return world.vpcs().stream()
                    .flatMap(vpc -> vpc.subnets().stream())
                    .filter(subnet -> subnet.id().equals(node.subnet()))
                    .findFirst()
                    .orElseThrow()
                    .blocks()
                    .getFirst();
        }

        private void createMissing() {
            routeByHand(_ -> random.nextBoolean());
            PacketOracle before = new PacketOracle(world);
            List<VipChange> changes = plan(world, owner, "", Missing.CREATE);
            write(changes, owner);
            PacketOracle after = new PacketOracle(world);
            for (SubnetId client : clients) {
                boolean arrived = before.toVip(client, vip, owner.id()).equals(ARRIVES);
                boolean arrives = after.toVip(client, vip, owner.id()).equals(ARRIVES);
                assertThat(!arrived || arrives).as("%s still arrives", client).isTrue();
                if (!arrived && arrives) {
                    met.add(Case.ROUTE_CREATED);
                    Set<Set<VpcId>> passed = after.inspections();
                    assertThat(after.back(client, address(owner), owner.vpc()))
                            .as("%s was admitted", client)
                            .isEqualTo(ARRIVES);
                    assertThat(passed)
                            .as("firewalls of %s", client)
                            .allMatch(it -> after.inspections().stream().allMatch(it::containsAll));
                }
            }
            assertThat(plan(world, owner, "", Missing.CREATE)).as("second plan").isEmpty();
        }

        /** Deletes the interfaces of the owner's VPC. */
        private void terminate() {
            Target gone = new Target.Eni(owner.id());
            world = world.withEnis(world.enis().stream()
                            .filter(eni -> !eni.vpc().equals(owner.vpc()))
                            .toList())
                    .with(
                            world.routeTables().stream()
                                    .map(table -> table.with(table.routes().stream()
                                            .map(route -> route.target().equals(gone)
                                                    ? new Route(
                                                            route.destination(),
                                                            gone,
                                                            RouteState.BLACKHOLE,
                                                            route.origin())
                                                    : route)
                                            .toList()))
                                    .toList(),
                            world.tgwTables());
        }

        /** Nobody new is admitted and no firewall is skipped meanwhile, and the move is completed once the table can be read. */
        private void moveWithUnreadTable(Eni to) {
            met.add(Case.UNREAD_TABLE);
            PacketOracle before = new PacketOracle(world);
            Topology all = view(world, withoutRole, "");
            TgwTable unread = all.tgwTables().get(random.nextInt(all.tgwTables().size()));
            Place place = new TopologyIndex(all).placeOf(unread.id()).orElseThrow();
            Topology seen = new Topology(
                    all.read(),
                    List.of(new UnreadPlace(place.region(), Optional.of(place.account()), "refused")),
                    all.vpcs(),
                    all.routeTables(),
                    all.enis(),
                    all.tgws(),
                    all.attachments(),
                    all.tgwTables().stream()
                            .filter(table -> !table.equals(unread))
                            .toList());
            write(
                    Plan.of(new PlanRequest(List.of(vip), to.id(), Scope.all(Missing.LEAVE)), seen)
                            .changes(),
                    to);
            PacketOracle after = new PacketOracle(world);
            for (SubnetId client : clients) {
                boolean allowed = after.back(client, address(to), to.vpc()).equals(ARRIVES);
                Set<Set<VpcId>> designed = after.inspections();
                if (after.toVip(client, vip, to.id()).equals(ARRIVES)) {
                    assertThat(allowed || before.toVip(client, vip, owner.id()).equals(ARRIVES))
                            .as("%s may arrive", client)
                            .isTrue();
                    if (allowed && routed.contains(client)) {
                        assertThat(after.inspections())
                                .as("firewalls of %s without %s", client, unread.id())
                                .allMatch(it -> designed.stream().allMatch(it::containsAll));
                    }
                }
            }
            move(to, "", before);
        }

        private void move(Eni to, String silent) {
            move(to, silent, new PacketOracle(world));
        }

        private void move(Eni to, String silent, PacketOracle before) {
            PacketOracle living = new PacketOracle(view(world, Set.of(), silent));
            write(plan(world, to, silent, Missing.LEAVE), to);
            PacketOracle after = new PacketOracle(world);
            for (SubnetId client : clients) {
                boolean arrived = before.toVip(client, vip, owner.id()).equals(ARRIVES);
                boolean allowed = after.back(client, address(to), to.vpc()).equals(ARRIVES);
                Set<Set<VpcId>> designed = after.inspections();
                boolean arrives = after.toVip(client, vip, to.id()).equals(ARRIVES);
                if (arrived && living.back(client, address(to), to.vpc()).equals(ARRIVES)) {
                    assertThat(arrives)
                            .as("%s follows from %s to %s", client, owner.id(), to.id())
                            .isTrue();
                    if (routed.contains(client)) {
                        assertThat(after.inspections())
                                .as("firewalls of %s", client)
                                .isEqualTo(designed);
                        note(designed.iterator().next());
                    }
                }
                if (!arrived && !allowed) {
                    assertThat(arrives)
                            .as("isolated %s reaches %s", client, to.id())
                            .isFalse();
                    met.add(Case.ISOLATED);
                }
            }
            assertThat(plan(world, to, silent, Missing.LEAVE)).as("second plan").isEmpty();
            owner = to;
            if (silent.isEmpty()) {
                exposureIsReported(after);
            }
            verifyAgrees(silent, after);
        }

        private void exposureIsReported(PacketOracle oracle) {
            List<SubnetId> exposed = clients.stream()
                    .filter(client -> oracle.toVip(client, vip, owner.id()).equals(ARRIVES)
                            && !oracle.back(client, address(owner), owner.vpc()).equals(ARRIVES))
                    .toList();
            assertThat(ReachabilityCheck.of(world, owner.id(), vip).ways())
                    .as("exposed to %s", owner.id())
                    .filteredOn(path -> path.verdict().kind() == Verdict.Kind.EXPOSED)
                    .flatMap(path -> ((Source.InVpc) path.source()).subnets())
                    .containsExactlyInAnyOrderElementsOf(exposed);
            assertThat(
                            Plan.of(new PlanRequest(List.of(vip), owner.id(), Scope.all(Missing.LEAVE)), world)
                                    .findings()
                                    .stream()
                                    .anyMatch(finding -> finding.kind() == PlanFinding.Kind.EXPOSED))
                    .as("the plan reports %s", exposed)
                    .isEqualTo(!exposed.isEmpty());
            if (!exposed.isEmpty()) {
                met.add(Case.EXPOSED);
            }
        }

        private void note(Set<VpcId> firewalls) {
            if (!firewalls.isEmpty()) {
                met.add(firewalls.size() == 1 ? Case.THROUGH_FIREWALL : Case.THROUGH_TWO_FIREWALLS);
            }
            if (!Collections.disjoint(firewalls, withoutRole)) {
                met.add(Case.UNREAD_FIREWALL);
            }
        }

        private void verifyAgrees(String silent, PacketOracle oracle) {
            ReachabilityCheck walk = ReachabilityCheck.of(view(world, withoutRole, silent), owner.id(), vip);
            boolean isUnreadKeptOut = walk.ways().stream()
                    .anyMatch(path -> path.source() instanceof Source.Attached
                            && path.verdict().kind() == Verdict.Kind.ISOLATED);
            assertThat(!walk.isGood() || ((withoutRole.isEmpty() || isUnreadKeptOut) && silent.isEmpty()))
                    .as("good, although parts were not read")
                    .isTrue();
            for (PacketPath path : walk.ways()) {
                if (path.direction() == PacketPath.Direction.TO_VIP
                        && path.source() instanceof Source.InVpc source
                        && path.verdict().kind() != Verdict.Kind.UNKNOWN) {
                    SubnetId client = source.subnets().getFirst();
                    boolean arrives = oracle.toVip(client, vip, owner.id()).equals(ARRIVES);
                    // a VPC that was not read may be no firewall, but an egress VPC
                    boolean conditional = path.verdict().conditions().stream().anyMatch(it -> it.startsWith("vpc-out"));
                    assertThat(conditional || arrives != path.verdict().isFailure())
                            .as("%s", path)
                            .isTrue();
                    if (path.verdict().isFailure()
                            && !path.verdict().next().isEmpty()
                            && withoutRole.isEmpty()
                            && silent.isEmpty()) {
                        assertThat(oracle.back(client, address(owner), owner.vpc()))
                                .as("commands for %s", path)
                                .isEqualTo(ARRIVES);
                    }
                }
            }
        }

        private List<VipChange> plan(Topology of, Eni to, String silent, Missing missing) {
            return Plan.of(new PlanRequest(List.of(vip), to.id(), Scope.all(missing)), view(of, withoutRole, silent))
                    .changes();
        }

        /** One at a time. */
        private void write(List<VipChange> changes, Eni to) {
            Set<SubnetId> looping = looping(to);
            for (VipChange change : changes) {
                world = AppliedPlan.of(world, List.of(change));
                assertThat(looping).as("loops after %s", change.step()).containsAll(looping(to));
            }
        }

        private Set<SubnetId> looping(Eni to) {
            PacketOracle oracle = new PacketOracle(world);
            return clients.stream()
                    .filter(client -> oracle.toVip(client, vip, to.id()).contains(End.LOOP))
                    .collect(Collectors.toSet());
        }

        /** The topology as seen without some VPCs, and without the silent region unless its name is empty. */
        private static Topology view(Topology all, Set<VpcId> unread, String silent) {
            Predicate<Place> responds = place -> !place.region().equals(silent);
            List<Tgw> tgws = all.tgws().stream()
                    .filter(tgw -> responds.test(tgw.place()))
                    .toList();
            Set<TgwId> seen = tgws.stream().map(Tgw::id).collect(Collectors.toSet());
            return new Topology(
                    all.read().stream().filter(responds).toList(),
                    silent.isEmpty()
                            ? List.of()
                            : List.of(new UnreadPlace(silent, Optional.empty(), "it did not answer")),
                    all.vpcs().stream()
                            .filter(it -> responds.test(it.place()) && !unread.contains(it.id()))
                            .toList(),
                    all.routeTables().stream()
                            .filter(it -> responds.test(it.place()) && !unread.contains(it.vpc()))
                            .toList(),
                    all.enis().stream()
                            .filter(it -> responds.test(it.place()) && !unread.contains(it.vpc()))
                            .toList(),
                    tgws,
                    all.attachments().stream()
                            .filter(it -> it.gateways().stream().anyMatch(seen::contains))
                            .toList(),
                    all.tgwTables().stream()
                            .filter(it -> seen.contains(it.tgw()))
                            .toList());
        }
    }
}
