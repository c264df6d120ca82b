package io.genericark.node.kits;

import io.genericark.core.Message;
import io.genericark.core.kit.PushedFile;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.scripts.ScriptSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the files of a push, and finds the other kits that they would break. Blocks on the disk.
 *
 * @param ready the kits of this node
 */
public record PushContents(ScriptsDirectory scripts, FromHost.Ready ready) {

    /** Which helpers go with a kit in JavaScript or Python. */
    public enum Helpers {
        /** Those that it consists of. */
        OWN,
        /** Also all others in its language, as in a backup. */
        ALL
    }

    /**
     * The files of a kit, its own file first.
     *
     * @param more further files or directories; one that is a kit brings its own files along
     */
    public List<PushedFile> files(Path source, List<String> more, Helpers which) throws IOException {
        var kits = sources();
        var helpers = new ArrayList<>(scripts.helpers(source, kits));
        if (which == Helpers.ALL) {
            helpers.addAll(scripts.allHelpers(source, kits));
        }
        for (var path : more) {
            helpers.add(path);
            var other = source.resolveSibling(path).normalize();
            if (kits.contains(other)) {
                helpers.addAll(scripts.helpers(other, kits));
            }
        }
        return scripts.read(source, helpers);
    }

    /**
     * Why other nodes could not load another kit after a push of these files. They would get the files that both kits share, so the other kit
     * must load with them here, and the rest of it must be what those nodes have.
     *
     * @param lastPushed the hash that each file had in its latest push
     */
    public Optional<Message> harm(String kit, Path source, List<PushedFile> files, Map<String, String> lastPushed)
            throws IOException {
        var pushed = ScriptsDirectory.hashes(files);
        var changed = new TreeSet<>(pushed.keySet());
        changed.removeIf(path -> Objects.equals(pushed.get(path), lastPushed.get(path)));
        var kits = sources();
        var own = scripts.helpers(source, kits);
        for (var other : new TreeSet<>(kits)) {
            var name = String.valueOf(other.getFileName());
            // a helper next to the kits may not load by itself, although the kit that imports it does
            var isHelper = own.contains(name)
                    && ready.kits().stream().noneMatch(known -> known.source().equals(other.toString()));
            if (other.equals(source)
                    || isHelper
                    || ScriptSource.language(other).isEmpty()
                    || !Files.isReadable(other)) {
                continue;
            }
            var theirs = new TreeSet<>(scripts.helpers(other, kits));
            theirs.add(name);
            if (Collections.disjoint(theirs, changed)) {
                continue;
            }
            var shared =
                    String.join(", ", theirs.stream().filter(changed::contains).toList());
            var refusal = ready.refused().stream()
                    .filter(file -> file.file().equals(other.toString()))
                    .findFirst();
            if (refusal.isPresent()) {
                return Optional.of(Message.of(
                        "nothing was pushed, because {} also uses {}, and does not load. Fix it first: {}",
                        name,
                        shared,
                        Message.unstructured(refusal.get().reason())));
            }
            theirs.removeAll(pushed.keySet());
            var unpushed = scripts.hashesNow(theirs);
            unpushed.entrySet().removeIf(now -> now.getValue().equals(lastPushed.get(now.getKey())));
            if (lastPushed.containsKey(name) && !unpushed.isEmpty()) {
                return Optional.of(Message.of(
                        "nothing was pushed, because {} also uses {}, and other nodes lack its changes in {}. Next: ark kit push {} --with {}",
                        name,
                        shared,
                        String.join(", ", unpushed.keySet()),
                        kit,
                        name));
            }
        }
        return Optional.empty();
    }

    /** The entries of the scripts directory that are kits, or look like one. */
    private Set<Path> sources() {
        var sources = new HashSet<Path>();
        for (var source : Stream.concat(
                        ready.kits().stream().map(KitInfo::source),
                        ready.refused().stream().map(RefusedFile::file))
                .toList()) {
            path(source).ifPresent(sources::add);
        }
        sources.removeIf(source -> !scripts.contains(source));
        return sources;
    }

    /** Empty for a file that is refused for its name; no kit can import that either. */
    private static Optional<Path> path(String source) {
        try {
            return Optional.of(Path.of(source));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }
}
