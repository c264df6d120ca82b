package io.genericark.shell.command.history;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import org.jspecify.annotations.Nullable;

/** The resource and the node whose past a command shows; null for all. Pure. */
record Subject(@Nullable Tag tag, @Nullable NodeId node) {
    /** Adds the command's argument to its options. As in {@code ark why}, it names a node unless a resource has that name. */
    Subject with(@Nullable Tag argument, ClusterSnapshot snapshot) {
        if (argument == null) {
            return this;
        }
        var state = snapshot.state();
        var asNode = new NodeId(argument.value());
        return state.nodes().containsKey(asNode) && !state.knows(argument)
                ? new Subject(tag, once(asNode, node))
                : new Subject(once(argument, tag), node);
    }

    /** The name that is given as an argument, as an option, or as both. */
    static <T> @Nullable T once(@Nullable T argument, @Nullable T option) {
        if (argument != null && option != null && !argument.equals(option)) {
            throw Exit.USAGE.failure("both {} and {} are given. Next: name one of them", argument, option);
        }
        return argument == null ? option : argument;
    }
}
