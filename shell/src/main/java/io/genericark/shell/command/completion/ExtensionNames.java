package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import java.util.Arrays;
import java.util.Iterator;
import java.util.stream.StreamSupport;

/** Nodes as {@code NODE:}, behind those that the word has already, for completion. */
public final class ExtensionNames implements Iterable<String> {
    private final Ark ark;

    ExtensionNames(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Iterator<String> iterator() {
        var done = ark.begun().substring(0, ark.begun().lastIndexOf(',') + 1);
        var there = Arrays.asList(done.split(":\\d*,", -1));
        return StreamSupport.stream(new NodeNames(ark).spliterator(), false)
                .filter(node -> !there.contains(node))
                .map(node -> done + node + ":")
                .iterator();
    }
}
