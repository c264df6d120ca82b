package io.genericark.shell.ui;

import io.genericark.api.Traceable;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Verdict;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The paths of packets to the VIPs of a resource. Sources with the same path share a row, and replies have one only where they are lost.
 *
 * @param problem why there are no paths; otherwise empty
 */
record VipDiagram(String tag, long ageMillis, Message problem, List<Row> paths) {
    enum Result {
        ARRIVES,
        UNKNOWN,
        LOST
    }

    /** @param isWrong for the first table with a wrong route */
    record Box(String table, String place, boolean isWrong) {}

    /**
     * @param end the node that has the VIP
     * @param next commands that repair the path
     */
    record Row(
            String vip,
            List<String> sources,
            String place,
            PacketPath.Direction direction,
            List<Box> hops,
            String end,
            Result result,
            String reason,
            List<String> next) {
        private Row from(List<String> others) {
            return new Row(vip, others, place, direction, hops, end, result, reason, next);
        }
    }

    static VipDiagram without(Tag tag, Message problem) {
        return new VipDiagram(tag.value(), 0, problem, List.of());
    }

    static List<Row> ofWalks(List<ReachabilityCheck> walks, NodeId owner) {
        return merged(walks.stream()
                .flatMap(walk -> walk.ways().stream()
                        .filter(path -> path.verdict().kind() != Verdict.Kind.ISOLATED)
                        .map(path -> row(walk, path, owner)))
                .filter(row -> row.direction() == PacketPath.Direction.TO_VIP || row.result() == Result.LOST));
    }

    private static Row row(ReachabilityCheck walk, PacketPath path, NodeId owner) {
        var wrong = path.wrong().orElse(null);
        var hops = path.hops().stream()
                .map(hop ->
                        new Box(hop.table().value(), hop.region(), hop.table().equals(wrong)))
                .toList();
        var verdict = path.verdict();
        var result = verdict.isFailure()
                ? Result.LOST
                : verdict.kind() == Verdict.Kind.ARRIVES ? Result.ARRIVES : Result.UNKNOWN;
        var clients = path.source().blocks().isEmpty()
                ? List.of(path.source().label())
                : path.source().blocks().stream().map(Object::toString).toList();
        return new Row(
                walk.vip().toString(),
                clients,
                path.source().place().region(),
                path.direction(),
                hops,
                owner.value(),
                result,
                verdict.reason(),
                verdict.next());
    }

    /**
     * The rows for a kit's traces. A trace knows only the node that made it: on another node than the owner, it ends at the
     * interface that it found.
     */
    static List<Row> ofTraces(String vip, List<Traceable.Trace> traces, NodeId tracer, NodeId owner) {
        return merged(traces.stream().map(trace -> {
            var isElsewhere = trace.verdict() == Traceable.Verdict.REACHES_ANOTHER
                    && !tracer.equals(owner)
                    && !trace.hops().isEmpty();
            var arrives =
                    isElsewhere || (trace.verdict() == Traceable.Verdict.REACHES_THIS_NODE && tracer.equals(owner));
            var result = arrives
                    ? Result.ARRIVES
                    : trace.verdict() == Traceable.Verdict.UNKNOWN ? Result.UNKNOWN : Result.LOST;
            var hops = trace.hops().stream()
                    .map(hop -> new Box(
                            hop.at(),
                            "",
                            result == Result.LOST && hop.equals(trace.hops().getLast())))
                    .toList();
            return new Row(
                    vip,
                    List.of(trace.from()),
                    "",
                    PacketPath.Direction.TO_VIP,
                    hops,
                    isElsewhere ? trace.hops().getLast().to() : owner.value(),
                    result,
                    trace.reason(),
                    List.of());
        }));
    }

    /** Merges the rows that differ only in their sources. The longest paths come first, because they have the most to show. */
    private static List<Row> merged(Stream<Row> rows) {
        var sources = new LinkedHashMap<Row, List<String>>();
        rows.forEach(row -> sources.computeIfAbsent(row.from(List.of()), _ -> new ArrayList<>())
                .addAll(row.sources()));
        return sources.entrySet().stream()
                .map(each -> each.getKey().from(each.getValue()))
                .sorted(Comparator.comparingInt(row -> -row.hops().size()))
                .toList();
    }
}
