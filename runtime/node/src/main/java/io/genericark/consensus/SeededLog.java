package io.genericark.consensus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.AtomicFileOutputStream;

/** Writes the files of a new group that has one voter and begins with a snapshot, as Ratis leaves them after it has installed one. */
public final class SeededLog {
    private static final long TERM = 1;

    private SeededLog() {}

    /**
     * Everything is durable when this returns.
     *
     * @param directory is to become the group's directory
     * @param settings of the new group; its only voter is {@code self}
     * @param index the last one that the snapshot covers
     */
    public static void write(Path directory, ConsensusSettings settings, long index, ReplicatedMachine machine)
            throws IOException {
        Path current = Files.createDirectories(directory.resolve("current"));
        LogEntryProto voters = LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(RatisTuning.peer(settings, settings.self()).getRaftPeerProto()))
                .build();
        write(current.resolve("raft-meta"), ("term=" + TERM + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8));
        write(current.resolve("raft-meta.conf"), voters.toByteArray());
        SnapshotFiles.makeDurable(SnapshotFiles.write(
                Files.createDirectories(directory.resolve("sm")), TermIndex.valueOf(TERM, index), machine));
    }

    private static void write(Path file, byte[] content) throws IOException {
        try (var out = new AtomicFileOutputStream(file.toFile())) {
            out.write(content);
        }
    }
}
