package io.genericark.shell.view;

import io.genericark.admin.AdminReply.RecordedDrill.Gap;
import io.genericark.aws.calls.CallFile;
import io.genericark.aws.calls.MeasuredCall;
import io.genericark.aws.calls.ReadBack;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The calls to AWS that the nodes have made during a drill, and what they say about the {@link Assumption}s. It names no account,
 * resource, address, node or user, so that it can be published.
 *
 * @param versions of ark on the nodes
 * @param isComplete false if a node's record is missing or full
 */
public record AwsRecord(
        List<String> versions,
        boolean isComplete,
        List<Call> calls,
        List<Step> steps,
        List<Assumption.Finding> assumptions) {
    public static final long NOT_MEASURED = -1;

    /** @param atMillis since the drill began */
    public record Call(
            long atMillis,
            String action,
            String region,
            long millis,
            long limitMillis,
            String code,
            List<String> unexpected) {}

    /**
     * @param atMillis since the drill began
     * @param readMillis the longest time from a write until a read showed it, or until the kit stopped reading
     * @param isShown whether reads showed all writes that were read back
     * @param probeMillis from the last write until the probe was answered again
     */
    public record Step(
            long atMillis,
            String name,
            long outageMillis,
            long writes,
            long readMillis,
            boolean isShown,
            long probeMillis) {}

    /** What one node has recorded. */
    public record OfNode(CallFile.Content file, List<Gap> gaps) {}

    public static AwsRecord of(DrillView drill, Collection<OfNode> nodes) {
        var calls = nodes.stream()
                .flatMap(node -> node.file().calls().stream())
                .sorted(Comparator.comparingLong(MeasuredCall::beganMillis))
                .toList();
        var readBacks =
                nodes.stream().flatMap(node -> node.file().readBacks().stream()).toList();
        var gaps = nodes.stream().flatMap(node -> node.gaps().stream()).toList();
        return new AwsRecord(
                drill.versions().values().stream().distinct().toList(),
                nodes.size() >= drill.versions().size()
                        && nodes.stream().noneMatch(node -> node.file().isFull()),
                calls.stream()
                        .map(call -> new Call(
                                call.beganMillis() - drill.beganMillis(),
                                call.action(),
                                call.region(),
                                call.millis(),
                                call.limitMillis(),
                                call.code(),
                                call.unexpected()))
                        .toList(),
                IntStream.range(0, drill.steps().size())
                        .mapToObj(index -> step(drill, index, calls, readBacks, gaps))
                        .toList(),
                Stream.of(Assumption.values())
                        .map(assumption -> assumption.judge(calls, readBacks))
                        .toList());
    }

    private static Step step(
            DrillView drill, int index, List<MeasuredCall> calls, List<ReadBack> readBacks, List<Gap> gaps) {
        var step = drill.steps().get(index);
        var end =
                index + 1 < drill.steps().size() ? drill.steps().get(index + 1).atMillis() : Long.MAX_VALUE;
        LongPredicate isInStep = millis -> millis >= step.atMillis() && millis < end;
        var writesEnded = calls.stream()
                .filter(call -> call.use() == MeasuredCall.Use.WRITE
                        && call.unexpected().isEmpty()
                        && isInStep.test(call.beganMillis()))
                .mapToLong(call -> call.beganMillis() + call.millis())
                .summaryStatistics();
        var seen = readBacks.stream()
                .filter(each -> isInStep.test(each.writtenMillis()))
                .toList();
        long probeMillis = gaps.stream()
                .filter(gap -> writesEnded.getCount() > 0 && isInStep.test(gap.endMillis()))
                .max(Comparator.comparingLong(Gap::millis))
                .map(outage -> Math.max(0, outage.endMillis() - writesEnded.getMax()))
                .orElse(NOT_MEASURED);
        return new Step(
                step.atMillis() - drill.beganMillis(),
                step.name(),
                step.outageMillis(),
                writesEnded.getCount(),
                seen.stream().mapToLong(ReadBack::millis).max().orElse(NOT_MEASURED),
                seen.stream().allMatch(ReadBack::isShown),
                probeMillis);
    }

    /** Whether the record is complete, has calls, and contradicts nothing. */
    public boolean confirmsWhatItSaw() {
        return isComplete
                && !calls.isEmpty()
                && assumptions.stream().noneMatch(each -> each.verdict() == Assumption.Verdict.CONTRADICTED);
    }
}
