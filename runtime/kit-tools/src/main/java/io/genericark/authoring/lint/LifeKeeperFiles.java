package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.LifeKeeperLayout;
import io.genericark.text.SourceCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the paths below {@code /opt/LifeKeeper} that a script uses, and that will be missing once LifeKeeper is gone. Reads files. */
final class LifeKeeperFiles {
    private static final String ROOT = "/opt/LifeKeeper";
    private static final Pattern DOCUMENT = Pattern.compile("(?i)readme.*|.*\\.(md|txt)");

    /** The root, also as a variable of a shell or Perl, and the names below it as far as they are literal. */
    private static final Pattern PATH = Pattern.compile("(?:" + ROOT
            + "|\\$LKROOT|\\$\\{LKROOT[^}]*}|\\$ENV\\{['\"]?LKROOT['\"]?})\"?((?:/+[\\w.+-]++(?![$*?\\[]))+)");

    private LifeKeeperFiles() {}

    static List<LintFinding> findings(Path kit) {
        List<LintFinding> findings = new ArrayList<>();
        for (Path file : files(kit)) {
            List<String> lines = lines(file);
            for (int i = 0; i < lines.size(); i++) {
                int number = i + 1;
                PATH.matcher(lines.get(i))
                        .results()
                        .map(LifeKeeperFiles::relative)
                        .filter(path -> !willExist(path))
                        .forEach(path -> findings.add(LintFinding.warning(
                                file.toString(),
                                number,
                                ROOT + "/" + path + " is a path that ark does not provide",
                                "change the script, or put your own file at STATE-DIR/lifekeeper/" + path
                                        + " on each node")));
            }
        }
        return findings;
    }

    private static String relative(MatchResult found) {
        return String.valueOf(found.group(1)).replaceAll("/+", "/").substring(1);
    }

    /**
     * Whether a script will find this path. A file of this machine counts only in ark's directory, not in an installation
     * of LifeKeeper.
     */
    private static boolean willExist(String path) {
        return LifeKeeperLayout.has(path)
                || path.equals(LifeKeeperLayout.USERS_MODULES)
                || (Files.exists(Path.of(ROOT, LifeKeeperLayout.DEFINITIONS)) && Files.exists(Path.of(ROOT, path)));
    }

    private static List<Path> files(Path kit) {
        try (Stream<Path> files = Files.walk(kit.toRealPath())) {
            Path real = kit.toRealPath();
            return files.filter(Files::isRegularFile)
                    .filter(file -> !DOCUMENT.matcher(String.valueOf(file.getFileName()))
                            .matches())
                    .map(file -> kit.resolve(real.relativize(file)))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of(); // ExecutableFiles reports it
        }
    }

    /** A script's lines of code, and its first line if that names an interpreter. Empty for a compiled program. */
    private static List<String> lines(Path file) {
        try (BufferedReader text = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            SourceCode code = SourceCode.read(file);
            if (code.language() == SourceCode.Language.COMPILED) {
                return List.of();
            }
            String first = Objects.requireNonNullElse(text.readLine(), "");
            return first.startsWith("#!")
                    ? Stream.concat(Stream.of(first), code.statements().lines().skip(1))
                            .toList()
                    : code.statements().lines().toList();
        } catch (IOException unreadable) {
            return List.of(); // ExecutableFiles reports it
        }
    }
}
