package io.genericark.shell.command.completion;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Iterator;
import java.util.List;

/** The tags of the cluster, for completion; none when the node does not answer. */
public final class TagNames implements Iterable<String> {
    private final Ark ark;

    TagNames(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        try {
            return ark.node().snapshot().state().resources().keySet().stream()
                    .map(Tag::value)
                    .iterator();
        } catch (CommandFailure unreachable) {
            return List.<String>of().iterator();
        }
    }
}
