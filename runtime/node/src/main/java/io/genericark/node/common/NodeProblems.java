package io.genericark.node.common;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.rules.ReportLimits;
import io.genericark.core.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All problems on this machine, collected from every part of the node that checks something and reported to the cluster: {@code ark status}
 * shows them on every node, and each is an alert after a minute. A {@link Diagnostic#note} is only shown. Thread-safe; {@link #report} never blocks.
 *
 * <p>Compares its list with the cluster's every two seconds, so that a lost proposal or a new incarnation does no harm.
 */
public final class NodeProblems {
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Consumer<Command> propose;
    private final TreeMap<String, List<Diagnostic>> bySource = new TreeMap<>();
    private final List<Supplier<List<Diagnostic>>> asked = new CopyOnWriteArrayList<>();
    private final List<Supplier<List<Diagnostic>>> unreplicated = new CopyOnWriteArrayList<>();
    private volatile Supplier<SortedSet<Tag>> strays = TreeSet::new;

    NodeProblems(NodeId self, Supplier<ClusterState> state, Consumer<Command> propose) {
        this.self = self;
        this.state = state;
        this.propose = propose;
    }

    /** Replaces the problems of one part of the node, named by {@code source}; an empty list when there are none. */
    public synchronized void report(String source, List<Diagnostic> problems) {
        bySource.put(source, List.copyOf(problems));
    }

    /** Registers a part of the node that is asked for its problems at each comparison; it must not block. */
    public void ask(Supplier<List<Diagnostic>> part) {
        asked.add(part);
    }

    /** Registers a source of problems that every node finds by itself, because the log may not carry them. */
    public void askUnreplicated(Supplier<List<Diagnostic>> part) {
        unreplicated.add(part);
    }

    /** Registers the part that knows which resources run here outside of the cluster; it must not block. */
    public void askStrays(Supplier<SortedSet<Tag>> part) {
        strays = part;
    }

    public List<Diagnostic> all() {
        return Stream.concat(unreplicated.stream().map(Supplier::get).flatMap(List::stream), replicated().stream())
                .toList();
    }

    private synchronized List<Diagnostic> replicated() {
        return Stream.concat(bySource.values().stream(), asked.stream().map(Supplier::get))
                .flatMap(List::stream)
                .distinct() // two checks may find the same
                .toList();
    }

    public void reportChanges() {
        var cluster = state.get();
        var node = cluster.nodes().get(self);
        var now = ReportLimits.fitting(replicated());
        var running = strays.get();

        if (node != null && !(node.problems().equals(now) && node.strays().equals(running))) {
            propose.accept(new Command.ReportNode(self, node.incarnation(), now, running, new TreeSet<>()));
        }
    }
}
