package io.genericark.aws.vip.snapshot;

import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Rejects impossible snapshots: no VIP, a duplicate id, a subnet with two tables, an attachment with two tables of one gateway. */
final class Consistency {
    private final Topology topology;
    private final Map<SubnetId, VpcId> vpcOf = new HashMap<>();

    private Consistency(Topology topology) {
        this.topology = topology;
    }

    static void check(Snapshot snapshot) {
        new Consistency(snapshot.topology()).check();
        if (snapshot.vips().isEmpty()) {
            throw wrong("vips", "it lists no VIP");
        }
    }

    private void check() {
        once("vpcs", topology.vpcs(), Vpc::id);
        once("routeTables", topology.routeTables(), RouteTable::id);
        once("enis", topology.enis(), Eni::id);
        once("tgws", topology.tgws(), Tgw::id);
        once("attachments", topology.attachments(), Attachment::id);
        once("tgwTables", topology.tgwTables(), TgwTable::id);
        for (Vpc vpc : topology.vpcs()) {
            once("vpcs." + vpc.id() + ".subnets", vpc.subnets(), Subnet::id);
            vpc.subnets().forEach(subnet -> vpcOf.put(subnet.id(), vpc.id()));
        }
        checkSubnets();
        checkAssociations();
    }

    private static <T> void once(String where, List<T> all, Function<T, ?> id) {
        Set<Object> seen = new HashSet<>();
        for (T one : all) {
            if (!seen.add(id.apply(one))) {
                throw wrong(where, id.apply(one) + " is listed twice");
            }
        }
    }

    private void checkSubnets() {
        Map<SubnetId, RouteTable> tables = new HashMap<>();
        Map<VpcId, RouteTable> mains = new HashMap<>();
        for (RouteTable table : topology.routeTables()) {
            String where = "routeTables." + table.id();
            for (SubnetId subnet : table.subnets()) {
                if (!table.vpc().equals(vpcOf.get(subnet))) {
                    throw wrong(where, subnet + " is not a subnet of " + table.vpc());
                }
                RouteTable other = tables.put(subnet, table);
                if (other != null) {
                    throw wrong(where, subnet + " is also associated with " + other.id());
                }
            }
            RouteTable main = table.use() == RouteTable.Use.MAIN ? mains.put(table.vpc(), table) : null;
            if (main != null) {
                throw wrong(where, main.id() + " is also the main table of " + table.vpc());
            }
        }
    }

    private void checkAssociations() {
        Map<List<Object>, TgwTable> tables = new HashMap<>();
        for (TgwTable table : topology.tgwTables()) {
            table.associations().forEach(attachment -> {
                TgwTable other = tables.put(List.of(table.tgw(), attachment), table);
                if (other != null) {
                    throw wrong(
                            "tgwTables." + table.id(),
                            attachment + " is also associated with " + other.id() + " of the same gateway");
                }
            });
        }
    }

    private static UnreadableSnapshotException wrong(String where, String what) {
        return new UnreadableSnapshotException(
                "cannot read the snapshot: " + where + ": " + what + "; take a new snapshot, or correct the file");
    }
}
