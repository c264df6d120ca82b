package io.genericark.core.drill;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The drill that is running, and its present step. No node leads it: each one does its part of what this record says.
 *
 * @param homes the hierarchies that the drill has to give back, by their keys, with the node that each had before the present case
 * @param cases what is left to do; the first one is the present step
 * @param since the log index at which that became the present step, by which nodes name it
 * @param ready the nodes that are ready for it
 * @param incarnation the only incarnation of the {@link #home} that may inject its fault
 * @param epoch of the service when the step began
 * @param verdict the result if nothing more goes wrong
 */
@RecordBuilder
public record DrillRun(
        Drill drill,
        NodeId home,
        SortedMap<Tag, NodeId> homes,
        List<DrillCase> cases,
        Stage stage,
        long since,
        SortedSet<NodeId> ready,
        long incarnation,
        long epoch,
        DrillResult verdict,
        Message why)
        implements DrillRunBuilder.With {
    /** Between two steps a node may have to start, and a copy to catch up. */
    private static final int PATIENCE = 5;

    public DrillRun {
        homes = Collections.unmodifiableSortedMap(new TreeMap<>(homes));
        cases = List.copyOf(cases);
        ready = Collections.unmodifiableSortedSet(new TreeSet<>(ready));
    }

    /** How far the present step is. */
    public enum Stage {
        /** The step waits until every node is ready, and nothing of an earlier fault is left. */
        WAITING,
        /** The fault is being injected, and has not shown yet. */
        INJECTING,
        /** The step waits until the service is in service, and the outage is measured. */
        RECOVERING
    }

    public static DrillRun of(Drill drill, NodeId home, SortedMap<Tag, NodeId> homes, long index) {
        var cases = drill.plan().cases().stream()
                .flatMap(each -> Stream.of(each, DrillCase.RETURN))
                .toList();
        return new DrillRun(
                drill,
                home,
                homes,
                cases,
                Stage.WAITING,
                index,
                new TreeSet<>(),
                0,
                0,
                DrillResult.PASSED,
                drill.why());
    }

    public DrillPlan plan() {
        return drill.plan();
    }

    public DrillCase step() {
        return cases.getFirst();
    }

    /** True until the first step begins. */
    public boolean isPreparing() {
        return drill.steps().isEmpty();
    }

    /** True from the beginning of a step of this kind until it is measured. */
    public boolean isIn(Predicate<DrillCase> kind) {
        return stage != Stage.WAITING && kind.test(step());
    }

    /** True while a case waits to begin, so that the drill has nothing to give back. */
    public boolean isBetweenCases() {
        return stage == Stage.WAITING && step() != DrillCase.RETURN;
    }

    /** True when a case is still to begin. */
    public boolean hasCaseLeft() {
        return verdict == DrillResult.PASSED
                && cases.stream().skip(stage == Stage.WAITING ? 0 : 1).anyMatch(each -> each != DrillCase.RETURN);
    }

    /** How long the present stage may take. */
    public long limitMillis() {
        return plan().timeoutMillis() * (stage == Stage.WAITING && !isPreparing() ? PATIENCE : 1);
    }

    public DrillRun withReady(NodeId node) {
        var more = new TreeSet<>(ready);
        more.add(node);
        return withReady(more);
    }

    public DrillRun injecting(long ofIncarnation, long atEpoch) {
        return with().stage(Stage.INJECTING)
                .incarnation(ofIncarnation)
                .epoch(atEpoch)
                .build();
    }

    public DrillRun recovering() {
        return withStage(Stage.RECOVERING);
    }

    /** Waits for the first of these steps. */
    public DrillRun awaiting(List<DrillCase> left, long index) {
        return with().cases(left)
                .stage(Stage.WAITING)
                .since(index)
                .ready(new TreeSet<>())
                .incarnation(0)
                .epoch(0)
                .build();
    }

    /** Adds a reason why the drill does not pass. A failure outweighs the other results. */
    public DrillRun judged(DrillResult result, Message reason) {
        var isFirst = verdict == DrillResult.PASSED;
        var worst = isFirst || result == DrillResult.FAILED ? result : verdict;
        var all = isFirst ? reason : Message.joined(List.of(why, reason));
        return with().verdict(worst).why(all).build();
    }
}
