package io.genericark.shell.interactive;

import io.genericark.shell.line.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A line that ends in {@code > FILE} or {@code >> FILE}.
 *
 * @param command the line before that
 */
record Redirection(String command, Path file, StandardOpenOption mode) {
    /** Quoted text, or an escaped character. */
    static final String QUOTED = "\\$'(?:\\\\.|[^'\\\\])*+'|'[^']*+'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.";

    /** What is quoted, which is skipped, or the operator at the beginning of a word. */
    private static final Pattern PART = Pattern.compile(QUOTED + "|(?<=\\s)>>?");

    /**
     * Splits a line at its first unquoted {@code >} or {@code >>}; empty if it has none.
     *
     * @throws IllegalArgumentException when the operator is not followed by exactly one file
     */
    static Optional<Redirection> of(String line) {
        return PART.matcher(line)
                .results()
                .filter(part -> part.group().startsWith(">"))
                .findFirst()
                .map(operator -> {
                    var files = Words.of(line.substring(operator.end()));
                    if (files.size() != 1) {
                        throw new IllegalArgumentException("expected one file after '>', at the end of the line");
                    }
                    return new Redirection(
                            line.substring(0, operator.start()),
                            Path.of(files.getFirst()),
                            operator.group().equals(">")
                                    ? StandardOpenOption.TRUNCATE_EXISTING
                                    : StandardOpenOption.APPEND);
                });
    }

    void write(List<String> lines) throws IOException {
        Files.write(file, lines, StandardOpenOption.CREATE, StandardOpenOption.WRITE, mode);
    }
}
