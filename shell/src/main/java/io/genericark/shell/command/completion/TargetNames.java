package io.genericark.shell.command.completion;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The nodes that the resource of the line is extended to, without its owner, for completion; none when the node does not answer. */
public final class TargetNames implements Iterable<String> {
    private final Ark ark;

    TargetNames(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        try {
            var state = ark.node().snapshot().state();
            var nodes = new TreeSet<>(state.nodes().keySet());
            ark.typed().stream()
                    .dropWhile(word -> !word.equals("switchover") && !word.equals("move"))
                    .skip(1)
                    .filter(word -> !word.isBlank())
                    .flatMap(word -> Stream.ofNullable(state.resources().get(new Tag(word))))
                    .findFirst()
                    .ifPresent(resource -> nodes.removeIf(node -> !resource.priorities()
                                    .containsKey(node)
                            || node.equals(state.placementOf(resource.tag()).owner())));
            return nodes.stream().map(NodeId::value).iterator();
        } catch (CommandFailure unreachable) {
            return List.<String>of().iterator();
        }
    }
}
