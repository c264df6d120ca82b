package io.genericark.alert;

import io.genericark.durable.AtomicFile;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The files by which a node hands alerts over to the process that sends them.
 *
 * <pre>
 * destinations.conf                 the valid settings
 * waiting/, sent/, failed/          a file for each alert and destination; only the last ones of the latter two are kept
 * attempts/DESTINATION.json         how it went lately
 * progress, incidents.json          what the node keeps for its next start
 * </pre>
 *
 * Every change is one rename, so that neither side sees half a file. Blocks on the disk.
 */
public record Outbox(Path directory) {
    private static final int KEPT = 50;

    /** Where an entry is. */
    public enum Box {
        WAITING,
        SENT,
        /** The entries whose delivery was given up. */
        FAILED;

        String directory() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The copy of the valid settings. */
    public Path destinations() {
        return directory.resolve("destinations.conf");
    }

    public void write(List<Destination> destinations) throws IOException {
        AtomicFile.replace(destinations(), AlertsFile.text(destinations));
    }

    /** The entries in a box, in the order in which they are sent. */
    public List<OutboxEntry> list(Box box) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(box.directory()))) {
            return files.flatMap(file -> OutboxEntry.of(file).stream())
                    .sorted(OutboxEntry.ORDER)
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** Reads an entry's alert; empty if its file is gone or damaged. */
    public Optional<Alert> read(OutboxEntry entry, Box box) throws IOException {
        try {
            return Optional.of(AlertJson.read(Files.readString(file(entry, box))));
        } catch (NoSuchFileException | JacksonException e) {
            return Optional.empty();
        }
    }

    public void put(OutboxEntry entry, Alert alert) throws IOException {
        AtomicFile.replace(file(entry, Box.WAITING), AlertJson.stored(alert));
    }

    public void withdraw(OutboxEntry entry) throws IOException {
        Files.deleteIfExists(file(entry, Box.WAITING));
    }

    /** An entry was sent, or given up. */
    public void done(OutboxEntry entry, Box box) throws IOException {
        Files.createDirectories(directory.resolve(box.directory()));
        try {
            FileAccess.CURRENT.move(file(entry, Box.WAITING), file(entry, box));
        } catch (NoSuchFileException withdrawn) {
            Files.deleteIfExists(file(entry, Box.WAITING));
        }
    }

    /** Deletes the oldest of these entries, of which the node has taken note. */
    public void trim(List<OutboxEntry> noted, Box box) throws IOException {
        for (var old : noted.subList(0, Math.max(0, noted.size() - KEPT))) {
            Files.deleteIfExists(file(old, box));
        }
    }

    public Attempts attempts(String destination) throws IOException {
        try {
            return AlertJson.MAPPER.readValue(Files.readString(attemptsFile(destination)), Attempts.class);
        } catch (NoSuchFileException | JacksonException e) {
            return Attempts.NONE;
        }
    }

    public void save(String destination, Attempts attempts) throws IOException {
        AtomicFile.replace(attemptsFile(destination), AlertJson.MAPPER.writeValueAsString(attempts));
    }

    private Path attemptsFile(String destination) {
        return directory.resolve("attempts").resolve(destination + ".json");
    }

    private Path file(OutboxEntry entry, Box box) {
        return directory.resolve(box.directory()).resolve(entry.fileName());
    }
}
