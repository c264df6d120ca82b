package io.genericark.aws.vip.observe;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.observe.CallBatch.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.ec2.model.Vpc;

/** The VPCs of one place with their subnets and route tables. They are asked for by id, so that others cost nothing. For one thread. */
final class Vpcs {
    private final RegionAccess where;
    private final Ec2Reads ec2;
    private final Set<String> requested = new HashSet<>();
    private final List<Reply<List<Vpc>>> vpcs = new ArrayList<>();
    private final List<Reply<List<Subnet>>> subnets = new ArrayList<>();
    private final List<Reply<List<RouteTable>>> tables = new ArrayList<>();
    private final List<Reply<List<RouteTable>>> found = new ArrayList<>();

    Vpcs(RegionAccess where, Ec2Reads ec2) {
        this.where = where;
        this.ec2 = ec2;
    }

    /** Looks for the VPCs that have a route for one of these VIPs. */
    void search(CallBatch batch, List<CidrBlock> vips) {
        vips.stream()
                .collect(Collectors.groupingBy(
                        vip -> vip.isIpv6() ? "route.destination-ipv6-cidr-block" : "route.destination-cidr-block"))
                .forEach((filter, blocks) -> Ec2Reads.chunks(blocks.stream().map(CidrBlock::toString))
                        .forEach(some -> found.add(describeTables(batch, Map.of(filter, some)))));
    }

    /** Looks for all VPCs. */
    void searchAll(CallBatch batch) {
        found.add(describeTables(batch, Map.of()));
    }

    /** The tables that a search has found. */
    List<RouteTable> found() {
        return CallBatch.listed(found);
    }

    /** Requests the VPCs among these that were not requested before, with their subnets and route tables. */
    void request(CallBatch batch, Set<String> ids) {
        for (List<String> some : Ec2Reads.chunks(ids.stream().filter(requested::add))) {
            vpcs.add(batch.add("the VPCs in " + where, () -> ec2.vpcs(some)));
            subnets.add(batch.add("the subnets in " + where, () -> ec2.subnets(some)));
            requestTables(batch, some);
        }
    }

    void requestTables(CallBatch batch, Collection<String> ids) {
        Ec2Reads.chunks(ids.stream()).forEach(some -> tables.add(describeTables(batch, Map.of("vpc-id", some))));
    }

    private Reply<List<RouteTable>> describeTables(CallBatch batch, Map<String, List<String>> filters) {
        return batch.add("the route tables in " + where, () -> ec2.routeTables(filters));
    }

    /** The tables of these VPCs, as far as they were read. */
    List<RouteTable> tables(Set<String> ids) {
        return CallBatch.listed(tables).stream()
                .filter(table -> ids.contains(table.vpcId()))
                .toList();
    }

    List<io.genericark.aws.vip.topology.Vpc> vpcs(TopologyMapper mapper) {
        List<Subnet> all = CallBatch.listed(subnets);
        return CallBatch.listed(vpcs).stream().map(vpc -> mapper.vpc(vpc, all)).toList();
    }
}
