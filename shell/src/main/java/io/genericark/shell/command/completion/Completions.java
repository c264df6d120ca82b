package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.CommandFailure;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names that Tab offers; none when the node does not answer. */
public abstract class Completions implements Iterable<String> {
    private @Nullable Ark ark;

    /** The names for the line that is being completed. */
    protected abstract Stream<String> names(Ark ark);

    /** Called once, when the grammar is built. */
    public final void bind(Ark root) {
        ark = root;
    }

    @Override
    public final Iterator<String> iterator() {
        try {
            return names(Objects.requireNonNull(ark, "not part of a command line"))
                    .iterator();
        } catch (CommandFailure unreachable) {
            return Collections.emptyIterator();
        }
    }
}
