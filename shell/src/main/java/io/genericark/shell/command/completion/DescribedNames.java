package io.genericark.shell.command.completion;

import java.util.Iterator;
import java.util.Map;

/** Names that Tab shows with a description. */
public interface DescribedNames extends Iterable<String> {
    /** Each name with its description, which may be empty. */
    Map<String, String> described();

    @Override
    default Iterator<String> iterator() {
        return described().keySet().iterator();
    }
}
