package io.genericark.node.kits;

import io.genericark.core.kit.KitNames;
import io.genericark.core.kit.PushRules;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.ShippedImports;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.kitclient.scripts.KitSources;
import io.genericark.kitclient.scripts.ScriptSource;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads kits to push from the scripts directory, and writes pushed kits to it. Follows no symbolic link inside it, and never leaves it. A
 * file is replaced atomically: a reader sees the old one or the new one. Blocks on the disk; one thread writes.
 */
public final class ScriptsDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptsDirectory.class);
    private static final String UNFINISHED = ".ark-push-";
    private static final String REPLACED = ".replaced";
    private static final int KEPT_PUSHES = 20;

    private final Path root;
    private final List<Path> secrets;

    /** @param secrets files and directories that are never read, in case they are among the scripts */
    ScriptsDirectory(Path root, Path... secrets) {
        this.root = root.toAbsolutePath().normalize();
        this.secrets = Arrays.stream(secrets)
                .map(path -> path.toAbsolutePath().normalize())
                .toList();
    }

    /** Creates the directory, so that the first kit can be copied there. A failure is only logged, because a node works without it. */
    void create() {
        try {
            Files.createDirectories(root);
        } catch (IOException e) {
            LOG.warn("cannot create the scripts directory {}: {}", root, e.toString());
        }
    }

    /** The hash of each file, by its path. */
    public static SortedMap<String, String> hashes(List<PushedFile> files) {
        var hashes = new TreeMap<String, String>();
        files.forEach(file ->
                hashes.put(file.path(), ContentHash.ofBytes(file.content().getBytes(StandardCharsets.US_ASCII))));
        return hashes;
    }

    /** The current hashes of the files at these paths. Files that a push cannot replace are left out. */
    SortedMap<String, String> hashesNow(Collection<String> paths) throws IOException {
        var hashes = new TreeMap<String, String>();
        for (var path : paths) {
            var target = inside(path);
            if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS) && !isSecret(target)) {
                requireNoLink(target);
                hashes.putAll(
                        Files.size(target) > PushRules.LARGEST_KIT
                                ? Map.of(path, ContentHash.of(target))
                                : hashes(List.of(file(target))));
            }
        }
        return hashes;
    }

    /** Whether a kit's source lies inside this directory, so that the kit is a script and not a jar. */
    public boolean contains(Path source) {
        var path = source.toAbsolutePath().normalize();
        return path.startsWith(root) && !path.equals(root);
    }

    /** Whether a kit's source is a script that came with the program. */
    public boolean isShipped(Path source) {
        return ScriptDirectories.withShipped(root)
                .shipped()
                .filter(source::startsWith)
                .isPresent();
    }

    /** The refusal to push a shipped kit: the copy would override it on the other nodes only, and outlast their upgrades. */
    public String whyShippedIsNotPushed(String kit, Path source) throws IOException {
        var shipped = source.resolveSibling("");
        var entries = Stream.concat(Stream.of(source), ShippedImports.of(source).stream())
                .map(file ->
                        shipped.resolve(shipped.relativize(file).getName(0)).toString())
                .distinct()
                .toList();
        return "kit " + kit
                + " comes with ark, so it is not pushed. Next, on a node where it is missing or differs: upgrade ark,"
                + " or delete the copy in its scripts directory. To push a copy that you can change: mkdir -p " + root
                + " && cp -r " + String.join(" ", entries) + " " + root + " && ark kit push " + kit;
    }

    /**
     * The files of a kit and of the given helpers.
     *
     * @param source the kit's file or directory
     * @param helpers files or directories, relative to the scripts directory
     * @throws IOException when one is outside, a symbolic link, or cannot be read; the message is for the operator
     */
    public List<PushedFile> read(Path source, Collection<String> helpers) throws IOException {
        var files = new ArrayList<PushedFile>();
        collect(source.toAbsolutePath().normalize(), files);
        for (var helper : helpers) {
            collect(root.resolve(helper).normalize(), files);
        }
        return files.stream().distinct().toList();
    }

    /**
     * The files that a kit in JavaScript or Python consists of, apart from its own. A kit that is a directory has everything in it.
     *
     * @param kits the files and directories that are kits
     */
    List<String> helpers(Path source, Collection<Path> kits) throws IOException {
        return pushable(source, new KitSources(source).all(name -> !kits.contains(root.resolve(name))));
    }

    /** All helpers in the language of a kit. */
    List<String> allHelpers(Path source, Collection<Path> kits) throws IOException {
        return pushable(source, new KitSources(source).withAllHelpers(name -> !kits.contains(root.resolve(name))));
    }

    /** Leaves out what operators provide on each node by other means: links, secrets, and data that is too large for a push. */
    private List<String> pushable(Path source, Collection<Path> files) throws IOException {
        var names = new ArrayList<String>();
        for (var file : files) {
            if (!file.equals(source)
                    && !isSecret(file)
                    && file.toRealPath().equals(root.toRealPath().resolve(root.relativize(file)))
                    && (ScriptSource.language(file).isPresent() || Files.size(file) <= PushRules.LARGEST_KIT)) {
                names.add(text(root.relativize(file)));
            }
        }
        return names;
    }

    /**
     * The files among these that must stay although a push of this kit no longer has them. A script may use a helper that came with
     * another kit, and a helper that nothing uses makes no kit differ.
     */
    List<String> stillNeeded(PushedKit kit, List<String> leftOut) throws IOException {
        if (leftOut.isEmpty()) {
            return List.of();
        }
        var entry = inside(kit.files().getFirst().path());
        var leavesHelpers = root.equals(entry.getParent())
                && ScriptSource.language(entry).isPresent()
                && !new KitSources(entry).computesNames();
        var used = new HashSet<Path>();
        for (var script : entries(root)) {
            if (Files.isRegularFile(script) && !leftOut.contains(text(root.relativize(script)))) {
                used.addAll(new KitSources(script).all(_ -> false));
            }
        }
        return leftOut.stream()
                .filter(path -> used.contains(root.resolve(path))
                        || (leavesHelpers
                                && ScriptSource.language(root.resolve(path)).isPresent()
                                && !KitNames.withoutExtension(path).equals(kit.name())))
                .toList();
    }

    /** A relative path as text, with {@code /} as the separator on every system. */
    private static String text(Path relative) {
        return relative.toString().replace(File.separatorChar, '/');
    }

    private void collect(Path path, List<PushedFile> into) throws IOException {
        if (!path.startsWith(root) || path.equals(root)) {
            throw new IOException(path + " is not in " + root + "; only files from there can be pushed");
        }
        if (isSecret(path)) {
            throw new IOException(path + " is or holds a secret, which stays on this node");
        }
        requireNoLink(path);
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (var entry : entries(path)) {
                if (!isSecret(entry)) {
                    collect(entry, into);
                }
            }
        } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
            into.add(file(path));
        } else {
            throw new IOException(
                    path + (Files.exists(path) ? " is neither a file nor a directory" : " does not exist"));
        }
    }

    private boolean isSecret(Path path) {
        return secrets.stream().anyMatch(path::startsWith);
    }

    /** The entries, without what editors and interpreters leave there. */
    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(p -> !isLeftover(String.valueOf(p.getFileName())))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isLeftover(String name) {
        return name.startsWith(".") || name.endsWith("~") || name.equals("__pycache__");
    }

    private PushedFile file(Path path) throws IOException {
        if (Files.size(path) > PushRules.LARGEST_KIT) {
            throw new IOException(path + " has " + Files.size(path) + " bytes; at most " + PushRules.LARGEST_KIT
                    + " can be pushed. Next: copy it to the other nodes yourself");
        }
        return new PushedFile(
                text(root.relativize(path)),
                FileAccess.CURRENT.isExecutable(path) ? PushedFile.Mode.EXECUTABLE : PushedFile.Mode.PLAIN,
                Base64.getEncoder().encodeToString(Files.readAllBytes(path)));
    }

    /**
     * Writes the files of a pushed kit where they differ, and keeps those that it replaces in {@code .replaced/KIT/PUSH}. Repeatable.
     *
     * @throws IOException when something is in the way; files before that one are written
     */
    public void write(PushedKit kit) throws IOException {
        var problem = PushRules.problem(kit.name(), kit.files());
        if (problem != null) {
            throw new IOException(problem.text());
        }
        for (var file : kit.files()) {
            write(kit, file);
        }
    }

    private void write(PushedKit kit, PushedFile file) throws IOException {
        var target = inside(file.path());
        var content = decode(file);
        makeDirectories(Objects.requireNonNull(target.getParent()));
        if (isSecret(target)) {
            throw new IOException(target + " is a secret of this node, and no kit replaces it");
        }
        requireNoLink(target);
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                && !Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(target + " is in the way: it is not a file. Move it away");
        }
        if (isSame(target, file.mode(), content)) {
            return;
        }
        keep(kit, target);
        var unfinished = target.resolveSibling(UNFINISHED + target.getFileName());
        Files.deleteIfExists(unfinished);
        try {
            writeForced(unfinished, content);
            FileAccess.CURRENT.setMode(
                    unfinished,
                    switch (file.mode()) {
                        case EXECUTABLE -> "rwxr-xr-x";
                        case PLAIN -> "rw-r--r--";
                    });
            FileAccess.CURRENT.move(unfinished, target);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private void keep(PushedKit kit, Path target) throws IOException {
        if (!Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        var ofKit = root.resolve(REPLACED).resolve(kit.name());
        var copy = ofKit.resolve(Long.toString(kit.number())).resolve(root.relativize(target));
        makeDirectories(Objects.requireNonNull(copy.getParent()));
        Files.copy(target, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        FileAccess.CURRENT.force(copy);
        LOG.info("push {} of kit {} replaces {}; it is kept as {}", kit.number(), kit.name(), target, copy);
        deleteOldCopies(ofKit, kit.number());
    }

    private static void deleteOldCopies(Path ofKit, long current) throws IOException {
        var old = entries(ofKit).stream()
                .map(directory -> String.valueOf(directory.getFileName()))
                .filter(name -> name.matches("[1-9][0-9]{0,17}"))
                .map(Long::valueOf)
                .filter(number -> number < current)
                .sorted(Comparator.reverseOrder())
                .skip(KEPT_PUSHES - 1)
                .toList();
        for (var number : old) {
            try (Stream<Path> files = Files.walk(ofKit.resolve(number.toString()))) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static byte[] decode(PushedFile file) throws IOException {
        try {
            return Base64.getDecoder().decode(file.content());
        } catch (IllegalArgumentException e) {
            throw new IOException("the content of " + file.path() + " in the cluster's state is damaged", e);
        }
    }

    private static boolean isSame(Path target, PushedFile.Mode mode, byte[] content) throws IOException {
        return Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)
                && (Platform.isWindows() || Files.isExecutable(target) == (mode == PushedFile.Mode.EXECUTABLE))
                && Files.size(target) == content.length
                && Arrays.equals(Files.readAllBytes(target), content);
    }

    private static void writeForced(Path path, byte[] content) throws IOException {
        try (var channel = FileChannel.open(path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
            for (var bytes = ByteBuffer.wrap(content); bytes.hasRemaining(); ) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /** Deletes files of an earlier push that this one lacks, and keeps them as it keeps replaced ones. Anything else is left alone. */
    void delete(PushedKit kit, Collection<String> paths) throws IOException {
        for (var path : paths) {
            var target = inside(path);
            requireNoLink(target);
            if (Files.isRegularFile(target, LinkOption.NOFOLLOW_LINKS)) {
                keep(kit, target);
                Files.delete(target);
            }
        }
    }

    private Path inside(String path) throws IOException {
        var target = root.resolve(path).normalize();
        if (!target.startsWith(root) || target.equals(root)) {
            throw new IOException("'" + path + "' is outside " + root);
        }
        return target;
    }

    private void makeDirectories(Path directory) throws IOException {
        if (directory.equals(root)) {
            Files.createDirectories(root);
        } else if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            makeDirectories(Objects.requireNonNull(directory.getParent()));
            requireNoLink(directory);
            Files.createDirectory(directory);
        }
    }

    /** Refuses a link inside the scripts directory, which would write a kit elsewhere. The directory itself may be a link. */
    private void requireNoLink(Path path) throws IOException {
        for (var at = path; !at.equals(root); at = Objects.requireNonNull(at.getParent())) {
            if (Files.isSymbolicLink(at)) {
                throw new IOException(at + " is a symbolic link; pushed kits must be regular files in " + root);
            }
        }
    }
}
