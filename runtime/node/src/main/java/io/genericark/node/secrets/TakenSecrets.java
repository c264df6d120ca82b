package io.genericark.node.secrets;

import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The file {@code secret-versions} of a state directory: the last change of each secret that this node has followed. Blocks; for one thread. */
final class TakenSecrets {
    private final DurableFile file;

    private record Content(SortedMap<String, String> versions) {}

    TakenSecrets(StateDirectory directory) {
        file = directory.file("secret-versions", 1);
    }

    SortedMap<String, String> read() throws IOException {
        try {
            return switch (file.read()) {
                case ReadResult.Absent<byte[]>() -> Collections.emptySortedMap();
                case ReadResult.Present<byte[]>(byte[] content) ->
                    JsonMapper.shared().readValue(content, Content.class).versions();
            };
        } catch (JacksonException e) {
            throw new IOException(file.path() + " cannot be read: " + e.getOriginalMessage(), e);
        }
    }

    void replace(SortedMap<String, String> versions) throws IOException {
        file.replace(JsonMapper.shared().writeValueAsBytes(new Content(new TreeMap<>(versions))));
    }
}
