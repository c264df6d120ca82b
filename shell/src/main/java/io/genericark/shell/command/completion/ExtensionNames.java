package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import java.util.Arrays;
import java.util.stream.Stream;

/** Nodes as {@code NODE:}, behind those that the word has already, for completion. */
public final class ExtensionNames extends Completions {
    @Override
    protected Stream<String> names(Ark ark) {
        var done = ark.begun().substring(0, ark.begun().lastIndexOf(',') + 1);
        var there = Arrays.asList(done.split(":\\d*,", -1));
        return new NodeNames().names(ark).filter(node -> !there.contains(node)).map(node -> done + node + ":");
    }
}
