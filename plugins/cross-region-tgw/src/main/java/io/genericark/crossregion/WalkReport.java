package io.genericark.crossregion;

import io.genericark.api.Preflight;
import io.genericark.api.Traceable.Hop;
import io.genericark.api.Traceable.Trace;
import io.genericark.api.Traceable.Verdict;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.walk.Announcements;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.RegionLoss;
import io.genericark.aws.vip.walk.Source;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Turns walks to VIPs into traces and warnings. Pure. */
record WalkReport(CrossRegionSettings settings, Topology topology, AccessRules access, EniId owner) {

    private List<PacketPath> ways(CidrBlock vip) {
        return ReachabilityCheck.of(topology, access, owner, vip, settings.clients(), settings.scope())
                .ways();
    }

    /** Every path to each VIP and back. */
    List<Trace> traces() {
        List<Trace> all = new ArrayList<>();
        for (CidrBlock vip : settings.vips()) {
            for (PacketPath path : ways(vip)) {
                all.add(trace(path, vip, settings.vips().size() > 1));
            }
        }
        return all;
    }

    private static Trace trace(PacketPath path, CidrBlock vip, boolean several) {
        String head = (path.direction() == Direction.TO_VIP ? "" : "back to ") + path.source() + " in "
                + path.source().place().region();
        String reason = path.verdict().reason()
                + path.wrong().map(table -> "; first wrong: " + table).orElse("")
                + path.verdict().conditions().stream()
                        .map(condition -> "; only if " + condition)
                        .collect(Collectors.joining())
                + path.verdict().next().stream()
                        .map(command -> ". Next: " + command)
                        .collect(Collectors.joining());
        return new Trace(
                several ? head + " (" + vip + ")" : head,
                path.hops().stream()
                        .map(hop -> new Hop(hop.region() + " " + hop.table(), hop.to(), hop.rule()))
                        .toList(),
                verdict(path.verdict().kind()),
                reason);
    }

    private static Verdict verdict(Kind kind) {
        return switch (kind) {
            case ARRIVES, EXPOSED -> Verdict.REACHES_THIS_NODE;
            case REACHES_ANOTHER -> Verdict.REACHES_ANOTHER;
            case UNKNOWN -> Verdict.UNKNOWN;
            case LOOP, BLACKHOLE, LEAVES, BLOCKED, ISOLATED -> Verdict.LOST;
        };
    }

    /**
     * The paths that fail, there or back, and the rules that could not be read. Paths through places that could not be read are left out. Unless
     * the parameters name the clients, these are the subnets whose table has a route for a VIP, and the sources whose packets a
     * transit gateway misroutes.
     *
     * @param here whether the VIPs are on this node now
     * @param reported findings of the plan; the paths that wait for a route that one of them withholds are left out
     */
    List<Preflight.Finding> faults(ServiceState here, String tag, List<PlanFinding> reported) {
        TopologyIndex index = new TopologyIndex(topology);
        return faults(
                (path, vip) -> (isAsked(index, path.source(), vip) || isLostInGateway(index, path))
                        && !isExplained(path, vip, reported),
                here,
                tag);
    }

    private static boolean isExplained(PacketPath path, CidrBlock vip, List<PlanFinding> reported) {
        return path.direction() == Direction.TO_VIP
                && path.wrong().stream()
                        .map(table -> new PlanFinding.WithheldRoute(vip, table))
                        .anyMatch(route ->
                                reported.stream().anyMatch(it -> it.withheld().contains(route)));
    }

    /** A warning for each other node's region on which clients outside it depend. */
    List<Preflight.Finding> regionLosses(Eni own) {
        return settings.vips().stream()
                .flatMap(
                        vip -> RegionLoss.of(topology, access, own, vip, settings.clients(), settings.scope()).stream())
                .map(loss -> new Preflight.Finding(
                        Preflight.Severity.WARNING,
                        loss.what(),
                        loss.why(),
                        loss.remedy() + "; or list the clients that matter in the parameter clients"))
                .distinct()
                .toList();
    }

    /** The faults of the paths from every source, and a finding for each place that could not be read. */
    List<Preflight.Finding> allFaults(ServiceState here, String tag) {
        List<Preflight.Finding> all = new ArrayList<>(faults((_, _) -> true, here, tag));
        topology.unread()
                .forEach(unread -> all.add(new Preflight.Finding(
                        Preflight.Severity.UNKNOWN,
                        "the paths through " + unread,
                        AffectedClients.named(unread, topology).reason(),
                        "")));
        return all;
    }

    private List<Preflight.Finding> faults(BiPredicate<PacketPath, CidrBlock> isAsked, ServiceState here, String tag) {
        List<Preflight.Finding> faults = new ArrayList<>();
        for (CidrBlock vip : settings.vips()) {
            Set<Source> lost = new HashSet<>();
            Map<Cause, List<Source>> byCause = new LinkedHashMap<>();
            for (PacketPath path : ways(vip)) {
                if (isAsked.test(path, vip) && isFault(path) && lost.add(path.source())) {
                    String next = isPremature(path, vip, here) ? "ark vip verify " + tag : next(path);
                    byCause.computeIfAbsent(Cause.of(path, next), _ -> new ArrayList<>())
                            .add(path.source());
                }
            }
            byCause.forEach((cause, sources) -> faults.add(fault(vip, cause, sources)));
        }
        access.unread()
                .forEach(unread -> faults.add(new Preflight.Finding(
                        Preflight.Severity.UNKNOWN,
                        "the " + unread.kind().shown() + " in " + unread.place(),
                        "they were not checked: " + unread.reason(),
                        "compare the role's policy with ark kit iam cross-region-tgw")));
        return faults;
    }

    /** Sources whose paths fail alike share a finding. */
    private record Cause(Direction direction, String why, String next) {
        static Cause of(PacketPath path, String next) {
            String wrong =
                    path.wrong().map(table -> " (first wrong: " + table + ")").orElse("");
            return new Cause(path.direction(), path.verdict().reason() + wrong, next);
        }
    }

    /**
     * Whether a standby must keep a command to itself. A route to it would cut the clients off from the node that has the VIP, and a
     * prefix for its region would conflict with the one that is advised for that node's.
     */
    private boolean isPremature(PacketPath path, CidrBlock vip, ServiceState here) {
        boolean isRoute = path.wrong().isPresent()
                && (path.direction() == Direction.TO_VIP || path.verdict().kind() == Kind.BLOCKED);
        return here != ServiceState.IN_SERVICE
                && (isRoute || Announcements.lacksSharedPrefix(vip, path.source(), access));
    }

    private boolean isFault(PacketPath path) {
        return (path.verdict().isFailure() && path.verdict().kind() != Kind.ISOLATED)
                || (path.source() instanceof Source.NotFound
                        && topology.unread().isEmpty());
    }

    /** Spokes have a default route to their gateway and none for the VIP. A gateway's table is blamed only if it may route the VIP here. */
    private static boolean isLostInGateway(TopologyIndex index, PacketPath path) {
        return path.direction() == Direction.TO_VIP
                && path.source() instanceof Source.InVpc
                && path.wrong().flatMap(index::tgwTable).isPresent();
    }

    private boolean isAsked(TopologyIndex index, Source source, CidrBlock vip) {
        return !settings.clients().blocks().isEmpty()
                || (source instanceof Source.InVpc inVpc
                        && inVpc.subnets().stream()
                                .flatMap(subnet -> index.tableOf(subnet).stream())
                                .flatMap(table -> table.routes().stream())
                                .anyMatch(route -> route.destination().isOf(vip)));
    }

    private static Preflight.Finding fault(CidrBlock vip, Cause cause, List<Source> sources) {
        String where = sources.stream()
                .map(source -> source + " in " + source.place().region())
                .collect(Collectors.joining(", "));
        return new Preflight.Finding(
                Preflight.Severity.WARNING,
                cause.direction() == Direction.TO_VIP
                        ? vip + " does not arrive from " + where
                        : "replies from " + vip + " do not reach " + where,
                cause.why(),
                cause.next());
    }

    private static String next(PacketPath path) {
        if (!path.verdict().next().isEmpty()) {
            return String.join("; ", path.verdict().next());
        }
        return switch (path.verdict().kind()) {
            case UNKNOWN -> "announce these addresses to the transit gateway, or correct the parameter clients";
            case BLOCKED ->
                "allow the traffic in an earlier rule of that network ACL, or route both directions through that firewall";
            case LOOP, BLACKHOLE, LEAVES, REACHES_ANOTHER, ARRIVES, EXPOSED, ISOLATED ->
                "correct the route there yourself; this kit must not write it";
        };
    }
}
