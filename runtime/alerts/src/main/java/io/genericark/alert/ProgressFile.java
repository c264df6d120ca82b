package io.genericark.alert;

import io.genericark.durable.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** What destinations have got, for the time when no node runs. It counts for one log only. Blocks on the disk. */
public final class ProgressFile {
    private final Path file;
    private String written = "";

    public ProgressFile(Path directory) {
        file = directory.resolve("progress");
    }

    public SortedMap<String, DeliveryProgress> read(UUID log) throws IOException {
        try {
            var found = SharedProgress.parse(Files.readString(file).strip())
                    .filter(shared -> shared.settings().equals(log.toString()));
            return found.isPresent() ? found.get().delivered() : new TreeMap<>();
        } catch (NoSuchFileException none) {
            return new TreeMap<>();
        }
    }

    public void write(UUID log, SortedMap<String, DeliveryProgress> delivered) throws IOException {
        var text = new SharedProgress(log.toString(), delivered).text(Integer.MAX_VALUE);
        if (!text.equals(written)) {
            AtomicFile.replace(file, text);
            written = text;
        }
    }
}
