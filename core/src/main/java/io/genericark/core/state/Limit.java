package io.genericark.core.state;

import io.genericark.core.Message;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The limits of what operators put into the state, which every node must hold in a small heap. They judge the state after a command, not the
 * command, and only what the command has made larger: deleting and shrinking work at any size. {@code ReportLimits} bounds what nodes report.
 * Replicas decide by them, so a change needs a {@link Feature}.
 */
public enum Limit {
    RESOURCES(1_000, state -> state.resources().size()),
    EXTENSIONS(4_000, StateSize::extensions),
    DEPENDENCIES(3_000, state -> state.dependencies().size()),
    NODES(16, StateSize::nodes),
    DRILLED(100, StateSize::drilled),
    /** A resource must fit into one log entry, and the settings of fencing twice. */
    ONE_RESOURCE(64 * 1024, StateSize::largestResource),
    FENCING(64 * 1024, StateSize::fencing),
    DEFINITION(1024 * 1024, StateSize::definition);

    private final long most;

    @SuppressWarnings("ImmutableEnumChecker") // a pure function
    private final ToLongFunction<ClusterState> measure;

    Limit(long most, ToLongFunction<ClusterState> measure) {
        this.most = most;
        this.measure = measure;
    }

    public long most() {
        return most;
    }

    public long usedIn(ClusterState state) {
        return measure.applyAsLong(state);
    }

    /** Why an operator's command must not lead from one state to the other; empty when it may. */
    public static Optional<Message> refusal(ClusterState before, ClusterState after) {
        return Stream.of(values()).flatMap(limit -> limit.excess(before, after)).findFirst();
    }

    private Stream<Message> excess(ClusterState before, ClusterState after) {
        var used = usedIn(after);
        // shrinking a resource that runs frees nothing until its next restore
        var held = this == DEFINITION ? used + StateSize.earlierParameters(after) : used;
        return held > most && used > usedIn(before)
                ? Stream.of(Message.of(
                        "the cluster would be over a limit: {}. Nothing was changed. Next: {}",
                        describe(held),
                        advice(after)))
                : Stream.empty();
    }

    /** Describes the amount in use and the limit. */
    public Message describe(long used) {
        var amount = switch (this) {
            case RESOURCES -> Message.of("{} resources", used);
            case EXTENSIONS -> Message.of("{} extensions of resources to nodes", used);
            case DEPENDENCIES -> Message.of("{} dependencies", used);
            case NODES -> Message.of("{} nodes", used);
            case DRILLED -> Message.of("{} resources with an open or failed drill", used);
            case ONE_RESOURCE -> Message.of("{} bytes in one resource", used);
            case FENCING -> Message.of("{} bytes in the settings of fencing", used);
            case DEFINITION -> Message.of("{} bytes in its definition", used);
        };
        return Message.of("{}, and at most {} are allowed", amount, most);
    }

    /** How to get below the limit. */
    public Message advice(ClusterState state) {
        return switch (this) {
            case RESOURCES -> Message.of("ark resource delete TAG");
            case EXTENSIONS -> Message.of("ark resource unextend TAG NODE");
            case DEPENDENCIES -> Message.of("ark resource undepend PARENT CHILD");
            case NODES -> Message.of("ark node remove NODE");
            case DRILLED -> Message.of("ark resource clear TAG");
            case FENCING -> Message.of("keep long values in files, and pass their paths");
            case ONE_RESOURCE, DEFINITION ->
                Message.of(
                        "keep long values in files and pass their paths, or delete resources; the largest is {}",
                        StateSize.largest(state));
        };
    }
}
