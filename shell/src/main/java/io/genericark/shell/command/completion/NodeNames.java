package io.genericark.shell.command.completion;

import io.genericark.core.NodeId;
import io.genericark.shell.command.common.Ark;
import java.util.stream.Stream;

/** The nodes of the cluster. */
public final class NodeNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        return ark.node().snapshot().state().nodes().keySet().stream().map(NodeId::value);
    }
}
