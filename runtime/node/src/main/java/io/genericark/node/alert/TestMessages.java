package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.alert.Outbox;
import io.genericark.alert.Outbox.Box;
import io.genericark.alert.OutboxEntry;
import io.genericark.alert.OutboxEntry.Origin;
import io.genericark.core.Message;
import io.genericark.node.alert.AlertMonitor.Self;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tries each destination that has a {@code test-interval}. Every node does so, because any of them may become the sender. Blocks on
 * the disk.
 */
final class TestMessages {
    private final Self self;
    private final Outbox outbox;

    TestMessages(Self self, Outbox outbox) {
        this.self = self;
        this.outbox = outbox;
    }

    void tick(List<Destination> destinations, long wallMillis) throws IOException {
        var tested = destinations.stream().filter(Destination::isTested).toList();
        var waiting = outbox.list(Box.WAITING); // first: an entry that is sent meanwhile is found in the other boxes
        for (var entry : waiting) {
            if (entry.origin() == Origin.TEST && tested.stream().noneMatch(each -> isFor(each, entry))) {
                outbox.withdraw(entry);
            }
        }
        for (var destination : tested) {
            if (waiting.stream().noneMatch(entry -> isFor(destination, entry)) && isDue(destination, wallMillis)) {
                outbox.put(
                        new OutboxEntry(Origin.TEST, new NoticeId(wallMillis, 0), destination.name()),
                        Alert.test(
                                self.cluster(),
                                self.node().value(),
                                Message.of("alerts.conf has a test-interval for {}", destination.name()),
                                wallMillis));
            }
        }
    }

    /**
     * Whether a test message to the destination is due. A time in the future counts by its distance, so a clock that was
     * set back does not end the tests.
     */
    private boolean isDue(Destination destination, long wallMillis) throws IOException {
        var tests = Stream.concat(outbox.list(Box.SENT).stream(), outbox.list(Box.FAILED).stream())
                .filter(entry -> entry.origin() == Origin.TEST && isFor(destination, entry))
                .map(entry -> entry.notice().index());
        var success = Stream.of(outbox.attempts(destination.name()).lastSuccessMillis())
                .filter(millis -> millis != 0);
        return Stream.concat(tests, success)
                .allMatch(millis -> Math.abs(wallMillis - millis)
                        >= destination.testInterval().toMillis());
    }

    private static boolean isFor(Destination destination, OutboxEntry entry) {
        return entry.destination().equals(destination.name());
    }
}
