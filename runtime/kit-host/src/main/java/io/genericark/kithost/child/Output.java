package io.genericark.kithost.child;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The two files for a child's output. Files instead of pipes, because a daemon that keeps them open then blocks nothing and
 * survives the end of this process. They are kept for inspection until the next run with the same name, unless they are too
 * long.
 */
public record Output(Path out, Path err) {

    private static final int TAIL_BYTES = 16 * 1024;
    private static final int LONG_TAIL_BYTES = 1024 * 1024;
    static final long MAX_BYTES = 64L * 1024 * 1024;

    static Output named(Path directory, String name) {
        return new Output(directory.resolve(name + ".out"), directory.resolve(name + ".err"));
    }

    /** Deletes the files of an earlier run; a daemon of that run keeps writing to the deleted file. */
    static Output fresh(Path directory, String name) {
        try {
            PrivateDirectory.make(directory);
            Output output = named(directory, name);
            FileAccess.CURRENT.unlink(output.out);
            FileAccess.CURRENT.unlink(output.err);
            FileAccess.CURRENT.createFile(output.out, "rw-------");
            FileAccess.CURRENT.createFile(output.err, "rw-------");
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write the output of a script to " + directory + " (" + e
                            + "); check space and permissions of that directory",
                    e);
        }
    }

    /** Lets a program of another user open its output again, as {@code /dev/stderr}. No other process gets through the private directory. */
    Output openToItsWriters() throws IOException {
        FileAccess.CURRENT.setMode(out, "rw--w--w-");
        FileAccess.CURRENT.setMode(err, "rw--w--w-");
        return this;
    }

    boolean isTooLong() {
        return out.toFile().length() + err.toFile().length() > MAX_BYTES;
    }

    ChildResult result(ChildResult.Ending ending, Process process, Collection<String> secrets) {
        int exitCode = process.isAlive() ? -1 : process.exitValue();
        String said = tail(out, secrets);
        String longOut = out.toFile().length() > TAIL_BYTES ? tail(out, secrets, LONG_TAIL_BYTES) : said;
        return new ChildResult(ending, exitCode, said, tail(err, secrets), longOut);
    }

    /** Deletes the files; processes that have opened them can still use them. */
    void forget() {
        var _ = out.toFile().delete();
        var _ = err.toFile().delete();
    }

    /** The last part of a file, which never begins in the middle of a secret. */
    public static String tail(Path file, Collection<String> secrets) {
        return tail(file, secrets, TAIL_BYTES);
    }

    private static String tail(Path file, Collection<String> secrets, int mostBytes) {
        try (RandomAccessFile reader = new RandomAccessFile(file.toFile(), "r")) {
            long length = reader.length();
            long from = Math.max(0, length - mostBytes);
            byte[] bytes = new byte[(int) (length - from)];
            reader.seek(from);
            reader.readFully(bytes);
            String text = new String(bytes, StandardCharsets.UTF_8);
            return from == 0 ? text : withoutRest(text, secrets);
        } catch (IOException e) {
            return "";
        }
    }

    private static String withoutRest(String cut, Collection<String> secrets) {
        String text = cut.replaceFirst("^\uFFFD+", ""); // the cut may also split a character
        return secrets.stream()
                .flatMap(secret -> IntStream.range(1, secret.length()).mapToObj(secret::substring))
                .filter(text::startsWith)
                .max(Comparator.comparingInt(String::length))
                .map(rest -> text.substring(rest.length()))
                .orElse(text);
    }
}
