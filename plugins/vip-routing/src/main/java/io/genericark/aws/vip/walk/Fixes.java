package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.Isolation;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tries fixes on a topology, and proposes none that would let an isolated network reach the VIP. For one thread. */
final class Fixes {
    private final TopologyIndex index;
    private final Isolation isolation;
    private final CidrBlock vip;
    private final List<TableId> exposed;
    private final Map<List<Fix>, TopologyIndex> amended = new HashMap<>();
    private final Map<List<Fix>, List<TableId>> admitted = new HashMap<>();

    Fixes(TopologyIndex index, Isolation isolation, CidrBlock vip) {
        this.index = index;
        this.isolation = isolation;
        this.vip = vip;
        exposed = isolation.exposedIn(index);
        amended.put(List.of(), index);
    }

    /** The topology after these fixes. */
    TopologyIndex with(List<Fix> fixes) {
        return amended.computeIfAbsent(fixes, _ -> {
            Topology topology = index.topology();
            for (Fix fix : fixes) {
                topology = fix.applyTo(topology);
            }
            return new TopologyIndex(topology);
        });
    }

    /** The verdict with the commands of these fixes, after the blackholes that must come first; with none if no blackhole would do. */
    Verdict propose(Verdict verdict, List<Fix> fixes) {
        List<TableId> opened = admitted.computeIfAbsent(
                fixes,
                _ -> isolation.exposedIn(with(fixes)).stream()
                        .filter(table -> !exposed.contains(table))
                        .toList());
        if (opened.isEmpty()) {
            return verdict.withNext(commands(fixes));
        }
        String networks = isolation.networksOf(opened);
        return blackholes(opened, fixes)
                .map(first -> verdict.explained("add the blackhole first, to keep out " + networks)
                        .withNext(commands(first))
                        .withNext(commands(fixes)))
                .orElse(verdict.explained("a repair would admit " + networks + ", which is isolated from the node"));
    }

    /** The commands that keep the packets of an isolated table from the VIP, if that harms no other network. */
    List<String> against(TableId table) {
        return commands(blackholes(List.of(table), List.of()).orElse(List.of()));
    }

    private Optional<List<Fix>> blackholes(List<TableId> against, List<Fix> fixes) {
        return isolation
                .blackholesAgainst(against, with(fixes))
                .map(tables -> tables.stream()
                        .<Fix>map(table -> new Fix.Blackhole(
                                index.placeOf(table).orElseThrow().region(), table, vip))
                        .toList());
    }

    /** The fix for a hop to an appliance whose source/dest check is still on after the fixes made so far. */
    Optional<Fix> checkOff(Hop hop, List<Fix> made) {
        return with(made).topology().enis().stream()
                .filter(eni -> eni.id().value().equals(hop.to())
                        && eni.node().isEmpty()
                        && eni.sourceDestCheck() == Eni.SourceDestCheck.ON)
                .<Fix>map(Fix.CheckOff::new)
                .findFirst();
    }

    static List<Fix> plus(List<Fix> fixes, Fix next) {
        return Stream.concat(fixes.stream(), Stream.of(next)).toList();
    }

    private static List<String> commands(List<Fix> fixes) {
        return fixes.stream().map(Fix::command).toList();
    }
}
