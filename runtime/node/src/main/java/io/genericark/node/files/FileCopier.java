package io.genericark.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.diff.FileCopy;
import io.genericark.diff.FileEntry;
import io.genericark.diff.FileEntry.Kind;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;

/**
 * Copies compared files from another node, and hands this node's own to others. Each file is replaced in one step, and only with the content
 * that the operator's plan had. A symbolic link is copied as a link, because its target may be a file that its owner cannot write, and only if that target is the same here. Blocks.
 */
public final class FileCopier {
    private static final int PART_BYTES = 64 * 1024;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss-").withZone(ZoneOffset.UTC);

    private final DiffPort outside;
    private final FileListings listings;
    private final Path replaced;

    /** @param replaced gets a directory for each request, with what that has replaced */
    FileCopier(DiffPort outside, FileListings listings, Path replaced) {
        this.outside = outside;
        this.listings = listings;
        this.replaced = replaced;
    }

    /** Answers another node. */
    public AdminReply part(AdminRequest.ReadFile request) {
        if (!isListed(request.tag(), request.path(), Set.of(Kind.FILE, Kind.PROGRAM, Kind.LINK))) {
            return new AdminReply.Failed(
                    AdminReply.Failure.NOT_FOUND,
                    Message.of("{} is not among the compared files of {}", request.path(), request.tag()));
        }
        var file = Path.of(request.path());
        try {
            if (Files.isSymbolicLink(file)) {
                return new AdminReply.FilePart("", Files.readSymbolicLink(file).toString());
            }
            try (var channel = Files.newByteChannel(file, StandardOpenOption.READ, NOFOLLOW_LINKS)) {
                var bytes = Channels.newInputStream(channel.position(request.offset()))
                        .readNBytes(PART_BYTES);
                return new AdminReply.FilePart(Base64.getEncoder().encodeToString(bytes), "");
            }
        } catch (IOException e) {
            return new AdminReply.Failed(AdminReply.Failure.REFUSED, Message.of(e));
        }
    }

    /** A file that fails stays as it was, and the others are copied. */
    public synchronized AdminReply copy(AdminRequest.CopyFiles request) {
        if (Platform.isWindows()) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED, Message.of("files cannot be copied to a node on Windows"));
        }
        if (!FileCopy.isSource(outside.state(), request.tag(), request.from())) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED,
                    Message.of(
                            "{} no longer runs on {}, so no more files were copied. Next: ark diff {}",
                            request.tag(),
                            request.from(),
                            request.tag()));
        }
        try {
            FileAccess.CURRENT.createDirectories(replaced, "rwx------");
            var kept = Files.createTempDirectory(replaced, TIME.format(Instant.ofEpochMilli(outside.wallMillis())));
            var failures = applyAll(request, request.files(), kept);
            // The target of a link may have come after it.
            var again = request.files().stream()
                    .filter(copy -> failures.containsKey(copy.wanted().path()))
                    .toList();
            var lasting = applyAll(request, again, kept);
            var isUnused = kept.toFile().delete(); // only if it is empty
            return new AdminReply.CopiedFiles(isUnused ? "" : kept.toString(), lasting);
        } catch (IOException e) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED,
                    Message.of("nothing was copied, because the present files cannot be kept: {}", Message.of(e)));
        }
    }

    /** Returns why a step has failed, by its path. */
    private SortedMap<String, String> applyAll(AdminRequest.CopyFiles request, List<FileCopy> files, Path kept) {
        var failures = new TreeMap<String, String>();
        for (FileCopy copy : files) {
            try {
                apply(request, copy.wanted(), kept);
            } catch (IOException e) {
                failures.put(copy.wanted().path(), e.toString());
            }
        }
        return failures;
    }

    private boolean isListed(Tag tag, String path, Set<Kind> kinds) {
        return listings.latest(tag).stream()
                .flatMap(listing -> listing.entries().stream())
                .anyMatch(entry -> entry.path().equals(path) && kinds.contains(entry.kind()));
    }

    private void apply(AdminRequest.CopyFiles request, FileEntry wanted, Path kept) throws IOException {
        var file = Path.of(wanted.path());
        if (wanted.kind() == Kind.MISSING) {
            keep(file, kept);
            Files.deleteIfExists(file);
        } else if (wanted.kind() == Kind.DIRECTORY) {
            if (Files.isSymbolicLink(file) && isListed(request.tag(), wanted.path(), Set.of(Kind.DIRECTORY))) {
                throw new IOException(
                        "it is a link here; change the owner and the mode of " + file.toRealPath() + " yourself");
            }
            keep(file, kept);
            if (!Files.isDirectory(file, NOFOLLOW_LINKS)) {
                Files.deleteIfExists(file);
                Files.createDirectories(file);
            }
            setAccess(file, wanted);
        } else {
            replace(request, wanted, kept);
        }
    }

    /** The new file is made in a private directory, where the owner of its parent cannot turn it into a link. */
    private void replace(AdminRequest.CopyFiles request, FileEntry wanted, Path kept) throws IOException {
        var file = Path.of(wanted.path());
        var parent = Files.createDirectories(Objects.requireNonNull(file.getParent()));
        var workplace = Files.createTempDirectory(parent, ".ark-");
        var fresh = workplace.resolve("new");
        try {
            fetch(request, wanted, fresh);
            keep(file, kept);
            if (Files.isDirectory(file, NOFOLLOW_LINKS)) {
                Files.delete(file);
            }
            FileAccess.CURRENT.move(fresh, file);
            FileAccess.CURRENT.force(parent);
        } finally {
            Files.deleteIfExists(fresh);
            Files.delete(workplace);
        }
    }

    private void fetch(AdminRequest.CopyFiles request, FileEntry wanted, Path fresh) throws IOException {
        var part = ask(request, wanted, 0);
        var mac = outside.key().newFileMac();
        mac.update((wanted.path() + "\0").getBytes(UTF_8));
        if (!part.linkTarget().isEmpty()) {
            var target = Path.of(wanted.path()).resolveSibling(part.linkTarget());
            if (wanted.kind() != Kind.LINK && !hasDigest(target, mac, wanted.digest())) {
                throw new IOException("it is a link to " + target
                        + ", which is missing or differs here; add that to the policy compare");
            }
            Files.createSymbolicLink(fresh, Path.of(part.linkTarget()));
            return;
        }
        try (var out = Files.newOutputStream(fresh, StandardOpenOption.CREATE_NEW)) {
            for (var size = 0L; !part.content().isEmpty() && size <= FileScan.LARGEST_FILE; ) {
                var bytes = Base64.getDecoder().decode(part.content());
                out.write(bytes);
                mac.update(bytes);
                size += bytes.length;
                part = ask(request, wanted, size);
            }
        }
        if (FileScan.finish(mac) != wanted.digest()) {
            throw new IOException("it has changed on " + request.from() + " since the plan");
        }
        FileAccess.CURRENT.force(fresh);
        setAccess(fresh, wanted);
    }

    private static boolean hasDigest(Path file, Mac mac, long digest) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > FileScan.LARGEST_FILE) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            for (var bytes = in.readNBytes(PART_BYTES); bytes.length > 0; bytes = in.readNBytes(PART_BYTES)) {
                mac.update(bytes);
            }
        }
        return FileScan.finish(mac) == digest;
    }

    private AdminReply.FilePart ask(AdminRequest.CopyFiles request, FileEntry wanted, long offset) throws IOException {
        var reply = outside.ask(new AdminRequest.ReadFile(request.from(), request.tag(), wanted.path(), offset));
        if (reply instanceof AdminReply.FilePart part) {
            return part;
        }
        throw new IOException(reply instanceof AdminReply.Failed failed ? failed.text() : "unexpected reply");
    }

    /** The owner comes first, because a change of it clears the set-user-ID bit. */
    private static void setAccess(Path file, FileEntry wanted) throws IOException {
        Files.setAttribute(file, "unix:uid", wanted.uid(), NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", wanted.gid(), NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:mode", wanted.mode(), NOFOLLOW_LINKS);
    }

    /** Not next to the file, where a service would read it with the rest of its directory. */
    private static void keep(Path file, Path kept) throws IOException {
        var copy = kept.resolve(Objects.requireNonNull(file.getRoot()).relativize(file));
        if (Files.exists(file, NOFOLLOW_LINKS) && !Files.exists(copy, NOFOLLOW_LINKS)) {
            Files.createDirectories(Objects.requireNonNull(copy.getParent()));
            Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, NOFOLLOW_LINKS);
            if (Files.isRegularFile(copy, NOFOLLOW_LINKS)) {
                FileAccess.CURRENT.force(copy);
            }
        }
    }
}
