package io.genericark.shell.session;

import io.genericark.core.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * The answers of several nodes to the same question. All are asked at once, so that one that does not answer delays no other.
 *
 * @param missing the nodes that did not answer, with the reason
 */
public record EachNode<T>(SortedMap<NodeId, T> answers, SortedMap<NodeId, CommandFailure> missing) {
    /** @param question throws a {@link CommandFailure} when the node does not answer */
    public static <T> EachNode<T> ask(Collection<NodeId> nodes, Function<NodeId, T> question)
            throws InterruptedException {
        var answers = new ConcurrentSkipListMap<NodeId, T>();
        var missing = new ConcurrentSkipListMap<NodeId, CommandFailure>();
        for (var thread : start(nodes, question, answers, missing)) {
            thread.join();
        }
        return new EachNode<>(Collections.unmodifiableSortedMap(answers), Collections.unmodifiableSortedMap(missing));
    }

    /** These answers, unless the user may not ask this question. */
    public EachNode<T> permitted() {
        for (var failure : missing.values()) {
            if (failure.exit() == Exit.NOT_PERMITTED) {
                throw failure;
            }
        }
        return this;
    }

    /** The answers to questions that are on their way. */
    interface Answers<T> {
        /** Returns those that have arrived when the time is over. */
        Map<NodeId, T> await() throws InterruptedException;
    }

    /** Asks all nodes at once, which have this time from now to answer. */
    static <T> Answers<T> askAhead(Duration longest, Collection<NodeId> nodes, Function<NodeId, T> question) {
        var answers = new ConcurrentHashMap<NodeId, T>();
        var end = System.nanoTime() + longest.toNanos();
        var threads = start(nodes, question, answers, new ConcurrentHashMap<>());
        return () -> {
            for (var thread : threads) {
                if (!thread.join(Duration.ofNanos(end - System.nanoTime()))) {
                    thread.interrupt();
                }
            }
            return Map.copyOf(answers);
        };
    }

    private static <T> List<Thread> start(
            Collection<NodeId> nodes,
            Function<NodeId, T> question,
            Map<NodeId, T> answers,
            Map<NodeId, CommandFailure> missing) {
        return nodes.stream()
                .map(node -> Thread.ofVirtual().start(() -> {
                    try {
                        answers.put(node, question.apply(node));
                    } catch (CommandFailure e) {
                        missing.put(node, e);
                    } catch (RuntimeException e) {
                        missing.put(node, Exit.FAILED.failure("cannot read the answer of {}: {}", node, e));
                    }
                }))
                .toList();
    }
}
