package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import java.util.stream.Stream;

/** Tags and nodes together, for completion. */
public final class TagAndNodeNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        return Stream.concat(new TagNames().names(ark), new NodeNames().names(ark));
    }
}
