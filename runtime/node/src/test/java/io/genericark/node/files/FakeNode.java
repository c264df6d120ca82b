package io.genericark.node.files;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.diff.FileListing;
import io.genericark.keys.ClusterKey;
import io.genericark.node.checks.CheckScheduler;
import io.genericark.process.FileStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A node whose machine is a directory. Time moves only when a test moves it. */
final class FakeNode implements DiffPort, Disk {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    final NodeId id;
    final Path root;
    final Set<Path> touched = ConcurrentHashMap.newKeySet();
    final List<Path> opened = new CopyOnWriteArrayList<>();
    final List<AdminReply> received = new ArrayList<>();
    final Map<Path, Integer> uids = new ConcurrentHashMap<>();
    final Set<Path> unreadable = ConcurrentHashMap.newKeySet();
    final Map<Path, CountDownLatch> hung = new ConcurrentHashMap<>();
    ClusterKey key = ClusterKey.of("0123456789abcdef0123456789abcdef");
    KitFiles kitFiles = new KitFiles.Unsupported();
    Function<AdminRequest.LastFiles, AdminReply> peer = _ -> new AdminReply.Pending();
    DiffMonitor monitor;
    private final Supplier<ClusterState> state;
    private CheckScheduler scheduler = new CheckScheduler(this::nanoTime, Runnable::run);
    private long nanos;

    FakeNode(NodeId id, Path root, Supplier<ClusterState> state) {
        this.id = id;
        this.root = root;
        this.state = state;
        monitor = start(Duration.ofMinutes(1));
    }

    /** @param patience after which a call of the disk counts as hung */
    DiffMonitor start(Duration patience) {
        var started = new DiffMonitor(id, this, new FileListings(id, this, new WatchedDisk(this, patience)), INTERVAL);
        scheduler = new CheckScheduler(this::nanoTime, Runnable::run);
        scheduler.add(started);
        return started;
    }

    void pass(Duration time) throws InterruptedException {
        nanos += time.toNanos();
        scheduler.tick();
    }

    Path file(String path) {
        return root.resolve(path.substring(1));
    }

    void write(String path, String content) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file(path).getParent()));
        Files.writeString(file(path), content);
    }

    FileListing scan(Tag tag) {
        return ((AdminReply.ListedFiles) monitor.scan(tag)).listing();
    }

    private Path real(Path path) throws IOException {
        touched.add(path);
        var latch = hung.get(path);
        try {
            if (latch != null) {
                latch.await();
            }
        } catch (InterruptedException e) {
            throw new InterruptedIOException();
        }
        return root.resolve(Objects.requireNonNull(path.getRoot()).relativize(path));
    }

    @Override
    public FileStatus status(Path file) throws IOException {
        var real = Disk.super.status(real(file));
        return new FileStatus(
                real.type(),
                real.mode(),
                uids.getOrDefault(file, 0),
                0,
                real.size(),
                real.changedMillis(),
                real.stamp());
    }

    @Override
    public Path target(Path link) throws IOException {
        return Disk.super.target(real(link));
    }

    @Override
    public List<Path> children(Path directory, Predicate<Path> isWanted, int most) throws IOException {
        if (unreadable.contains(directory)) {
            throw new AccessDeniedException(directory.toString());
        }
        return Disk.super.children(real(directory), isWanted, most).stream()
                .map(child -> directory.resolve(Objects.requireNonNull(child.getFileName())))
                .toList();
    }

    @Override
    public InputStream open(Path file) throws IOException {
        if (unreadable.contains(file)) {
            throw new AccessDeniedException(file.toString());
        }
        opened.add(file);
        return Disk.super.open(real(file));
    }

    @Override
    public ClusterState state() {
        return state.get();
    }

    @Override
    public ClusterKey key() {
        return key;
    }

    /** Far from the times of the files, so that all of them count as settled. */
    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public KitFiles askKit(Resource resource) {
        return kitFiles;
    }

    @Override
    public AdminReply ask(AdminRequest.ToNode request) {
        var reply = AdminJson.reply(
                AdminJson.line(peer.apply((AdminRequest.LastFiles) AdminJson.request(AdminJson.line(request)))));
        received.add(reply);
        return reply;
    }
}
