package io.genericark.durable;

import io.genericark.durable.DamagedRecordException.Damage;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file {@code formation} of a state directory: its {@link LogOwnership}. Blocks on the disk.
 *
 * <p>A log's directory is created before the file names it, and the file names it before the node votes. So if the named log is missing, it
 * was lost together with votes; and a log without entries never had any.
 */
public final class FormationFile {
    private static final Logger LOG = LoggerFactory.getLogger(FormationFile.class);
    private static final int CONTENT_VERSION = 1;
    private static final Pattern LOG_NAME = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final JsonMapper JSON = JsonMapper.shared();

    private final DurableFile file;
    private final Path logs;

    /** @param logs where each formation's log is a directory of the formation's name */
    public FormationFile(StateDirectory directory, Path logs) {
        this.file = directory.file("formation", CONTENT_VERSION);
        this.logs = logs;
    }

    /**
     * Reads the record, and detects a lost log.
     *
     * @param unrecorded the formation of a log that is older than this file
     */
    public LogOwnership read(UUID unrecorded) throws IOException {
        return switch (file.read()) {
            case ReadResult.Absent<byte[]>() ->
                write(
                        logs().isEmpty()
                                ? LogOwnership.empty()
                                : new LogOwnership(
                                        UUID.randomUUID(),
                                        Formation.joined(unrecorded),
                                        LogOwnership.Entry.FOUNDER,
                                        null,
                                        null));
            case ReadResult.Present<byte[]>(byte[] content) -> {
                var recorded = parse(content);
                if (recorded.formation() != null) {
                    yield ifThere(recorded, recorded.formation());
                }
                setAside();
                yield recorded;
            }
        };
    }

    private LogOwnership ifThere(LogOwnership recorded, Formation formation) throws IOException {
        if (Files.isDirectory(staged(formation))) {
            setAside();
            Files.createDirectories(logs);
            FileAccess.CURRENT.force(logs.resolveSibling("."));
            FileAccess.CURRENT.move(staged(formation), log(formation));
            FileAccess.CURRENT.force(logs);
            FileAccess.CURRENT.force(logs.resolveSibling("."));
        }
        if (Files.isDirectory(log(formation))) {
            return recorded;
        }
        LOG.warn(
                "the consensus log {} is missing: this node has lost its votes and does not vote until the others"
                        + " add it again",
                log(formation));
        return forget();
    }

    /** Creates the directory for a formation's log; from now on the state directory belongs to that formation. */
    public LogOwnership enter(LogOwnership own, Formation formation, LogOwnership.Entry entry) throws IOException {
        Files.createDirectories(log(formation).resolve("current"));
        FileAccess.CURRENT.force(log(formation));
        FileAccess.CURRENT.force(logs);
        FileAccess.CURRENT.force(file.path().resolveSibling("."));
        return write(new LogOwnership(own.nonce(), formation, entry, own.store(), own.storeId()));
    }

    /** Where the log of a recovery is written before {@link #replace}. */
    public Path staged(Formation formation) {
        return logs.resolveSibling("log.new-" + formation.id());
    }

    /**
     * From now on the state directory belongs to the formation whose log is {@link #staged}, and no store votes. The next {@link #read} moves
     * that log into place, and the present one to {@link #keptIn}, together with a copy of this file.
     */
    public void replace(Formation formation) throws IOException {
        Files.copy(file.path(), logs.resolve("formation"), StandardCopyOption.REPLACE_EXISTING);
        FileAccess.CURRENT.force(logs.resolve("formation"));
        FileAccess.CURRENT.force(logs.resolveSibling("."));
        write(new LogOwnership(UUID.randomUUID(), formation, LogOwnership.Entry.ADDED, null, null));
    }

    /** Where the present log goes when it is no longer used. */
    public Path keptIn() {
        var number = 1;
        while (Files.exists(logs.resolveSibling("log.old-" + number))) {
            number++;
        }
        return logs.resolveSibling("log.old-" + number);
    }

    /** Records that another store votes in the same log. */
    public LogOwnership changeStore(LogOwnership next) throws IOException {
        return write(next);
    }

    /** Renames logs that the node must not use any more; nothing is deleted. */
    private void setAside() throws IOException {
        if (logs().isEmpty()) {
            return;
        }
        var kept = keptIn();
        Files.move(logs, kept);
        LOG.warn("the old consensus log is no longer used and was moved to {}; you can delete it", kept);
    }

    /** Turns the directory into that of an empty node; the next {@link #read} renames its log. */
    public LogOwnership forget() throws IOException {
        return write(LogOwnership.empty());
    }

    private LogOwnership write(LogOwnership next) throws IOException {
        file.replace(JSON.writeValueAsBytes(next));
        return next;
    }

    private Path log(Formation formation) {
        return logs.resolve(formation.id().toString());
    }

    private List<Path> logs() throws IOException {
        if (!Files.isDirectory(logs)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(logs)) {
            return all.filter(f ->
                            LOG_NAME.matcher(String.valueOf(f.getFileName())).matches())
                    .toList();
        }
    }

    private LogOwnership parse(byte[] content) throws DamagedRecordException {
        try {
            return JSON.readValue(content, LogOwnership.class);
        } catch (JacksonException e) {
            throw new DamagedRecordException(file.path(), Damage.UNREADABLE_CONTENT, e.getOriginalMessage());
        }
    }
}
