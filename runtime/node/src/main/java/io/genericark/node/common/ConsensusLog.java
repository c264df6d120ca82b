package io.genericark.node.common;

import io.genericark.codec.Codec;
import io.genericark.codec.SubmitResult;
import io.genericark.consensus.ConsensusView;
import io.genericark.consensus.RaftRole;
import io.genericark.consensus.RatisConsensus;
import io.genericark.consensus.SubmitException;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Submission;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits commands of the node and of administrators to the replicated log, once there is one. Thread-safe; never blocks.
 *
 * <p>The node's own proposals need no answer: the core repeats them until the state shows the change.
 */
public final class ConsensusLog implements Ports.Log, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConsensusLog.class);
    private static final Duration PROPOSAL = Duration.ofSeconds(2);
    private static final ConsensusView NO_CLUSTER =
            new ConsensusView(RaftRole.FOLLOWER, Optional.empty(), 0, -1, -1, List.of());

    private final String self;
    private final Ports.Clocks clocks;
    private final Function<Command, Optional<Message>> refusal;
    private final IntSupplier formatLevel;
    private final Map<Class<?>, Diagnostic> tooLong = new ConcurrentHashMap<>();
    private volatile @Nullable RatisConsensus consensus;
    private volatile UnaryOperator<byte[]> answers = question -> {
        throw new IllegalStateException("the node is starting");
    };
    private boolean closed;

    /** @param refusal why a command must not be written to the log now; empty when it may */
    public ConsensusLog(
            String self, Ports.Clocks clocks, Function<Command, Optional<Message>> refusal, IntSupplier formatLevel) {
        this.self = self;
        this.clocks = clocks;
        this.refusal = refusal;
        this.formatLevel = formatLevel;
    }

    /** Sets the consensus log once this node has one. It is closed when this object is closed. */
    public synchronized void begin(RatisConsensus begun) throws IOException {
        begun.answerWith(question -> answers.apply(question));
        consensus = begun;
        if (closed) {
            begun.close();
        }
    }

    /** The consensus log; empty until this node has one. */
    public Optional<RatisConsensus> consensus() {
        return Optional.ofNullable(consensus);
    }

    /** Sets the function that answers when other nodes {@link #ask} this one. */
    public void answerWith(UnaryOperator<byte[]> next) {
        answers = next;
    }

    /** Asks another node, which answers by itself. Blocks for a short time. */
    public byte[] ask(NodeId node, byte[] question) throws IOException {
        var log = consensus;
        if (log == null) {
            throw new IOException("this node is not in a cluster yet");
        }
        return log.ask(new PeerId(node.value()), question);
    }

    public ConsensusView view() {
        return consensus().map(RatisConsensus::view).orElse(NO_CLUSTER);
    }

    @Override
    public void propose(Command command) {
        var _ = submit(command, self, PROPOSAL).whenComplete((outcome, lost) -> {
            if (lost == null) {
                tooLong.remove(command.getClass());
            } else if (lost.getCause() instanceof SubmitException.TooLong e) {
                var problem = tooLong(command, e);
                if (tooLong.put(command.getClass(), problem) == null) {
                    LOG.error("{}", problem.sentence());
                }
            }
        });
    }

    private static Diagnostic tooLong(Command command, SubmitException.TooLong e) {
        return command instanceof Command.ReportKits
                ? Diagnostic.warning(
                        Message.of(MessageId.TOO_MANY_KITS),
                        Message.of(
                                "the list is too long, so they do not know which kits this node has: {}",
                                Message.of(e)),
                        Message.of("keep only kits in ark.scripts-dir; move other programs elsewhere"))
                : Diagnostic.warning(
                        Message.of(MessageId.REPORT_TOO_LONG),
                        Message.of("{} is too long: {}", command.getClass().getSimpleName(), Message.of(e)),
                        Message.of("see the log of this node"));
    }

    /** A problem for each proposal of this node that is too long for the log. */
    public List<Diagnostic> problems() {
        return List.copyOf(tooLong.values());
    }

    /**
     * Submits a command.
     *
     * @param by the user or node that submits it, for the record
     * @return the result, with index 0 when the command was not written to the log; fails with a {@link SubmitException} when it is not known
     */
    public CompletableFuture<SubmitResult> submit(Command command, String by, Duration giveUpAfter) {
        var log = consensus;
        if (log == null) {
            return CompletableFuture.failedFuture(
                    new SubmitException.NoQuorum("this node is not in a cluster yet. Next: ark status"));
        }
        var refused = refusal.apply(command);
        if (refused.isPresent()) {
            return CompletableFuture.completedFuture(
                    new SubmitResult.Refused(0, new Rejection(Rejection.Kind.REFUSED, refused.get())));
        }
        var bytes = Codec.encode(new Submission(command, by, clocks.wallMillis()), formatLevel.getAsInt());
        return log.submit(bytes, giveUpAfter).thenApply(Codec::decodeOutcome);
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        var log = consensus;
        if (log != null) {
            log.close();
        }
    }
}
