package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.Python;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds what the sandbox refuses in a Python kit that does not ask for the system's interpreter. Pure. */
final class SandboxedPython {
    private record Use(Pattern pattern, String of, String instead) {}

    private static final String IMPORT = "^\\s*(?:from\\s+|import\\s+(?:[\\w.]+\\s*,\\s*)*)";
    private static final List<Use> USES = List.of(
            use(
                    IMPORT
                            + "(?:glob|shutil|tempfile|fcntl)\\b|(?<![\\w.])(?<!def )open\\(|\\bos\\.path\\.(?:l?exists|is(?:file|dir|link|mount)|get(?:size|mtime))\\b"
                            + "|\\bos\\.(?:l?stat|access|listdir|scandir|walk|mkdir|makedirs|remove|unlink|rename|replace|chmod|chown)\\b"
                            + "|\\.(?:(?:exists|is_file|is_dir|iterdir)\\(\\)|(?:read|write)_(?:text|bytes)\\()",
                    "files",
                    "ctx.exists, ctx.list_dir, ctx.read_file or ctx.write_file"),
            use(
                    IMPORT + "(?:socket|ssl|http\\.client|urllib\\.request|urllib3|requests|smtplib)\\b",
                    "the network",
                    "ctx.tcp_connect, ctx.http or ctx.dns"),
            use(
                    IMPORT
                            + "(?:subprocess|multiprocessing|psutil)\\b|\\bos\\.(?:system|popen|kill|killpg|fork|exec\\w+)\\b",
                    "processes",
                    "ctx.exec, ctx.spawn, ctx.processes or ctx.kill"),
            use("\\bos\\.(?:environ|getenv)\\b", "environment variables", "ctx.param"),
            use(IMPORT + "(?:sqlite3|ctypes|threading|pwd|grp)\\b", "this module", "ctx"));
    private static final Pattern NOT_CODE = Pattern.compile(
            "(?s)'{3}.*?'{3}|\"{3}.*?\"{3}|'(?:\\\\.|[^'\\\\\\n])*+'|\"(?:\\\\.|[^\"\\\\\\n])*+\"|#[^\\n]*");

    private SandboxedPython() {}

    private static Use use(String pattern, String of, String instead) {
        return new Use(Pattern.compile(pattern), of, instead);
    }

    /** The first use of each kind. The files of the scripts directory are readable, so lines with {@code __file__} pass. */
    static List<LintFinding> findings(Path file, List<String> lines) {
        String text = String.join("\n", lines);
        if (Python.isSystemDeclaredIn(text) || Python.isSystemOnlyMentionedIn(text)) {
            return List.of();
        }
        List<String> code = NOT_CODE.matcher(text)
                .replaceAll(skipped -> "''" + String.valueOf(skipped.group()).replaceAll("[^\\n]", ""))
                .lines()
                .toList();
        return USES.stream()
                .flatMap(use -> IntStream.range(0, code.size())
                        .filter(i -> use.pattern().matcher(code.get(i)).find()
                                && !code.get(i).contains("__file__"))
                        .limit(1)
                        .mapToObj(i -> LintFinding.warning(
                                file.toString(),
                                i + 1,
                                "the sandbox has no access to " + use.of(),
                                Python.DECLARE_SYSTEM + ", or use " + use.instead())))
                .toList();
    }
}
