package io.genericark.shell.view;

import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.drill.Drills;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.rehearsal.RehearsalDay;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happened to the services in one month, as far as the answering node knows it.
 *
 * @param untilMillis the end of the month, or now
 * @param interruptions oldest first
 * @param stopsAndStarts those that operators have asked for, oldest first; the time between them is no downtime
 * @param caveats why figures may be too low
 */
public record MonthReport(
        String cluster,
        String month,
        long fromMillis,
        long untilMillis,
        List<Service> services,
        List<OperationRow> interruptions,
        List<OperationRow> stopsAndStarts,
        List<Rehearsals> rehearsals,
        List<Message> caveats,
        List<ProtectionTime> protection) {
    public MonthReport {
        services = List.copyOf(services);
        interruptions = List.copyOf(interruptions);
        stopsAndStarts = List.copyOf(stopsAndStarts);
        rehearsals = List.copyOf(rehearsals);
        caveats = List.copyOf(caveats);
        protection = List.copyOf(protection);
    }

    /**
     * Downtime is the time from the last sign of life until the service ran again, within the month. What a drill has caused is planned.
     *
     * @param unplannedAtLeastMillis less than {@code unplannedMillis} if it is not known exactly when an outage began
     */
    public record Service(
            String name,
            int failovers,
            int recoveries,
            int switchovers,
            long unplannedMillis,
            long unplannedAtLeastMillis,
            long plannedMillis) {}

    /** Numbers of days: those with a rehearsal on this node, and those of them on which something was worse or would have failed. */
    public record Rehearsals(String node, int days, int daysWorse, int daysFailing) {}

    public static MonthReport of(
            ClusterSnapshot snapshot,
            YearMonth month,
            ZoneId zone,
            List<Operation> operations,
            Map<NodeId, List<RehearsalDay>> days,
            List<ProtectionPeriod> periods,
            List<Message> caveats) {
        var from = begin(month, zone);
        var until = Math.min(begin(month.plusMonths(1), zone), snapshot.nowMillis());
        var rows = operations.stream()
                .filter(operation -> operation.result() != OperationResult.ABANDONED)
                .map(operation -> OperationRow.of(operation, snapshot.nowMillis()))
                .filter(row -> row.atMillis() < until && row.atMillis() + row.tookMillis() >= from)
                .sorted(Comparator.comparingLong(OperationRow::atMillis))
                .toList();
        var interruptions = rows.stream().filter(MonthReport::isInterruption).toList();
        var byService = new TreeMap<String, List<OperationRow>>();
        Hierarchies.all(snapshot.state())
                .forEach(hierarchy -> byService.put(hierarchy.name().value(), new ArrayList<>()));
        interruptions.forEach(row -> byService
                .computeIfAbsent(service(snapshot.state(), row), _ -> new ArrayList<>())
                .add(row));
        return new MonthReport(
                snapshot.state().cluster(),
                month.toString(),
                from,
                until,
                byService.entrySet().stream()
                        .map(each -> service(each.getKey(), each.getValue(), from, until))
                        .toList(),
                interruptions,
                rows.stream().filter(MonthReport::isStopOrStart).toList(),
                new TreeMap<>(days)
                        .entrySet().stream()
                                .map(each -> rehearsals(each.getKey(), each.getValue(), month))
                                .toList(),
                Stream.concat(caveats.stream(), stopped(snapshot, until)).toList(),
                ProtectionTime.of(snapshot.state(), periods, from, until));
    }

    /** The services that are still stopped: without a word, their figures would say that they were never down. */
    private static Stream<Message> stopped(ClusterSnapshot snapshot, long until) {
        return Hierarchies.all(snapshot.state()).stream()
                .flatMap(hierarchy -> hierarchy.roots().stream())
                .filter(tag -> Stops.request(snapshot, tag)
                        .filter(stop -> stop.atMillis() <= until)
                        .isPresent())
                .flatMap(tag -> Stops.sentence(snapshot, tag).stream())
                .map(text -> Message.of("{}. That time is not counted as downtime", text));
    }

    public static long begin(YearMonth month, ZoneId zone) {
        return month.atDay(1).atStartOfDay(zone).toInstant().toEpochMilli();
    }

    private static boolean isInterruption(OperationRow row) {
        var kind = OperationKind.valueOf(row.kind());
        return isUnplanned(kind, row.by()) || isPlanned(kind);
    }

    private static boolean isStopOrStart(OperationRow row) {
        var kind = OperationKind.valueOf(row.kind());
        return (kind == OperationKind.REMOVE || kind == OperationKind.RESTORE) && !isInterruption(row);
    }

    /**
     * Whether an operation follows an outage that was not planned. A restore that no operator asked for follows a time
     * without any node.
     */
    private static boolean isUnplanned(OperationKind kind, String by) {
        return kind == OperationKind.FAILOVER
                || kind == OperationKind.RECOVERY
                || kind == OperationKind.UNREACHABLE
                || (kind == OperationKind.RESTORE && by.isEmpty());
    }

    static boolean isPlanned(OperationKind kind) {
        return kind == OperationKind.SWITCHOVER || kind == OperationKind.SWITCHBACK || kind == OperationKind.RESTART;
    }

    /** The service of an operation, by the current name of its hierarchy: an operator may have named any member. */
    private static String service(ClusterState state, OperationRow row) {
        return row.tags().stream()
                .map(Tag::new)
                .filter(state.resources()::containsKey)
                .findFirst()
                .map(tag -> Hierarchies.of(state, tag).name().value())
                .orElse(row.subject());
    }

    private static Service service(String name, List<OperationRow> rows, long from, long until) {
        var byPlan = rows.stream()
                .collect(Collectors.partitioningBy(
                        row -> isPlanned(OperationKind.valueOf(row.kind())) || Drills.isActor(row.by())));
        var unplanned = byPlan.getOrDefault(false, List.of());
        var begun = rows.stream().filter(row -> row.atMillis() >= from).toList();
        return new Service(
                name,
                count(begun, OperationKind.FAILOVER),
                count(begun, OperationKind.RECOVERY),
                count(begun, OperationKind.SWITCHOVER) + count(begun, OperationKind.SWITCHBACK),
                millisWithin(unplanned, OperationRow::atMillis, from, until),
                millisWithin(unplanned, OperationRow::latestStartMillis, from, until),
                millisWithin(byPlan.getOrDefault(true, List.of()), MonthReport::plannedStart, from, until));
    }

    /** The preparation of a move is no downtime, but what a drill may have caused is. */
    private static long plannedStart(OperationRow row) {
        return isPlanned(OperationKind.valueOf(row.kind())) ? row.latestStartMillis() : row.atMillis();
    }

    /** The bounds of one outage may reach into another, and that time counts once. */
    private static long millisWithin(
            List<OperationRow> rows, ToLongFunction<OperationRow> start, long from, long until) {
        var millis = 0L;
        var counted = from;
        for (var row : rows.stream().sorted(Comparator.comparingLong(start)).toList()) {
            var end = Math.min(until, row.atMillis() + row.tookMillis());
            millis += Math.max(0, end - Math.max(counted, start.applyAsLong(row)));
            counted = Math.max(counted, end);
        }
        return millis;
    }

    private static int count(List<OperationRow> rows, OperationKind kind) {
        return rows.stream()
                .filter(row -> row.kind().equals(kind.name()))
                .mapToInt(OperationRow::times)
                .sum();
    }

    private static Rehearsals rehearsals(NodeId node, List<RehearsalDay> all, YearMonth month) {
        var days = all.stream()
                .filter(day -> day.date().startsWith(month.toString()))
                .toList();
        return new Rehearsals(
                node.value(),
                days.size(),
                (int) days.stream().filter(day -> !day.worse().isEmpty()).count(),
                (int) days.stream().filter(day -> !day.failing().isEmpty()).count());
    }
}
