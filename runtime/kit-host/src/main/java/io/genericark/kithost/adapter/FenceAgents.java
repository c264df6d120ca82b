package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.KitFamily;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.child.PrivateDirectory;
import io.genericark.kithost.child.ScriptFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The fence agents of this machine. The description of an agent is cached until its file changes. Thread-safe; blocks while an
 * agent describes itself.
 */
final class FenceAgents {

    static final String PREFIX = "fence:";

    /** Packages install agents in the second, and the first is for a site's own. */
    static final List<Path> DIRECTORIES = List.of(Path.of("/usr/local/sbin"), Path.of("/usr/sbin"));

    private static final String PROGRAM = "fence_";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final Duration META_DATA_WITHIN = Duration.ofSeconds(20);
    private static final String INTO_FILE = "exec \"$1\" > \"$2\"";

    private final List<Path> directories;
    private final AdapterSettings settings;
    private final Children children;
    private final Map<Path, Known> known = new ConcurrentHashMap<>();

    private record Known(FileTime changed, long size, FenceKit kit) {}

    FenceAgents(List<Path> directories, AdapterSettings settings, Children children) {
        this.directories = List.copyOf(directories);
        this.settings = settings;
        this.children = children;
    }

    /**
     * Returns the kit for an agent that powers machines off.
     *
     * @param name without {@code fence_}
     */
    FenceKit find(String name) throws KitException, InterruptedException {
        String kit = PREFIX + name;
        if (!NAME.matcher(name).matches() || name.startsWith(PROGRAM)) {
            throw Adapters.unusable(
                    kit, "the name is not valid", "write fence:NAME for the program fence_NAME, such as fence:ipmilan");
        }
        refuse(kit, UnsafeFenceAgents.named(name));
        Path program = directories.stream()
                .map(directory -> directory.resolve(PROGRAM + name))
                .filter(FenceAgents::isProgram)
                .findFirst()
                .orElseThrow(() -> missing(name));
        try {
            FileTime changed = Files.getLastModifiedTime(program);
            long size = Files.size(program);
            Known kept = known.get(program);
            if (kept == null || !kept.changed.equals(changed) || kept.size != size) {
                FenceMetaData metaData = describe(kit, program);
                refuse(kit, UnsafeFenceAgents.describedBy(metaData));
                kept = new Known(changed, size, new FenceKit(kit, program, metaData, children));
                known.put(program, kept);
            }
            return kept.kit;
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            throw Adapters.unusable(kit, String.valueOf(e.getMessage()), "run by hand: " + program + " -o metadata");
        }
    }

    private static void refuse(String kit, Optional<UnsafeFenceAgents.Objection> objection) throws KitException {
        if (objection.isPresent()) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "kit " + kit + " cannot be used for fencing",
                    objection.get().why(),
                    objection.get().next());
        }
    }

    private KitException missing(String name) {
        boolean isOfFenceVirt = name.equals("xvm") || name.equals("virt");
        return Adapters.unusable(
                PREFIX + name,
                "there is no program " + PROGRAM + name + " in "
                        + directories.stream().map(Path::toString).collect(Collectors.joining(" or ")),
                isOfFenceVirt
                        ? "install the package fence-virt on every node"
                        : "install the package fence-agents (on RHEL: fence-agents-all) on every node");
    }

    /** Reads its meta-data through a file, because only the last part of a child's output is kept. */
    private FenceMetaData describe(String kit, Path program) throws IOException, InterruptedException, KitException {
        PrivateDirectory.makePassable(settings.work());
        Path file = Files.createTempFile(settings.work(), "metadata-", ".xml");
        try {
            ChildResult result = children.run(new Children.Command(
                    List.of("/bin/sh", "-c", INTO_FILE, "metadata", program.toString(), file.toString()),
                    Path.of("/"),
                    Map.of(),
                    Map.of(),
                    "action=metadata\n",
                    "metadata." + program.getFileName() + "." + file.getFileName(),
                    META_DATA_WITHIN));
            Optional<ScriptFault> fault = ScriptFault.of(program.toString(), result);
            if (fault.isPresent()) {
                throw Adapters.unusable(kit, fault.get().why(), fault.get().next());
            }
            if (!result.succeeded()) {
                throw new IllegalArgumentException(FenceRun.failure("metadata", result, META_DATA_WITHIN));
            }
            return FenceMetaData.read(Files.readString(file));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** The installed fence agents; empty if there are none. No agent is asked, so the list has some that {@link #find} refuses. */
    Optional<KitFamily> family() {
        List<String> names = directories.stream()
                .flatMap(directory -> namesIn(directory).stream())
                .filter(name -> UnsafeFenceAgents.named(name).isEmpty())
                .distinct()
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new KitFamily("fence", directories.getLast().toString(), "fence agents", names));
    }

    private static List<String> namesIn(Path directory) {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PROGRAM + "?*")) {
            for (Path file : files) {
                if (isProgram(file)) {
                    names.add(String.valueOf(file.getFileName()).substring(PROGRAM.length()));
                }
            }
            return names;
        } catch (IOException none) {
            return List.of();
        }
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }
}
