package io.genericark.node;

import io.genericark.admin.DisruptionBudget;
import io.genericark.admin.NodeReport;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.node.common.Ports;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Machines that reboot at the same time, for example after an automatic update, do so one after the other: a node whose machine reboots goes
 * on while the others would lose quorum without it, for a limited time.
 *
 * <pre>
 * another node is away         it waits, and keeps its services
 * both begin in one instant    both hand over their services, and the later one keeps its vote until the first is back
 * </pre>
 *
 * <p>Thread-safe; does not block.
 */
final class RebootTurn implements Ports.Log {
    /** Machines that reboot by the clock do so in the same second: each begins this much later than the one before. */
    private static final Duration APART = Duration.ofSeconds(1);

    /** The time that a node which has just come back gets before it is expected to take services. */
    private static final Duration SETTLING = Duration.ofSeconds(10);

    private final NodeId self;
    private final Ports.Log log;
    private final Supplier<ArkNode.Snapshot> node;
    private final LongSupplier bootNanos;
    private volatile long notBeforeNanos;
    private volatile long untilNanos;

    RebootTurn(NodeId self, Ports.Log log, Supplier<ArkNode.Snapshot> node, LongSupplier bootNanos) {
        this.self = self;
        this.log = log;
        this.node = node;
        this.bootNanos = bootNanos;
    }

    /** Starts this machine's wait for its turn to reboot, which lasts at most {@code longest}. Nodes are staggered in name order. */
    void begin(Duration longest) {
        var now = bootNanos.getAsLong();
        var position = node.get().state().nodes().headMap(self).size();
        notBeforeNanos = now + APART.multipliedBy(position).toNanos();
        untilNanos = now + longest.toNanos();
    }

    /** What this node waits for; empty when it may stop. */
    Optional<String> waitsFor() {
        var now = bootNanos.getAsLong();
        if (now >= untilNanos) {
            return Optional.empty();
        }
        var seen = node.get();
        if (seen.report().quorum() == NodeReport.Quorum.NO) {
            return Optional.empty(); // nobody is helped by waiting
        }
        return switch (new DisruptionBudget(seen.state(), seen.report()).of(self)) {
            case DisruptionBudget.Now _, DisruptionBudget.Never _ ->
                now < notBeforeNanos ? Optional.of("the other nodes settle") : Optional.empty();
            case DisruptionBudget.Later later -> {
                notBeforeNanos = now + SETTLING.toNanos();
                yield Optional.of(later.why().text());
            }
        };
    }

    /**
     * Passes a command on, but holds back the one that ends this node's vote until it may reboot. The core keeps proposing
     * that command.
     */
    @Override
    public void propose(Command command) {
        if (!(command instanceof Command.Leave) || waitsFor().isEmpty()) {
            log.propose(command);
        }
    }
}
