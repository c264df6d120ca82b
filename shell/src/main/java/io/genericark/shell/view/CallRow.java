package io.genericark.shell.view;

import io.genericark.aws.calls.MeasuredCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls of one kind that a kit made in a region. It names no account or resource.
 *
 * @param pages of the longest list
 * @param millis how long the slowest call took
 * @param limitMillis the limit of that call; 0 if it had none
 */
public record CallRow(
        String kit,
        String action,
        String region,
        int calls,
        int pages,
        long millis,
        long limitMillis,
        List<String> unexpected) {

    /**
     * Sums up two rounds of the same check. The first one also loads the code, which a node has done long before a takeover. So its times
     * count only for calls whose answers the kit has kept, and have no limit.
     */
    public static List<CallRow> of(String kit, List<MeasuredCall> cold, List<MeasuredCall> warm) {
        var timed = byKind(warm.stream());
        var rows = new ArrayList<CallRow>();
        byKind(Stream.concat(cold.stream(), warm.stream())).forEach((kind, all) -> {
            var calls = timed.getOrDefault(kind, all);
            var slowest = Collections.max(calls, Comparator.comparingLong(MeasuredCall::millis));
            rows.add(new CallRow(
                    kit,
                    slowest.action(),
                    slowest.region(),
                    calls.size(),
                    all.stream().mapToInt(MeasuredCall::page).max().orElseThrow(),
                    slowest.millis(),
                    timed.containsKey(kind) ? slowest.limitMillis() : 0,
                    all.stream()
                            .flatMap(call -> call.unexpected().stream())
                            .distinct()
                            .toList()));
        });
        return List.copyOf(rows);
    }

    /** One row for all reads in each other region: a takeover gives them together the time of a single read. */
    public static List<CallRow> ofOtherRegions(String kit, List<MeasuredCall> calls, Optional<String> own) {
        var reads = calls.stream()
                .filter(call -> !call.isDryRun() && call.limitMillis() > 0)
                .collect(Collectors.groupingBy(MeasuredCall::region, TreeMap::new, Collectors.toList()));
        if (reads.size() < 2) {
            return List.of();
        }
        own.ifPresent(reads::remove);
        var rows = new ArrayList<CallRow>();
        reads.forEach((region, all) -> {
            var first = Collections.min(all, Comparator.comparingLong(MeasuredCall::beganMillis));
            var end = all.stream()
                    .mapToLong(call -> call.beganMillis() + call.millis())
                    .max()
                    .orElseThrow();
            rows.add(new CallRow(
                    kit,
                    "all reads",
                    region,
                    all.size(),
                    0,
                    end - first.beganMillis(),
                    first.limitMillis(),
                    List.of()));
        });
        return List.copyOf(rows);
    }

    private static Map<String, List<MeasuredCall>> byKind(Stream<MeasuredCall> calls) {
        return calls.collect(
                Collectors.groupingBy(call -> call.region() + " " + call.action(), TreeMap::new, Collectors.toList()));
    }

    /** Whether twice the time would exceed the limit. */
    public boolean nearsLimit() {
        return limitMillis > 0 && 2 * millis > limitMillis;
    }
}
