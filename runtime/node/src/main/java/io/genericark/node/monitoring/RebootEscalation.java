package io.genericark.node.monitoring;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.machine.Reboots;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reboots this machine when {@link Reboots} says so: first an alert, then the command. For the same resource it does so only once, until that has
 * been in service for ten minutes or an operator has taken it out of service. {@link #tick} is for one thread, and blocks.
 */
final class RebootEscalation {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** How long a reboot waits for its alert to be delivered. A receiver that is down must not keep the service down. */
    static final Duration ALERT_WAIT = Duration.ofMinutes(1);

    static final Duration STABLE = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(RebootEscalation.class);

    private final NodeId self;
    private final Machine machine;
    private final LongSupplier bootNanos;
    private final Map<Tag, Long> inServiceSince = new HashMap<>();
    private final SortedSet<Tag> failedAgain = new TreeSet<>();
    private @Nullable SortedSet<Tag> rebootedFor;
    private volatile Stage stage = new Stage.Idle();
    private volatile List<Diagnostic> problems = List.of();

    /** Reboots the machine, and keeps a record of that across reboots. */
    interface Machine {
        /** The resources for which it has rebooted. */
        SortedSet<Tag> rebootedFor() throws IOException;

        void rebootedFor(SortedSet<Tag> tags) throws IOException;

        /** Returns when the reboot has been accepted. */
        void reboot() throws IOException, InterruptedException;
    }

    private sealed interface Stage {
        record Idle() implements Stage {}

        record Announced(Tag tag, Message why, long atNanos) implements Stage {}

        record Requested(Message why) implements Stage {}

        /** The reboot could not be requested, and is not tried again while the resource is failing. */
        record Failed(Tag tag, String error) implements Stage {}
    }

    RebootEscalation(NodeId self, Machine machine, LongSupplier bootNanos) {
        this.self = self;
        this.machine = machine;
        this.bootNanos = bootNanos;
    }

    /** Why this machine is about to reboot; empty when it is not. */
    Message reason() {
        return switch (stage) {
            case Stage.Announced announced -> announced.why();
            case Stage.Requested requested -> requested.why();
            case Stage.Idle _, Stage.Failed _ -> Message.EMPTY;
        };
    }

    List<Diagnostic> problems() {
        return problems;
    }

    /**
     * @param state what a majority has committed by now
     * @param isDelivered whether the alert with this reason has arrived
     */
    void tick(ClusterState state, Predicate<Message> isDelivered) throws InterruptedException {
        try {
            var spent = forgetOldReboots(state);
            var due = Reboots.due(state, self);
            var failing = Reboots.failing(state, self);
            due.keySet().stream().filter(spent::contains).forEach(failedAgain::add);
            failedAgain.retainAll(failing);
            due.keySet().removeAll(spent);
            stage = next(due, failing, spent, isDelivered);
            problems = findProblems();
        } catch (IOException e) {
            problems = List.of(Diagnostic.error(
                    Message.of(MessageId.REBOOT_UNAVAILABLE),
                    Message.of(e),
                    Message.of("repair or delete the file reboots in ark.node.state-dir")));
        }
    }

    private Stage next(
            SortedMap<Tag, Message> due, Set<Tag> failing, SortedSet<Tag> spent, Predicate<Message> isDelivered)
            throws IOException, InterruptedException {
        var now = bootNanos.getAsLong();
        return switch (stage) {
            case Stage.Idle idle -> {
                var first = due.firstEntry();
                yield first == null ? idle : new Stage.Announced(first.getKey(), first.getValue(), now);
            }
            case Stage.Announced announced when !failing.contains(announced.tag()) -> new Stage.Idle();
            case Stage.Announced announced -> {
                var mayReboot = isDelivered.test(announced.why()) || now - announced.atNanos() >= ALERT_WAIT.toNanos();
                yield mayReboot && due.containsKey(announced.tag()) ? reboot(announced, spent, failing) : announced;
            }
            case Stage.Requested requested -> requested;
            case Stage.Failed failed -> failing.contains(failed.tag()) ? failed : new Stage.Idle();
        };
    }

    /**
     * Reboots the machine, once for all that is failing. That is recorded first: a machine that cannot remember it would
     * reboot for ever.
     */
    private Stage reboot(Stage.Announced announced, SortedSet<Tag> spent, Set<Tag> failing)
            throws InterruptedException {
        var all = new TreeSet<>(spent);
        all.addAll(failing);
        try {
            remember(all);
            LOG.error("rebooting this machine: {}", announced.why());
            machine.reboot();
            return new Stage.Requested(announced.why());
        } catch (IOException e) {
            LOG.error("cannot reboot this machine: {}", e.getMessage());
            return new Stage.Failed(announced.tag(), String.valueOf(e.getMessage()));
        }
    }

    private SortedSet<Tag> forgetOldReboots(ClusterState state) throws IOException {
        if (rebootedFor == null) {
            rebootedFor = machine.rebootedFor();
        }
        var left = new TreeSet<>(rebootedFor);
        left.removeIf(tag -> isOver(state, tag));
        if (!left.equals(rebootedFor)) {
            remember(left);
        }
        return left;
    }

    private boolean isOver(ClusterState state, Tag tag) {
        if (!state.resources().containsKey(tag) || !state.anyWanted(Hierarchies.of(state, tag))) {
            inServiceSince.remove(tag);
            return true;
        }
        if (!Reboots.isInService(state, tag, self)) {
            inServiceSince.remove(tag);
            return false;
        }
        var now = bootNanos.getAsLong();
        return now - inServiceSince.computeIfAbsent(tag, _ -> now) >= STABLE.toNanos();
    }

    private void remember(SortedSet<Tag> tags) throws IOException {
        machine.rebootedFor(tags);
        rebootedFor = tags;
        inServiceSince.clear();
    }

    private List<Diagnostic> findProblems() {
        return switch (stage) {
            case Stage.Idle _ ->
                failedAgain.stream()
                        .map(tag -> Diagnostic.warning(
                                Message.of(MessageId.OUTAGE_AFTER_REBOOT, tag),
                                Message.of("this machine does not reboot a second time for it"),
                                Message.of("ark why {}", tag)))
                        .toList();
            case Stage.Announced announced ->
                List.of(Diagnostic.error(
                        Message.of(MessageId.REBOOT_PENDING),
                        announced.why(),
                        Message.of("to prevent it: ark resource set {} --policy reboot-after=off", announced.tag())));
            case Stage.Requested requested ->
                List.of(Diagnostic.error(
                        Message.of(MessageId.REBOOT_BEGUN),
                        requested.why(),
                        Message.of("wait; if it does not go down, reset the machine")));
            case Stage.Failed failed ->
                List.of(Diagnostic.error(
                        Message.of(MessageId.REBOOT_FAILED, failed.tag()),
                        Message.unstructured(failed.error()),
                        Message.of("reboot it yourself, and check ark.node.reboot-command")));
        };
    }
}
