package io.genericark.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An {@code ark} command in a code block of the documentation, except for those that the launcher runs itself.
 *
 * @param page the file that has it
 * @param words after {@code ark}
 */
record PageCommand(Path page, List<String> words) {
    private static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
    private static final List<String> OF_THE_LAUNCHER = List.of("agent", "demo", "aws-sim", "benchmark");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```[a-z]*$(.*?)^ *```$");

    /** A shell's operators, a comment, a prompt, or the next column. */
    private static final Pattern BETWEEN = Pattern.compile("&&|[;|<>&#()]| {2,}|^\\$ ");

    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");

    static List<PageCommand> all() throws IOException {
        List<PageCommand> all = new ArrayList<>();
        for (String page : List.of("README.md", "docs")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(page))) {
                files.filter(file -> file.toString().endsWith(".md"))
                        .flatMap(PageCommand::of)
                        .forEach(all::add);
            }
        }
        return all;
    }

    private static Stream<PageCommand> of(Path page) {
        try {
            return BLOCK.matcher(Files.readString(page))
                    .results()
                    .flatMap(block -> Objects.requireNonNull(block.group(1))
                            .replace("\\\n", "")
                            .lines())
                    .flatMap(BETWEEN::splitAsStream)
                    .map(String::strip)
                    .filter(command -> command.matches("(\\./)?ark \\S.*"))
                    .map(command -> WORD.matcher(command)
                            .results()
                            .map(MatchResult::group)
                            .skip(1)
                            .map(word -> word.replaceAll("^(['\"])(.*)\\1$", "$2"))
                            .toList())
                    .filter(words -> !OF_THE_LAUNCHER.contains(words.getFirst()))
                    .map(words -> new PageCommand(ROOT.relativize(page), words));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
