package io.genericark.kitclient.protocol;

import io.genericark.api.KitContext;
import io.genericark.process.Account;
import io.genericark.process.ProcessMarker;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** A context whose action has a mark, which all processes of the action carry. */
public interface MarkedContext extends KitContext {

    /** The mark; unique on this machine. */
    ProcessMarker runMark();

    /** The mark of this kit-host and everything that it starts; empty in a process that was not started by a node. */
    static Optional<ProcessMarker> nodeMark() {
        return Optional.ofNullable(System.getenv("ARK_GUARD"))
                .filter(value -> !value.isEmpty())
                .map(value -> new ProcessMarker("ARK_GUARD", value));
    }

    /** Adds the mark of this node, because another node on this machine may use the same mark. This also makes a search faster. */
    static Set<ProcessMarker> onThisNode(ProcessMarker mark) {
        Set<ProcessMarker> marks = new HashSet<>(Set.of(mark));
        nodeMark().ifPresent(marks::add);
        return marks;
    }

    /** All marks of an action's processes. With that of the resource, a search skips the groups of all others. */
    static Set<ProcessMarker> ofAction(String tag, ProcessMarker run) {
        return ofAction(nodeMark(), tag, run);
    }

    /** As {@link #ofAction(String, ProcessMarker)}, for a process that is not the node's kit-host. */
    static Set<ProcessMarker> ofAction(Optional<ProcessMarker> node, String tag, ProcessMarker run) {
        Set<ProcessMarker> marks = new HashSet<>(Set.of(run, new ProcessMarker("ARK_TAG", tag)));
        node.ifPresent(marks::add);
        return marks;
    }

    /** Notes that the action has left a process running, which writes to these files. */
    default void leftProcess(List<Path> outputFiles) {}

    /** Returns true if the kit-host keeps what a daemon prints to these files from now on, so that the action need not log it. */
    default boolean tryFollowing(List<Path> outputFiles) {
        return false;
    }

    /** The user that the kit declares for its programs. */
    default Optional<Account> account() {
        return Optional.empty();
    }

    /** The secret parameters by name, each with the file that contains its value. */
    default Map<String, Path> secretParameters() {
        return Map.of();
    }

    /** The {@link #secretParameters()} of any context; empty if it is not a marked one. */
    static Map<String, Path> secretParameters(KitContext ctx) {
        return ctx instanceof MarkedContext marked ? marked.secretParameters() : Map.of();
    }

    /** The mark of a kit-host's action, by which the node kills its processes when the kit-host has died. */
    static ProcessMarker runMark(String hostId, long actionId) {
        return new ProcessMarker("ARK_RUN", hostId + "." + actionId);
    }

    /** The mark of shared processes that an action of this resource has started. Unlike its other processes, they outlive its remove. */
    static ProcessMarker sharedMark(String tag) {
        return new ProcessMarker("ARK_SHARED_BY", tag);
    }

    /** The mark of the processes that keep the output of daemons. They belong to no resource, and outlast their kit-host. */
    static ProcessMarker keeperMark() {
        return new ProcessMarker("ARK_RUN", "keeper");
    }

    /** The mark of processes that a kit-host starts outside of actions. */
    static ProcessMarker hostMark(String hostId) {
        return new ProcessMarker("ARK_RUN", hostId);
    }

    /** The mark of a context; a new one when the context has none. */
    static ProcessMarker of(KitContext ctx) {
        return ctx instanceof MarkedContext marked
                ? marked.runMark()
                : new ProcessMarker("ARK_RUN", UUID.randomUUID().toString());
    }
}
