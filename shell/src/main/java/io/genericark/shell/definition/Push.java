package io.genericark.shell.definition;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.rules.candidates.KitCompatibility;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A kit that the cluster distributes.
 *
 * @param to the nodes that get it; empty for all
 * @param helpers the files that it is distributed with, in addition to its own; relative to the scripts directory
 */
public record Push(SortedSet<NodeId> to, SortedSet<String> helpers) {
    public Push {
        to = Collections.unmodifiableSortedSet(new TreeSet<>(to));
        helpers = Collections.unmodifiableSortedSet(new TreeSet<>(helpers));
    }

    static Push of(PushedKit kit) {
        var helpers = new TreeSet<String>();
        kit.files().stream()
                .map(PushedFile::path)
                .filter(path ->
                        !KitCompatibility.baseName(path.split("/", 2)[0]).equals(kit.name()))
                .forEach(helpers::add);
        return new Push(kit.to(), helpers);
    }

    /** A copy without the removed nodes. If all were removed they stay, because an empty list would mean every node. */
    Push among(Set<NodeId> members) {
        var present = new TreeSet<>(to);
        present.retainAll(members);
        return present.isEmpty() ? this : new Push(present, helpers);
    }

    /** The command that distributes it from this node. Without contents: the node reads the files. */
    public Command.PushKit command(String name, NodeId from) {
        var files = Stream.concat(Stream.of(name), helpers.stream())
                .map(path -> new PushedFile(path, PushedFile.Mode.PLAIN, ""));
        return new Command.PushKit(name, from, to, files.toList());
    }

    /** True when this push has everything that the other one asks for. */
    boolean covers(Push asked) {
        return to.equals(asked.to) && asked.helpers.stream().allMatch(this::has);
    }

    /** Whether the push includes a helper, which may be a file or a directory. */
    private boolean has(String helper) {
        return helpers.stream().anyMatch(path -> path.equals(helper) || path.startsWith(helper + "/"));
    }
}
