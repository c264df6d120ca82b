package io.genericark.core.kit;

import io.genericark.core.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates the names, paths and sizes of a kit that is to be pushed. Checked before a push is accepted, and again by each node before it
 * writes: a path never leaves the scripts directory, and the state stays small enough for the log and its snapshots.
 */
public final class PushRules {
    /** The most bytes that the files of one kit may have; in Base64 that is below the largest command of the log. */
    public static final int LARGEST_KIT = 188 * 1024;

    /** The most bytes that the files of one kit may have in the replay of a log at format level 8. */
    public static final int PREVIOUS_LARGEST_KIT = 160 * 1024;

    /** The most bytes that the files of one kit may have in the replay of an older log. */
    public static final int EARLIER_LARGEST_KIT = 128 * 1024;

    /** The most bytes that all pushed kits may have together: every snapshot contains them, and every node has them in memory. */
    public static final int LARGEST_SUM = 1024 * 1024;

    /** The most files that one kit may have. */
    public static final int MOST_FILES = 100;

    private static final int DEEPEST = 4;
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9._-]{0,99}";

    private PushRules() {}

    /** Why these files cannot be pushed as this kit, or null when they can. */
    public static @Nullable Message problem(String kit, List<PushedFile> files) {
        return problem(kit, files, LARGEST_KIT);
    }

    /** Why these files cannot be pushed as a kit of at most {@code mostBytes}; null if they can. */
    public static @Nullable Message problem(String kit, List<PushedFile> files, int mostBytes) {
        if (!kit.matches(NAME)) {
            return Message.of("'{}' is not a kit name: letters, digits, '.', '_' and '-'", kit);
        }
        if (files.isEmpty() || files.size() > MOST_FILES) {
            return Message.of("kit {} has {} files; between 1 and {} can be pushed", kit, files.size(), MOST_FILES);
        }
        if (files.stream().map(PushedFile::path).distinct().count() != files.size()) {
            return Message.of("a file of kit {} is listed twice", kit);
        }
        for (var file : files) {
            if (!isInside(file.path())) {
                return Message.of(
                        "'{}' cannot be pushed: a path is relative to the scripts directory, at most {} names deep,"
                                + " each of letters, digits, '.', '_' and '-', none beginning with '.'",
                        file.path(),
                        DEEPEST);
            }
        }
        var bytes = files.stream().mapToLong(PushedFile::bytes).sum();
        return bytes > mostBytes
                ? Message.of(
                        "kit {} has {} bytes; at most {} can be pushed. Copy larger files by other means",
                        kit,
                        bytes,
                        mostBytes)
                : null;
    }

    private static boolean isInside(String path) {
        var names = List.of(path.split("/", -1));
        return names.size() <= DEEPEST && names.stream().allMatch(n -> n.matches(NAME));
    }
}
