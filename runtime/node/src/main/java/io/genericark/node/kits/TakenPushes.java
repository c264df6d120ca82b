package io.genericark.node.kits;

import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file {@code pushed-kits} of a state directory: for each kit, the last push that this node has written, and its files. Blocks on the
 * disk; for one thread.
 */
final class TakenPushes {
    private static final int CONTENT_VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final DurableFile file;

    /**
     * One push that was written.
     *
     * @param hashes of its files, by path; null if the stored push has none
     */
    record Taken(long number, List<String> files, @Nullable SortedMap<String, String> hashes) {
        Taken {
            files = List.copyOf(files);
        }

        static Taken of(PushedKit kit) {
            return new Taken(
                    kit.number(),
                    kit.files().stream().map(PushedFile::path).toList(),
                    ScriptsDirectory.hashes(kit.files()));
        }
    }

    private record Content(SortedMap<String, Taken> kits) {
        Content {
            kits = Collections.unmodifiableSortedMap(new TreeMap<>(kits));
        }
    }

    TakenPushes(StateDirectory directory) {
        file = directory.file("pushed-kits", CONTENT_VERSION);
    }

    /** The pushes that this node has taken, by kit name; empty before the first one. */
    SortedMap<String, Taken> read() throws IOException {
        return switch (file.read()) {
            case ReadResult.Absent<byte[]>() -> new TreeMap<>();
            case ReadResult.Present<byte[]>(byte[] content) -> parse(content);
        };
    }

    private SortedMap<String, Taken> parse(byte[] content) throws IOException {
        try {
            return new TreeMap<>(JSON.readValue(content, Content.class).kits());
        } catch (JacksonException e) {
            throw new IOException(file.path() + " cannot be read: " + e.getOriginalMessage(), e);
        }
    }

    void replace(SortedMap<String, Taken> kits) throws IOException {
        file.replace(JSON.writeValueAsBytes(new Content(kits)));
    }
}
