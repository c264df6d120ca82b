package io.genericark.consensus;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Snapshot files as Ratis' {@link SimpleStateMachineStorage} names them, each with its checksum file.
 *
 * <p>A snapshot has its final name only when it and its checksum are durable, so one without a checksum is damage and
 * never a crash in between.
 */
final class SnapshotFiles {
    private static final String UNFINISHED = ".ark-tmp";

    private SnapshotFiles() {}

    static Path write(Path directory, TermIndex last, ReplicatedMachine machine) throws IOException {
        deleteUnfinished(directory);
        Path target = directory.resolve(SimpleStateMachineStorage.getSnapshotFileName(last.getTerm(), last.getIndex()));
        Path unfinished = directory.resolve(target.getFileName() + UNFINISHED);
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            machine.snapshot(out);
        }
        FileAccess.CURRENT.force(unfinished);
        MD5FileUtil.saveMD5File(target.toFile(), MD5FileUtil.computeMd5ForFile(unfinished.toFile()));
        FileAccess.CURRENT.move(unfinished, target);
        FileAccess.CURRENT.force(directory);
        return target;
    }

    /** Returns the file; throws with an explanation if its content differs from what was written. */
    static Path verified(Path snapshot) throws IOException {
        MD5Hash stored = MD5FileUtil.readStoredMd5ForFile(snapshot.toFile());
        if (stored == null) {
            throw new IOException("its checksum file " + snapshot.getFileName() + ".md5 is missing");
        }
        MD5Hash computed = MD5FileUtil.computeMd5ForFile(snapshot.toFile());
        if (!stored.equals(computed)) {
            throw new IOException("its MD5 is " + computed + ", but " + stored + " was recorded when it was written");
        }
        return snapshot;
    }

    /** Makes a snapshot that Ratis received and renamed without fsync as durable as one of our own. */
    static void makeDurable(Path snapshot) throws IOException {
        Path directory = snapshot.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(snapshot + " has no directory");
        }
        FileAccess.CURRENT.force(snapshot);
        FileAccess.CURRENT.force(
                MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath());
        FileAccess.CURRENT.force(directory);
        FileAccess.CURRENT.force(directory.resolveSibling("."));
    }

    private static void deleteUnfinished(Path directory) throws IOException {
        try (var files = Files.newDirectoryStream(directory, "*" + UNFINISHED)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
