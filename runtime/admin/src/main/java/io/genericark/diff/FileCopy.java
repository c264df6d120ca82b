package io.genericark.diff;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.diff.FileDifference.Aspect;
import io.genericark.diff.FileEntry.Gap;
import io.genericark.diff.FileEntry.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One step that makes a node's files equal to those of another.
 *
 * @param wanted the entry of the other node; of the kind {@code MISSING} for what has to go
 */
public record FileCopy(FileEntry wanted) {
    /**
     * The steps in their order: what has to go, the deepest first, and then each directory before its content. A file that only this node's
     * kit names stays, because the other node may have it, too. So does a program for another architecture.
     */
    public static List<FileCopy> plan(FileListing reference, FileListing found) {
        var differences = FileComparison.of(reference, found);
        var isSameArchitecture = reference.architecture().equals(found.architecture());
        var gone = differences.stream()
                .filter(each -> each.reference() == null && each.aspects().contains(Aspect.PRESENCE))
                .map(each -> FileEntry.of(each.path(), Kind.MISSING, each.isListed(), Gap.NONE));
        var written = differences.stream()
                .flatMap(each -> Stream.ofNullable(each.reference()))
                .filter(entry -> entry.gap() == Gap.NONE && (isSameArchitecture || entry.kind() != Kind.PROGRAM))
                .toList();
        var present = found.entries().stream()
                .filter(entry -> entry.kind() != Kind.MISSING)
                .map(FileEntry::path)
                .collect(Collectors.toSet());
        var parents = parents(written);
        var directories = reference.entries().stream()
                .filter(entry -> entry.kind() == Kind.DIRECTORY
                        && parents.contains(entry.path())
                        && !present.contains(entry.path()));
        var byPath = Comparator.comparing(FileEntry::path);
        return Stream.concat(
                        gone.sorted(byPath.reversed()),
                        Stream.concat(directories, written.stream()).distinct().sorted(byPath))
                .map(FileCopy::new)
                .toList();
    }

    /** Only a node on which the resource runs shows which files are right. */
    public static boolean isSource(ClusterState state, Tag tag, NodeId node) {
        return node.equals(state.placementOf(tag).owner())
                && state.statusOf(tag, node).state().inService();
    }

    private static Set<String> parents(List<FileEntry> entries) {
        return entries.stream()
                .flatMap(entry -> Stream.iterate(
                        entry.path(),
                        path -> !path.isEmpty(),
                        path -> path.substring(0, Math.max(0, path.lastIndexOf('/')))))
                .collect(Collectors.toSet());
    }
}
