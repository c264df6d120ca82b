package io.genericark.node.common;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminReply.RecordedDrill;
import io.genericark.core.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * What this node has recorded during the latest drill: the kit-host's calls to AWS, and the gaps between the answers to its probe. These
 * are files in the run directory, so they outlive a node process that the drill kills. One thread writes, and any may read. Blocks.
 */
public final class DrillRecord {
    private static final int MOST_GAP_BYTES = 64 * 1024;

    private final Path directory;
    /** The kit-host appends to this file while it exists. */
    private final Path calls;

    private final Path endedCalls;
    private final Path gaps;
    private final Path drill;

    public DrillRecord(Path runDir) {
        directory = runDir.resolve("drill");
        calls = directory.resolve("calls");
        endedCalls = directory.resolve("ended-calls");
        gaps = directory.resolve("gaps");
        drill = directory.resolve("id");
    }

    /** Tells a kit-host where to record. */
    public String kitHostOption() {
        return "-Dark.aws.calls=" + calls;
    }

    /** Replaces the record of an earlier drill, or continues that of this one. */
    public void begin(long id) throws IOException {
        if (!isOf(id)) {
            Files.createDirectories(directory);
            Files.deleteIfExists(drill);
            Files.deleteIfExists(endedCalls);
            Files.writeString(gaps, "");
            Files.writeString(calls, "");
            Files.writeString(drill, Long.toString(id));
        } else if (Files.exists(endedCalls)) {
            Files.move(endedCalls, calls, ATOMIC_MOVE);
        }
    }

    public void end() throws IOException {
        if (Files.exists(calls)) {
            Files.move(calls, endedCalls, ATOMIC_MOVE);
        }
    }

    public void add(RecordedDrill.Gap gap) throws IOException {
        if (Files.size(gaps) < MOST_GAP_BYTES) {
            Files.writeString(gaps, gap.endMillis() + " " + gap.millis() + "\n", StandardOpenOption.APPEND);
        }
    }

    public AdminReply read(long id) {
        try {
            return isOf(id)
                    ? new RecordedDrill(readCalls(), readGaps())
                    : new AdminReply.Failed(
                            Failure.NOT_FOUND,
                            Message.of("it keeps only the record of its latest drill, until it reboots"));
        } catch (IOException e) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of(e));
        }
    }

    private boolean isOf(long id) throws IOException {
        return Files.exists(drill) && Files.readString(drill).equals(Long.toString(id));
    }

    private String readCalls() throws IOException {
        try {
            return Files.readString(calls);
        } catch (NoSuchFileException ended) {
            return Files.readString(endedCalls);
        }
    }

    private List<RecordedDrill.Gap> readGaps() throws IOException {
        var text = Files.readString(gaps);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", -1))
                .map(words -> new RecordedDrill.Gap(Long.parseLong(words[0]), Long.parseLong(words[1])))
                .toList();
    }
}
