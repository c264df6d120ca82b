package io.genericark.kitclient.scripts;

import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what GraalPy's sandbox would refuse in a Python kit and in the helpers that it imports, without running them. Blocks. */
public final class SandboxRefusals {
    /**
     * One use of something that the sandbox lacks.
     *
     * @param name the module or function
     * @param of what the sandbox has no access to
     * @param instead the calls that work there
     */
    public record Use(Path file, int line, String name, String of, String instead) {}

    /**
     * One thing that the sandbox lacks.
     *
     * @param modules matches those whose import counts as a use
     * @param calls matches the uses of modules that otherwise work
     */
    private record Lack(String of, String instead, Pattern modules, Pattern calls) {
        Lack(String of, String instead, String modules, String calls) {
            this(of, instead, Pattern.compile("(?:" + modules + ")\\b"), Pattern.compile(calls));
        }
    }

    private static final List<Lack> LACKS = List.of(
            new Lack(
                    "files",
                    "ctx.exists, ctx.list_dir, ctx.read_file or ctx.write_file",
                    "glob|shutil|tempfile|fcntl|fileinput|filecmp|shelve|dbm",
                    "(?<![\\w.])(?<!def )open(?=\\()|\\bos\\.path\\.(?:l?exists|is(?:file|dir|link|mount)|get(?:size|[acm]time))\\b"
                            + "|\\bos\\.(?:l?stat|statvfs|access|listdir|scandir|walk|open|readlink|mkdir|makedirs|rmdir|remove|unlink"
                            + "|rename|replace|symlink|link|chmod|chown|chdir|utime|truncate|mkfifo)\\b"
                            + "|(?<=\\.)(?:(?:exists|is_file|is_dir|iterdir)(?=\\(\\))|(?:(?:read|write)_(?:text|bytes)|unlink|mkdir|touch)(?=\\())"),
            new Lack(
                    "the network",
                    "ctx.tcp_request, ctx.tcp_connect, ctx.http or ctx.dns",
                    "socket|socketserver|ssl|http\\.(?:client|server)|urllib\\.request|xmlrpc|smtplib|ftplib|imaplib|poplib|telnetlib",
                    "\\basyncio\\.(?:open_(?:unix_)?connection|start_(?:unix_)?server)\\b"),
            new Lack(
                    "processes",
                    "ctx.exec, ctx.spawn, ctx.processes or ctx.kill",
                    "subprocess|multiprocessing|pty",
                    "\\bos\\.(?:system|popen|kill|killpg|fork|forkpty|pipe|waitpid|exec[lv]\\w*|(?:posix_)?spawn\\w*)\\b"
                            + "|\\basyncio\\.create_subprocess_\\w+"),
            new Lack("environment variables", "ctx.param", "(?!)", "\\bos\\.(?:environ|getenv)\\b"),
            new Lack("users", "ctx.exec", "pwd|grp", "(?!)"),
            new Lack(
                    "threads",
                    "one call after the other",
                    "threading|_thread|concurrent\\.futures",
                    "\\basyncio\\.to_thread\\b"),
            new Lack("modules in C", "ctx.exec", "sqlite3|ctypes", "(?!)"));

    /** The first line of a block that ark never runs. */
    private static final Pattern NEVER_RUN =
            Pattern.compile("(?m)^( *)if +(?:(?:\\w+\\.)?TYPE_CHECKING|__name__ *== *['\"] *['\"]) *:");

    private static final Set<String> STANDARD_MODULES = standardModules();

    private SandboxRefusals() {}

    /** All uses, by file and line. None if the kit asks for the system's interpreter, or is in another language. */
    public static List<Use> of(Path kit) throws IOException {
        if (!kit.toString().endsWith(".py")) {
            return List.of();
        }
        String text = Files.readString(kit, StandardCharsets.ISO_8859_1);
        if (Python.isSystemDeclaredIn(text)) {
            return List.of();
        }
        List<ScriptSource> scripts = new KitSources(kit).scripts();
        boolean changesPath = KitSources.computesNames(scripts);
        List<Use> uses = new ArrayList<>();
        for (ScriptSource script : scripts) {
            ScriptSource run = withoutUnusedBlocks(script);
            List<Use> found = new ArrayList<>(calls(run));
            for (Imports.Imported module : Imports.of(run).modules()) {
                standard(run, module)
                        .or(() -> changesPath ? Optional.empty() : installed(run, module, kit))
                        .ifPresent(found::add);
            }
            found.stream().distinct().sorted(Comparator.comparingInt(Use::line)).forEach(uses::add);
        }
        return uses;
    }

    /** The files of the scripts directory are readable, so a line with {@code __file__}, or with a name made from it, passes. */
    private static List<Use> calls(ScriptSource source) {
        List<String> lines = source.code().lines().toList();
        Pattern ownFile = ownFile(lines);
        List<Use> uses = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            for (Lack lack : LACKS) {
                Matcher call = lack.calls().matcher(lines.get(i));
                if (call.find()
                        && !(lack.equals(LACKS.getFirst())
                                && ownFile.matcher(lines.get(i)).find())) {
                    uses.add(new Use(
                            source.file(), i + 1, Objects.requireNonNull(call.group()), lack.of(), lack.instead()));
                }
            }
        }
        return uses;
    }

    private static Pattern ownFile(List<String> lines) {
        Pattern assignment = Pattern.compile(" *(\\w+) *(?::[^=]*)?=[^=]");
        String names = "__file__";
        Pattern any = Pattern.compile("\\b__file__\\b");
        for (String line : lines) {
            Matcher assigned = assignment.matcher(line);
            if (assigned.lookingAt() && any.matcher(line).find()) {
                names += "|" + assigned.group(1);
                any = Pattern.compile("\\b(?:" + names + ")\\b");
            }
        }
        return any;
    }

    private static Optional<Use> standard(ScriptSource source, Imports.Imported module) {
        for (Lack lack : LACKS) {
            for (Pattern names : List.of(lack.modules(), lack.calls())) {
                Matcher name = names.matcher(module.name());
                if (name.lookingAt()) {
                    return Optional.of(new Use(
                            source.file(),
                            source.line(module.position()),
                            Objects.requireNonNull(name.group()),
                            lack.of(),
                            lack.instead()));
                }
            }
        }
        return Optional.empty();
    }

    /** A module that neither Python nor the scripts directory has. One that the kit only tries to import is left to the kit. */
    private static Optional<Use> installed(ScriptSource source, Imports.Imported module, Path kit) {
        String name = module.name().split("\\.", -1)[0];
        boolean isKnown = !name.matches("[A-Za-z]\\w*")
                || STANDARD_MODULES.contains(name)
                || Files.exists(kit.resolveSibling(name))
                || Files.exists(kit.resolveSibling(name + ".py"));
        boolean isOptional =
                source.code().contains("ImportError") || source.code().contains("ModuleNotFoundError");
        return isKnown || isOptional
                ? Optional.empty()
                : Optional.of(
                        new Use(source.file(), source.line(module.position()), name, "installed packages", "ctx"));
    }

    private static ScriptSource withoutUnusedBlocks(ScriptSource source) {
        List<String> lines = new ArrayList<>();
        int depth = -1;
        for (String line : source.code().replace('\t', ' ').split("\n", -1)) {
            if (!line.isBlank() && line.length() - line.stripLeading().length() <= depth) {
                depth = -1;
            }
            Matcher block = NEVER_RUN.matcher(line);
            if (depth < 0 && block.lookingAt()) {
                depth = block.end(1);
            }
            lines.add(depth < 0 ? line : " ".repeat(line.length()));
        }
        return new ScriptSource(source.file(), String.join("\n", lines), source.literals());
    }

    private static Set<String> standardModules() {
        try (InputStream in = Objects.requireNonNull(SandboxRefusals.class.getResourceAsStream("python-modules.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .flatMap(Pattern.compile(" ")::splitAsStream)
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
