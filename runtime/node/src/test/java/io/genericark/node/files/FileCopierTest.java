package io.genericark.node.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.FileSelection;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.diff.FileComparison;
import io.genericark.diff.FileCopy;
import io.genericark.diff.FileListing;
import io.genericark.keys.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One directory is first the owner's, whose answers are recorded, and then the standby's. */
class FileCopierTest implements DiffPort {
    private static final NodeId A = new NodeId("a");
    private static final Tag APP = new Tag("app");

    private final Path etc;
    private final FileListings listings =
            new FileListings(A, this, new WatchedDisk(new Disk() {}, Duration.ofMinutes(1)));
    private final FileCopier copier;
    private final Map<AdminRequest, AdminReply> answers = new HashMap<>();
    private ClusterState state = ClusterState.EMPTY;

    FileCopierTest(@TempDir Path directory) throws IOException {
        etc = Files.createDirectory(directory.resolve("etc"));
        copier = new FileCopier(this, listings, directory.resolve("replaced"));
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.CreateResource(Resource.of(APP, "app", "app", new TreeMap<>())));
        apply(new Command.Restore(APP, A));
        apply(new Command.Report(A, 1, state.placementOf(APP).epoch(), APP, ResourceState.ISP, ""));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Test
    void nothingIsCopiedFromANodeThatHasLostTheService() throws Exception {
        write("app.conf", "new", "rw-------");
        var owner = becomeStandby();
        write("app.conf", "old", "rw-------");
        apply(new Command.Report(A, 1, state.placementOf(APP).epoch(), APP, ResourceState.OSF, "failed"));

        assertThat(copier.copy(new AdminRequest.CopyFiles(A, "1", APP, A, FileCopy.plan(owner, scan()))))
                .isInstanceOf(AdminReply.Failed.class);
        assertThat(etc.resolve("app.conf")).hasContent("old");
    }

    @Test
    void aFileDoesNotGiveWayToALinkThatLeadsNowhere() throws Exception {
        var archived = Files.writeString(etc.resolveSibling("cert7.pem"), "new");
        Files.createSymbolicLink(etc.resolve("cert.pem"), Path.of("../cert7.pem"));
        var owner = becomeStandby();
        Files.delete(archived);
        write("cert.pem", "old", "rw-------");

        assertThat(copy(owner).failures().values()).singleElement().asString().contains("cert7.pem, which is missing");
        assertThat(etc.resolve("cert.pem")).hasContent("old");
    }

    @Test
    void aLinkToTheComparedDirectoryStays() throws Exception {
        write("app.conf", "same", "rw-------");
        Files.setPosixFilePermissions(etc, PosixFilePermissions.fromString("rwx--x---"));
        var owner = becomeStandby();
        write("app.conf", "same", "rw-------");
        Files.createSymbolicLink(etc, Files.move(etc, etc.resolveSibling("real")));

        assertThat(copy(owner).failures()).containsOnlyKeys(etc.toString());
        assertThat(etc.resolve("app.conf")).hasContent("same");
    }

    @Test
    void theStandbyEndsWithTheOwnersFilesAndKeepsItsOwn() throws Exception {
        write("app.conf", "new", "rw-r-----");
        write("keys/large", "x".repeat(100_000), "rwx------");
        Files.setPosixFilePermissions(etc.resolve("keys"), PosixFilePermissions.fromString("rwx--x---"));
        Files.createSymbolicLink(etc.resolve("active"), Path.of("app.conf"));
        var owner = becomeStandby();
        write("app.conf", "old", "rw-rw-rw-");
        write("conf.d/extra.conf", "extra", "rw-------");

        var copied = copy(owner);

        assertThat(copied.failures()).isEmpty();
        Files.delete(etc.resolve("conf.d"));
        assertThat(FileComparison.of(owner, scan())).isEmpty();
        assertThat(etc.resolve("active")).isSymbolicLink();
        assertThat(Path.of(copied.keptIn() + etc + "/app.conf")).hasContent("old");
        assertThat(Path.of(copied.keptIn() + etc + "/conf.d/extra.conf")).hasContent("extra");
    }

    @Test
    void aFileThatHasChangedSinceThePlanIsNotCopied() throws Exception {
        write("app.conf", "planned", "rw-------");
        var planned = scan();
        write("app.conf", "edited!", "rw-------");
        becomeStandby();
        write("app.conf", "old", "rw-------");

        assertThat(copy(planned).failures().values()).singleElement().asString().contains("has changed on a");
        assertThat(etc).isDirectoryNotContaining("glob:**/.ark-*");
        assertThat(etc.resolve("app.conf")).hasContent("old");
    }

    @Test
    void aNodeHandsOutOnlyComparedFiles() throws Exception {
        scan();

        assertThat(copier.part(new AdminRequest.ReadFile(A, APP, "/etc/passwd", 0)))
                .isInstanceOf(AdminReply.Failed.class);
    }

    private AdminReply.CopiedFiles copy(FileListing owner) throws Exception {
        return (AdminReply.CopiedFiles)
                copier.copy(new AdminRequest.CopyFiles(A, "1", APP, A, FileCopy.plan(owner, scan())));
    }

    /** Records what the owner would answer, and empties the directory. */
    private FileListing becomeStandby() throws Exception {
        var owner = scan();
        for (var entry : owner.entries()) {
            for (var offset : List.of(0L, 65_536L, Files.size(Path.of(entry.path())))) {
                var request = new AdminRequest.ReadFile(A, APP, entry.path(), offset);
                answers.put(request, copier.part(request));
            }
        }
        for (var entry : owner.entries().reversed()) {
            Files.delete(Path.of(entry.path()));
        }
        return owner;
    }

    private FileListing scan() throws Exception {
        var app = Resource.of(APP, "app", "app", new TreeMap<>());
        return listings.scan(
                app.withPolicy(app.policy().withCompared(FileSelection.NONE.withPaths(List.of(etc.toString())))));
    }

    private void write(String name, String text, String mode) throws IOException {
        var file = etc.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString(mode));
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public ClusterKey key() {
        return ClusterKey.of("0123456789abcdef0123456789abcdef");
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long nanoTime() {
        return 0;
    }

    @Override
    public KitFiles askKit(Resource resource) {
        return new KitFiles.Unsupported();
    }

    @Override
    public AdminReply ask(AdminRequest.ToNode request) {
        return Objects.requireNonNull(answers.get(request));
    }
}
