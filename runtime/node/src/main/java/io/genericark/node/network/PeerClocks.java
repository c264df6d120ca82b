package io.genericark.node.network;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Compares this node's wall clock with those of its peers once a minute, and warns if it differs from most of them. Of two nodes, both
 * warn. For one thread, which it blocks; any thread may ask for {@link #problems}.
 */
final class PeerClocks {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    static final int ROUNDS_PER_COMPARISON = 12;

    private static final long TOLERANCE_MILLIS = 60_000;

    private final Supplier<List<NodeId>> peers;
    private final Function<NodeId, Optional<Long>> theirMillis;
    private final LongSupplier ownMillis;
    private volatile List<Diagnostic> problems = List.of();
    private long round;

    /** @param theirMillis asks a peer for its clock; empty without an answer */
    PeerClocks(Supplier<List<NodeId>> peers, Function<NodeId, Optional<Long>> theirMillis, LongSupplier ownMillis) {
        this.peers = peers;
        this.theirMillis = theirMillis;
        this.ownMillis = ownMillis;
    }

    void tick() {
        if (++round % ROUNDS_PER_COMPARISON == 0) {
            compare();
        }
    }

    /** A peer has read its clock between the question and the answer, however long that took. Silence ends no warning. */
    private void compare() {
        var asked = peers.get();
        var differing = new ArrayList<NodeId>();
        var answers = 0;
        for (var peer : asked) {
            var before = ownMillis.getAsLong();
            var theirs = theirMillis.apply(peer);
            if (theirs.isPresent()) {
                answers++;
                if (theirs.get() < before - TOLERANCE_MILLIS
                        || theirs.get() > ownMillis.getAsLong() + TOLERANCE_MILLIS) {
                    differing.add(peer);
                }
            }
        }
        if (answers > 0 || asked.isEmpty()) {
            problems = 2 * differing.size() > answers ? List.of(warning(differing)) : List.of();
        }
    }

    private static Diagnostic warning(List<NodeId> differing) {
        return Diagnostic.warning(
                Message.of(MessageId.CLOCK_DIFFERS, Message.words(differing)),
                Message.of("times in the history and the reports may be wrong"),
                Message.of("compare date on the nodes, and start a time service where it is wrong"));
    }

    List<Diagnostic> problems() {
        return problems;
    }
}
