package io.genericark.shell.view;

import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.rehearsal.RehearsalDay;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
     * @param partialMillis for how long it ran without a part that had failed
     * @param existedMillis for how much of the month the service existed, and the history is known
     * @param availablePercent the share of that time without any downtime, whether planned, partial or neither; null if there is no such time
     */
    public record Service(
            String name,
            int failovers,
            int recoveries,
            int switchovers,
            long unplannedMillis,
            long unplannedAtLeastMillis,
            long plannedMillis,
            long partialMillis,
            long existedMillis,
            @Nullable BigDecimal availablePercent) {}

    /** @param sinceMillis earlier operations are missing; 0 if none are */
    public record KnownHistory(List<Operation> operations, long sinceMillis, List<HistoryGap> gaps) {
        public KnownHistory {
            gaps = List.copyOf(gaps);
            operations = List.copyOf(operations);
        }
    }

    /** Numbers of days: those with a rehearsal on this node, and those of them on which something was worse or would have failed. */
    public record Rehearsals(String node, int days, int daysWorse, int daysFailing) {}

    /** @param history since the beginning of the month, and until now */
    public static MonthReport of(
            ClusterSnapshot snapshot,
            YearMonth month,
            ZoneId zone,
            KnownHistory history,
            Map<NodeId, List<RehearsalDay>> days,
            List<ProtectionPeriod> periods,
            List<Message> caveats) {
        var now = snapshot.nowMillis();
        var from = begin(month, zone);
        var until = Math.min(begin(month.plusMonths(1), zone), now);
        var operations = history.operations().stream()
                .filter(each -> each.result() != OperationResult.ABANDONED)
                .filter(each -> each.atMillis() < until && (each.result().isOpen() || each.endMillis() >= from))
                .sorted(Comparator.comparingLong(Operation::atMillis))
                .toList();
        var interruptions = operations.stream().filter(Downtime::isCausedBy).toList();
        var byService = interruptions.stream().collect(Collectors.groupingBy(each -> service(snapshot.state(), each)));
        var members = new TreeMap<String, Set<Tag>>();
        byService.forEach((name, own) -> members.put(name, own.getLast().tags()));
        Hierarchies.all(snapshot.state())
                .forEach(hierarchy -> members.put(hierarchy.name().value(), hierarchy.members()));
        var lifetimes = new Lifetimes(history.operations());
        var known = Periods.between(Math.max(from, history.sinceMillis()), until)
                .without(Periods.of(
                        history.gaps().stream().map(gap -> new Periods.Period(gap.fromMillis(), gap.untilMillis()))));
        return new MonthReport(
                snapshot.state().cluster(),
                month.toString(),
                from,
                until,
                members.entrySet().stream()
                        .map(each -> service(
                                each.getKey(),
                                byService.getOrDefault(each.getKey(), List.of()),
                                lifetimes.of(each.getValue()).within(known),
                                from,
                                until,
                                now))
                        .toList(),
                rows(interruptions.stream(), now),
                rows(operations.stream().filter(MonthReport::isStopOrStart), now),
                new TreeMap<>(days)
                        .entrySet().stream()
                                .map(each -> rehearsals(each.getKey(), each.getValue(), month))
                                .toList(),
                Stream.concat(caveats.stream(), stopped(snapshot, until)).toList(),
                ProtectionTime.of(snapshot.state(), periods, lifetimes, Periods.between(from, until)));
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

    private static boolean isStopOrStart(Operation operation) {
        return (operation.kind() == OperationKind.REMOVE || operation.kind() == OperationKind.RESTORE)
                && !Downtime.isCausedBy(operation);
    }

    /** The service of an operation, by the current name of its hierarchy: an operator may have named any member. */
    private static String service(ClusterState state, Operation operation) {
        return operation.tags().stream()
                .filter(state.resources()::containsKey)
                .findFirst()
                .map(tag -> Hierarchies.of(state, tag).name().value())
                .orElse(operation.subject());
    }

    /** @param existed the part of the month in which the service existed, and of which the history is known */
    private static Service service(
            String name, List<Operation> interruptions, Periods existed, long from, long until, long nowMillis) {
        var month = Periods.between(from, until);
        var down = Downtime.of(interruptions, nowMillis);
        var begun =
                interruptions.stream().filter(each -> each.atMillis() >= from).toList();
        return new Service(
                name,
                count(begun, OperationKind.FAILOVER),
                count(begun, OperationKind.RECOVERY),
                count(begun, OperationKind.SWITCHOVER) + count(begun, OperationKind.SWITCHBACK),
                down.unplanned().within(month).millis(),
                down.surelyUnplanned().within(month).millis(),
                down.planned().within(month).millis(),
                down.partial().within(month).millis(),
                existed.millis(),
                percent(existed.millis() - down.all().within(existed).millis(), existed.millis()));
    }

    /** Rounds down, so that a month with any downtime never shows 100. */
    private static @Nullable BigDecimal percent(long part, long whole) {
        return whole == 0
                ? null
                : BigDecimal.valueOf(100 * part).divide(BigDecimal.valueOf(whole), 3, RoundingMode.DOWN);
    }

    private static int count(List<Operation> operations, OperationKind kind) {
        return operations.stream()
                .filter(each -> each.kind() == kind)
                .mapToInt(Operation::times)
                .sum();
    }

    private static List<OperationRow> rows(Stream<Operation> operations, long nowMillis) {
        return operations.map(each -> OperationRow.of(each, nowMillis)).toList();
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
