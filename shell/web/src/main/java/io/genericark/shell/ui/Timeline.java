package io.genericark.shell.ui;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.history.Operation;
import io.genericark.shell.view.OperationRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps of an operation, each with the time that led to it. */
record Timeline(OperationRow operation, long totalMillis, List<Bar> bars) {
    /** @param isWait for the time before the cluster knew that it had to act */
    record Bar(Message text, long fromMillis, long millis, boolean isWait) {}

    /** @param events the latest of the cluster. The history keeps steps as English text; as events they can be translated */
    static Timeline of(Operation operation, List<ClusterEvent> events, long nowMillis) {
        var steps = operation.steps().kept();
        var bars = new ArrayList<Bar>();
        steps.stream().findFirst().flatMap(Timeline::silence).ifPresent(bars::add);
        var reached = bars.stream().mapToLong(Bar::millis).sum();
        // a stored operation may begin only with the first suspicion
        var waited =
                bars.isEmpty() ? 0 : Math.max(0, reached - (steps.getFirst().atMillis() - operation.atMillis()));
        for (var step : steps) {
            var end = Math.max(reached, waited + step.atMillis() - operation.atMillis()); // the clocks of nodes differ
            var same = events.stream()
                    .filter(event ->
                            event.index() == step.index() && event.text().equals(step.text()))
                    .findFirst();
            bars.add(new Bar(same.orElse(step).message(), reached, end - reached, false));
            reached = end;
        }
        var row = OperationRow.of(operation, nowMillis);
        return new Timeline(row, Math.max(reached, waited + row.tookMillis()), bars);
    }

    /** The bar before a suspicion that is an operation's first step, because clients have waited since the first missed heartbeat. */
    private static Optional<Bar> silence(ClusterEvent first) {

        return first.message().is(MessageId.NODE_SUSPECTED)
                ? Optional.of(new Bar(
                        Message.of("{} misses its heartbeats", first.subject()),
                        0,
                        Long.parseLong(first.message().values().getLast().text()),
                        true))
                : Optional.empty();
    }
}
