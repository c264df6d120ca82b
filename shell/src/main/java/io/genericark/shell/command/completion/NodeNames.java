package io.genericark.shell.command.completion;

import io.genericark.core.NodeId;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Iterator;
import java.util.List;

/** The nodes of the cluster, for completion; none when the node does not answer. */
public final class NodeNames implements Iterable<String> {
    private final Ark ark;

    NodeNames(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        try {
            return ark.node().snapshot().state().nodes().keySet().stream()
                    .map(NodeId::value)
                    .iterator();
        } catch (CommandFailure unreachable) {
            return List.<String>of().iterator();
        }
    }
}
