package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows one address from table to table, on every path that a packet may take. Unlike a planned path, it also passes VPCs that only
 * send packets back to their gateway, as that of a former owner does. For one thread.
 */
final class AddressTrace {
    private final Hops hops;
    private final CidrBlock address;
    private final boolean passesNat;
    private final Map<TableId, Step> steps = new HashMap<>();

    /**
     * What one table does with the address.
     *
     * @param next the tables that it may send packets to
     * @param delivers whether it may send them to the node's interface
     * @param ends whether they may get to neither
     */
    private record Step(List<TableId> next, boolean delivers, boolean ends) {}

    /** A trace that ends at NAT gateways. */
    AddressTrace(TopologyIndex index, Eni node, CidrBlock address) {
        this(index, node, address, false);
    }

    private AddressTrace(TopologyIndex index, Eni node, CidrBlock address, boolean passesNat) {
        hops = new Hops(index, node, Hops.Unseen.LOST);
        this.address = address;
        this.passesNat = passesNat;
    }

    /** A trace that also passes NAT gateways. Nobody designs such a path, but it lets packets in like any other. */
    static AddressTrace throughNat(TopologyIndex index, Eni node, CidrBlock address) {
        return new AddressTrace(index, node, address, true);
    }

    /** The tables that this one may send packets to. */
    List<TableId> next(TableId from) {
        return step(from).next();
    }

    /** The tables that packets from this one may pass, nearest first. */
    List<TableId> tables(TableId from) {
        List<TableId> passed = new ArrayList<>(List.of(from));
        for (int i = 0; i < passed.size(); i++) {
            for (TableId next : step(passed.get(i)).next()) {
                if (!passed.contains(next)) {
                    passed.add(next);
                }
            }
        }
        return passed;
    }

    /** Whether some packets from this table are sent to the node's interface. */
    boolean arrives(TableId from) {
        return tables(from).stream().anyMatch(table -> step(table).delivers());
    }

    /** The tables beyond which packets from this one cannot be followed. */
    List<TableId> ends(TableId from) {
        return tables(from).stream().filter(table -> step(table).ends()).toList();
    }

    private Step step(TableId table) {
        return steps.computeIfAbsent(table, _ -> {
            List<TableId> afterNat = passesNat ? hops.afterNat(table, address) : List.of();
            if (!afterNat.isEmpty()) {
                return new Step(afterNat, false, false);
            }
            List<Optional<List<TableId>>> all = hops.current(table, address).stream()
                    .map(nextHop -> hops.next(table, nextHop, address).or(() -> hops.intoVpc(nextHop)))
                    .toList();
            return new Step(
                    all.stream().flatMap(Optional::stream).flatMap(List::stream).toList(),
                    all.contains(Optional.of(List.<TableId>of())),
                    all.isEmpty() || all.stream().anyMatch(Optional::isEmpty));
        });
    }
}
