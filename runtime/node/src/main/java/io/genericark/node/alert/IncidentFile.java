package io.genericark.node.alert;

import io.genericark.codec.MessageModule;
import io.genericark.durable.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the incidents of a node over its restart. For one thread; blocks on the disk. */
final class IncidentFile {
    private static final Logger LOG = LoggerFactory.getLogger(IncidentFile.class);

    /** Built on first use: most clusters have no alerts. */
    private static final class Json {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .addModule(new MessageModule())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();
    }

    private final Path file;
    private Content written = new Content("", Incidents.Saved.NONE);
    private String log = "";

    /** @param log to which the incidents belong; empty if that is not known yet */
    private record Content(String log, Incidents.Saved incidents) {}

    IncidentFile(Path directory) {
        file = directory.resolve("incidents.json");
    }

    Incidents.Saved read() {
        try {
            written = Json.MAPPER.readValue(Files.readString(file), Content.class);
            log = written.log();
        } catch (NoSuchFileException none) {
            return Incidents.Saved.NONE;
        } catch (IOException | JacksonException e) {
            LOG.warn("{} cannot be read, so open alerts may end under another id: {}", file, e.toString());
        }
        return written.incidents();
    }

    /** Binds the incidents to this consensus log. Returns false if those that were read belong to another log. */
    boolean bindTo(UUID present) {
        var isSame = log.isEmpty() || log.equals(present.toString());
        log = present.toString();
        return isSame;
    }

    void write(Incidents.Saved incidents) throws IOException {
        var content = new Content(log, incidents);
        if (!content.equals(written)) {
            AtomicFile.replace(file, Json.MAPPER.writeValueAsString(content));
            written = content;
        }
    }
}
