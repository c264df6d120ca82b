package io.genericark.shell.command.completion;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import java.util.stream.Stream;

/** The tags of the cluster, and the names of its services. */
public final class TagNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        var state = ark.node().snapshot().state();
        return Stream.concat(state.resources().keySet().stream(), state.policies().rules().names().values().stream())
                .map(Tag::value)
                .distinct();
    }
}
