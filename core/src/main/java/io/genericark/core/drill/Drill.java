package io.genericark.core.drill;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One drill, a deliberate failure that tests a service's failover: its plan, its steps and its result, as the report shows them. Its
 * wall-clock times are for people only.
 *
 * @param id the log index of the request
 * @param why the reason for any result but {@code PASSED}
 * @param rtoMillis the longest outage that passes; 0 for no limit
 * @param versions of ark on each node
 * @param kits the kit of each resource of the hierarchy, with its version
 * @param services the hierarchies that it may interrupt, as its plan has named them; empty if an earlier version has accepted it
 */
@RecordBuilder
public record Drill(
        long id,
        DrillPlan plan,
        String by,
        DrillResult result,
        Message why,
        long beganMillis,
        long endedMillis,
        long rtoMillis,
        SortedMap<NodeId, String> versions,
        SortedMap<Tag, String> kits,
        List<DrillStep> steps,
        SortedSet<Tag> services)
        implements DrillBuilder.With {
    public Drill {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        kits = Collections.unmodifiableSortedMap(new TreeMap<>(kits));
        steps = List.copyOf(steps);
        services = Collections.unmodifiableSortedSet(new TreeSet<>(services));
    }

    public static Drill requested(long id, DrillPlan plan, String by, SortedSet<Tag> services) {
        return new Drill(
                id,
                plan,
                by,
                DrillResult.SCHEDULED,
                Message.of(""),
                0,
                0,
                0,
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                services);
    }

    public Drill begun(DrillPlan resolved, long atMillis, long rto, SortedMap<Tag, String> used) {
        return with().plan(resolved)
                .result(DrillResult.RUNNING)
                .beganMillis(atMillis)
                .endedMillis(0)
                .rtoMillis(rto)
                .kits(used)
                .build();
    }

    public Drill ended(DrillResult last, Message reason, long atMillis) {
        return with().result(last)
                .why(reason)
                .beganMillis(beganMillis == 0 ? atMillis : beganMillis)
                .endedMillis(atMillis)
                .build();
    }

    public Drill running(NodeId node, String version) {
        return withVersions(SortedMaps.with(versions, node, version));
    }

    public Drill plus(DrillStep step) {
        return withSteps(Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    /** Returns this drill with its last step changed, or unchanged if it has no step. */
    public Drill withLast(UnaryOperator<DrillStep> change) {
        return steps.isEmpty()
                ? this
                : withSteps(steps.subList(0, steps.size() - 1)).plus(change.apply(steps.getLast()));
    }

    /** The drill's name and result. */
    public Message headline() {
        return Message.of(result.announcement(), id, plan.tag());
    }

    /** The drill's name and result, with the reason. */
    public Message message() {
        return why.text().isEmpty() ? headline() : Message.of("{}: {}", headline(), why);
    }
}
