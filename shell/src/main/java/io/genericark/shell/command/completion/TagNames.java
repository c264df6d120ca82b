package io.genericark.shell.command.completion;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import java.util.stream.Stream;

/** The tags of the cluster. */
public final class TagNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        return ark.node().snapshot().state().resources().keySet().stream().map(Tag::value);
    }
}
