package io.genericark.kithost.script;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.ShippedImports;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.scripts.KitSources;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.OwnFiles;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Loads the entries of a scripts directory: files of functions from a copy, executables from the original. Thread-safe;
 * blocks while files are read and scripts describe themselves.
 */
final class ScriptLoader {

    private static final Pattern JAVASCRIPT = Pattern.compile("\\.m?js$");
    private static final Pattern PYTHON = Pattern.compile("\\.py$");

    /** The declaration in the first two lines by which Python knows another encoding than UTF-8. */
    private static final Pattern ENCODING =
            Pattern.compile("\\A([ \t\f]*(#.*)?\\R)?[ \t\f]*#.*?coding[:=][ \t]*[-\\w.]+");

    private final Path directory;
    private final Children children;
    private final Python python;
    private final Set<GraalPythonFile> open = ConcurrentHashMap.newKeySet();

    ScriptLoader(Path directory, Children children, Python python) {
        this.directory = directory;
        this.children = children;
        this.python = python;
    }

    /**
     * Returns the version of an entry. For a file of functions, the hash covers all helpers in the same language, so that an edit of any of
     * them reloads it, and because old backups and stored states know a kit only by that. Nodes compare its own files.
     *
     * @param copy the copy of the scripts directory
     * @param isHelper whether a file directly below the directory is known not to be a kit
     */
    LoadedScript.Version version(Path entry, Path copy, Predicate<String> isHelper) throws IOException {
        if (Files.isDirectory(entry)) {
            List<KitAction> executable = KitAction.FUNCTIONS.stream()
                    .filter(action -> ExecutableKit.hasProgram(entry, action.word()))
                    .toList();
            return version(ContentHash.ofAll(entry), executable);
        }
        Path file = copy.resolve(name(entry));
        if (language(name(entry)).isPresent()) {
            return versionOfFunctions(
                    file,
                    copy,
                    name -> Files.isDirectory(copy.resolve(name))
                            ? !ExecutableKit.looksLikeOne(directory.resolve(name))
                            : isHelper.test(name));
        }
        boolean isKit = ExecutableKit.isOne(entry);
        Path description = ExecutableKit.description(file);
        return version(
                ContentHash.ofKit(
                        copy, isKit && Files.exists(description) ? List.of(file, description) : List.of(file)),
                Files.getLastModifiedTime(file) + (isKit ? " executable" : ""));
    }

    private static LoadedScript.Version versionOfFunctions(Path file, Path copy, Predicate<String> isHelper)
            throws IOException {
        KitSources sources = new KitSources(file);
        String hash = ContentHash.ofKit(copy, sources.withAllHelpers(isHelper));
        OwnFiles own = OwnFiles.of(copy, sources.all(isHelper));
        return new LoadedScript.Version(hash, hash + " " + own.hash() + " " + Files.getLastModifiedTime(file), own);
    }

    /** The hash of a shipped kit. It covers only the helpers that the kit imports, so that it does not change with other kits. */
    static String shippedHash(Path entry) throws IOException {
        if (Files.isDirectory(entry)) {
            return ContentHash.ofAll(entry);
        }
        List<Path> files = new ArrayList<>(ShippedImports.of(entry));
        files.add(entry);
        return ContentHash.ofKit(entry.resolveSibling(""), files);
    }

    /** Returns the version of a shipped kit. */
    LoadedScript.Version shippedVersion(Path entry, Path copy) throws IOException {
        Path file = copy.resolve(name(entry));
        return Files.isDirectory(entry)
                ? version(entry, copy, _ -> false)
                : version(shippedHash(file), Files.getLastModifiedTime(file));
    }

    private static LoadedScript.Version version(String hash, Object more) {
        return new LoadedScript.Version(hash, hash + " " + more, OwnFiles.NONE);
    }

    /** Loads an entry. The result also contains errors. */
    LoadedScript load(Path entry, Path copy, LoadedScript.Version version) {
        try {
            return kit(entry, copy)
                    .map(kit -> LoadedScript.kit(
                            new FoundKit(kit, entry.toString(), version.hash(), version.own()), copy, version))
                    .orElse(LoadedScript.helper(entry.toString(), copy, version));
        } catch (LoadTimeoutException e) {
            return LoadedScript.undecided(entry.toString(), copy, version, e);
        } catch (RuntimeException e) {
            return LoadedScript.refused(entry.toString(), copy, version, String.valueOf(e.getMessage()));
        }
    }

    private Optional<RecoveryKit> kit(Path entry, Path copy) {
        if (Files.isDirectory(entry)) {
            return ExecutableKit.looksLikeOne(entry)
                    ? Optional.of(ExecutableKit.load(entry, children))
                    : Optional.empty();
        }
        if (ExecutableKit.isOne(entry)) {
            return Optional.of(ExecutableKit.loadFile(entry, children));
        }
        String name = name(entry);
        Optional<Pattern> language = language(name);
        return language.isEmpty() ? Optional.empty() : functions(name, copy, language.get());
    }

    private Optional<RecoveryKit> functions(String name, Path copy, Pattern language) {
        requireText(directory.resolve(name), copy.resolve(name), language);
        ScriptFile file = file(copy.resolve(name), copy, language);
        return FunctionKit.load(file, language.matcher(name).replaceFirst(""), directory, children);
    }

    /** Names the original, which an operator can convert. */
    private static void requireText(Path original, Path copy, Pattern language) {
        try {
            byte[] content = Files.readAllBytes(copy);
            if (language.equals(JAVASCRIPT)
                    || !ENCODING.matcher(new String(content, StandardCharsets.ISO_8859_1))
                            .find()) {
                TextFile.requireUtf8(original, content);
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** The name that the kit in this entry would have; empty if it is neither a file of functions nor a directory of executables. */
    static Optional<String> kitName(Path entry) {
        String name = name(entry);
        return Files.isDirectory(entry)
                ? Optional.of(name).filter(_ -> ExecutableKit.looksLikeOne(entry))
                : language(name).map(language -> language.matcher(name).replaceFirst(""));
    }

    private static Optional<Pattern> language(String name) {
        return Stream.of(JAVASCRIPT, PYTHON)
                .filter(language -> language.matcher(name).find())
                .findFirst();
    }

    private ScriptFile file(Path file, Path copy, Pattern language) {
        if (language.equals(JAVASCRIPT)) {
            return new JavaScriptFile(file, copy);
        }
        if (isSystemDeclared(file) || !python.isGraalPy()) {
            return new SystemPythonFile(Python.interpreter(), file, copy, children);
        }
        GraalPythonFile sandboxed = new GraalPythonFile(file, copy);
        open.add(sandboxed);
        return sandboxed;
    }

    /** Closes the contexts of all files that it has read and that none of these kits runs: replaced, deleted and refused ones, and helpers. */
    void closeAllBut(Collection<RecoveryKit> inUse) {
        for (GraalPythonFile file : List.copyOf(open)) {
            if (inUse.stream().noneMatch(kit -> kit instanceof FunctionKit script && script.runs(file))) {
                open.remove(file);
                file.close();
            }
        }
    }

    private static boolean isSystemDeclared(Path file) {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            return Python.isSystemDeclaredIn(text);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
