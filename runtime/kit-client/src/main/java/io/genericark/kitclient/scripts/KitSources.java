package io.genericark.kitclient.scripts;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of a kit in JavaScript or Python without running it. Nodes must agree on them, so only the files decide. A kit consists of
 *
 * <ul>
 *   <li>its own file, and whatever that imports, directly or not;
 *   <li>the helpers in its language whose names are in its strings, such as a program that it starts. A data file that it only opens
 *       is not part of it, because that may differ between nodes on purpose;
 *   <li>all helpers in its language, if it computes the name of one.
 * </ul>
 *
 * Blocks while files are read.
 */
public final class KitSources {
    /** The ending of a script without a name before it, as in {@code name + '.py'} or {@code f'{name}.py'}. */
    private static final Pattern COMPUTED_NAME = Pattern.compile("(?:^|[}*]|%s)\\.(?:py|m?js)\\b");

    private static final Pattern BETWEEN_NAMES = Pattern.compile("[\\s/\\\\'\"=;&|<>(){}]+");

    private final Path kit;
    private final Path root;

    /** For the kit in this file, which lies directly in its scripts directory. */
    public KitSources(Path kit) {
        this.kit = kit.toAbsolutePath().normalize();
        this.root = this.kit.resolveSibling("");
    }

    /** The kit's file, and the modules and data that it imports by name. Only the file if the kit is in another language. */
    public SortedSet<Path> imported() throws IOException {
        return closure(source -> imported(source, Imports.of(source)));
    }

    /** The scripts among {@link #imported}, the kit's own first. */
    public List<ScriptSource> scripts() throws IOException {
        List<ScriptSource> scripts = new ArrayList<>();
        var _ = closure(source -> {
            scripts.add(source);
            return imported(source, Imports.of(source));
        });
        return scripts;
    }

    /**
     * All files of the kit.
     *
     * @param isHelper whether the entry of the scripts directory with this name is known not to be a kit
     */
    public SortedSet<Path> all(Predicate<String> isHelper) throws IOException {
        List<Path> helpers = isInLanguage(kit) ? helpers(isHelper) : List.of();
        return closure(source -> {
            Imports imports = Imports.of(source);
            return Stream.concat(imported(source, imports).stream(), named(source, imports, helpers))
                    .toList();
        });
    }

    /** The kit's file and all helpers in its language, whether it uses them or not. */
    public SortedSet<Path> withAllHelpers(Predicate<String> isHelper) throws IOException {
        SortedSet<Path> files = new TreeSet<>(Set.of(kit));
        if (isInLanguage(kit)) {
            helpers(isHelper).stream().filter(this::isInLanguage).forEach(files::add);
        }
        return files;
    }

    /** Whether {@link #all} has every helper in the kit's language, because the kit computes the name of one. */
    public boolean computesNames() throws IOException {
        return computesNames(scripts());
    }

    static boolean computesNames(List<ScriptSource> scripts) {
        return scripts.stream().anyMatch(source -> computesNames(source, Imports.of(source)));
    }

    private static boolean computesNames(ScriptSource source, Imports imports) {
        return imports.isComputed()
                || source.literals().stream()
                        .anyMatch(literal ->
                                COMPUTED_NAME.matcher(literal.content()).find());
    }

    private SortedSet<Path> closure(Function<ScriptSource, Collection<Path>> needs) throws IOException {
        SortedSet<Path> found = new TreeSet<>(Set.of(kit));
        Deque<Path> unread = new ArrayDeque<>(found);
        while (!unread.isEmpty()) {
            Path file = unread.remove();
            if (isInLanguage(file)) {
                needs.apply(ScriptSource.read(file)).stream().filter(found::add).forEach(unread::add);
            }
        }
        return found;
    }

    private boolean isInLanguage(Path file) {
        return ScriptSource.language(file).isPresent()
                && ScriptSource.language(file).equals(ScriptSource.language(kit))
                && !Files.isDirectory(file);
    }

    private List<Path> imported(ScriptSource source, Imports imports) {
        Path directory = source.file().resolveSibling("");
        return imports.modules().stream()
                .flatMap(module -> source.isPython()
                        ? pythonFiles(directory, module.name())
                        : file(directory, module.name()).stream())
                .toList();
    }

    /** A script that the kit starts as a program imports from its own directory, so that is searched, too. */
    private Stream<Path> pythonFiles(Path directory, String module) {
        String name = module.replaceFirst("^\\.+", "");
        int dots = module.length() - name.length();
        List<String> candidates = new ArrayList<>();
        String path = "../".repeat(Math.max(0, dots - 1));
        if (dots > 0) {
            candidates.add(path + "__init__.py");
        }
        for (String part : name.split("\\.", -1)) {
            if (part.equals("*")) { // a package may list any of its modules in __all__
                for (String sibling : names(dots > 0 ? directory : root, path)) {
                    candidates.add(path + sibling);
                }
            } else {
                candidates.add(path + part + ".py");
                path += part + "/";
                candidates.add(path + "__init__.py");
            }
        }
        return (dots > 0 ? Stream.of(directory) : Stream.of(root, directory))
                .flatMap(base -> candidates.stream().flatMap(candidate -> file(base, candidate).stream()));
    }

    private static List<String> names(Path base, String directory) {
        String[] names = new File(base.toFile(), directory).list((_, name) -> name.endsWith(".py"));
        return names == null ? List.of() : List.of(names);
    }

    /** The file with this relative name, if a kit can read it. */
    private Optional<Path> file(Path directory, String name) {
        try {
            return Optional.of(directory.resolve(name).normalize())
                    .filter(file -> file.startsWith(root) && Files.isRegularFile(file))
                    .filter(file -> {
                        for (Path part : root.relativize(file)) {
                            if (isIgnored(part)) {
                                return false;
                            }
                        }
                        return true;
                    });
        } catch (InvalidPathException noFileHasThisName) {
            return Optional.empty();
        }
    }

    private Stream<Path> named(ScriptSource source, Imports imports, List<Path> helpers) {
        Set<Integer> modules =
                imports.modules().stream().map(Imports.Imported::position).collect(Collectors.toSet());
        Set<String> words = source.literals().stream()
                .filter(literal -> !modules.contains(literal.position()))
                .flatMap(literal -> Arrays.stream(BETWEEN_NAMES.split(literal.content(), -1)))
                .collect(Collectors.toSet());
        boolean computes = computesNames(source, imports);
        Stream<Path> byName = helpers.stream()
                .filter(file -> isInLanguage(file) && (computes || words.contains(String.valueOf(file.getFileName()))));
        return source.isPython() && words.contains("-m")
                ? Stream.concat(byName, modulesRunBy(words).filter(helpers::contains))
                : byName;
    }

    /** What {@code python3 -m WORD} would run. */
    private Stream<Path> modulesRunBy(Set<String> words) {
        return words.stream()
                .filter(word -> word.matches("\\w[\\w.]*"))
                .flatMap(word -> pythonFiles(root, word + ".__main__"));
    }

    /** The files of any type in and below the entries that are no kits. */
    private List<Path> helpers(Predicate<String> isHelper) throws IOException {
        List<Path> helpers = new ArrayList<>();
        Path real = root.toRealPath();
        Files.walkFileTree(real, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.equals(real) || counts(directory)
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (counts(file) && Files.isRegularFile(file) && Files.isReadable(file)) {
                    helpers.add(root.resolve(real.relativize(file)));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE; // the copy that kits run from lacks it, too
            }

            private boolean counts(Path path) {
                return !isIgnored(path)
                        && (!real.equals(path.getParent()) || isHelper.test(String.valueOf(path.getFileName())));
            }
        });
        return helpers;
    }

    private static boolean isIgnored(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.startsWith(".") || name.equals("__pycache__");
    }
}
