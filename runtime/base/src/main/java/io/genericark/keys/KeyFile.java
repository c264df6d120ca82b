package io.genericark.keys;

import io.genericark.process.FileAccess;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The file with the cluster keys: one key a line, the signing one first. Empty lines and lines that begin with {@code #} are ignored. A
 * key that a program has wrapped may span two lines.
 */
public final class KeyFile {
    /** The most keys in a file, which is more than any rotation needs. Each key costs a MAC for every datagram that is not genuine. */
    static final int MAX_KEYS = 8;

    private static final int MAX_BYTES = 64 * 1024;
    private static final Set<Integer> WRAPS = Set.of(64, 76);

    /** Words after another mark than {@code #}, or after an invisible character. As a key, they would let in whoever guesses them. */
    private static final Pattern OTHER_COMMENT = Pattern.compile("[^\\p{L}\\p{N}].*\\h.*");

    private KeyFile() {}

    /**
     * The keys in a file. Blocks on the disk.
     *
     * @throws IOException when it cannot be read or holds no usable key
     */
    public static List<ClusterKey> read(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("it is larger than " + MAX_BYTES + " bytes");
        }
        return parse(TextFile.read(file));
    }

    /** Rejects a file that users outside its owner and group may read, or that anyone but its owner may write. */
    public static void requirePrivate(Path file) throws IOException {
        Optional<String> open = FileAccess.CURRENT.rightsOfOthers(file);
        if (open.isPresent()) {
            throw new IOException("other users can read or write it: " + open.get());
        }
    }

    /** Why a file could not be used, as the end of a sentence about it. */
    public static String reason(IOException e) {
        return switch (e) {
            case NoSuchFileException missing -> "it does not exist";
            case AccessDeniedException denied -> "this user may not read it";
            default -> String.valueOf(e.getMessage());
        };
    }

    static List<ClusterKey> parse(String text) throws IOException {
        List<ClusterKey> keys = new ArrayList<>();
        int number = 0;
        int comment = 0;
        String before = "";
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            if (isRestOf(before, line)) {
                keys.set(keys.size() - 1, key(before + "\n" + line, number));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                keys.add(key(line, number));
                comment = OTHER_COMMENT.matcher(line).matches() ? number : comment;
            }
            before = line;
        }
        if (keys.isEmpty()) {
            throw new IOException("it holds no key");
        }
        if (comment > 0 && keys.size() > 1) {
            throw new IOException("line " + comment + " looks like a comment, but its first character is not #");
        }
        if (keys.size() > MAX_KEYS) {
            throw new IOException("it holds " + keys.size() + " keys, at most " + MAX_KEYS + " are accepted");
        }
        return List.copyOf(keys);
    }

    /** Whether a program such as {@code openssl rand -base64 64} or {@code base64} has wrapped one long key. */
    private static boolean isRestOf(String before, String line) {
        return WRAPS.contains(before.length())
                && !before.startsWith("#")
                && !line.isEmpty()
                && !line.startsWith("#")
                && line.length() < ClusterKey.MIN_CHARACTERS;
    }

    private static ClusterKey key(String line, int number) throws IOException {
        try {
            return ClusterKey.of(line);
        } catch (IllegalArgumentException e) {
            throw new IOException("line " + number + ": " + e.getMessage(), e);
        }
    }
}
