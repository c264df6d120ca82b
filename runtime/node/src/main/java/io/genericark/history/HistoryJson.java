package io.genericark.history;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.genericark.codec.Codec;
import io.genericark.codec.MessageModule;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.OpenOperations;
import io.genericark.core.history.Operation;
import io.genericark.core.history.Steps;
import java.util.List;
import java.util.UUID;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * The format of the history files: JSON, one document a line. The first line names the format and the log, every other one is an operation
 * or a gap. Fields may be added within a version; what is unknown is ignored.
 */
final class HistoryJson {
    static final String FORMAT = "ark.operations/1";

    private static final String INDEX = "{\"index\":";
    private static final JsonMapper MAPPER = Codec.mapper()
            .rebuild()
            .addModule(new MessageModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final JsonMapper WITHOUT_STEPS = MAPPER.rebuild()
            .addModule(new SimpleModule("without-steps").addDeserializer(Steps.class, new SkippedSteps()))
            .build();

    private HistoryJson() {}

    private static final class SkippedSteps extends ValueDeserializer<Steps> {
        @Override
        public Steps deserialize(JsonParser parser, DeserializationContext context) {
            parser.skipChildren();
            return new Steps(List.of(), 0);
        }
    }

    /** The first line of a file. */
    record Header(String format, UUID log) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Format(String format) {}

    private record Stored(String format, UUID log, OpenOperations open) {}

    private record OfOperation(long index, Operation operation) {}

    private record OfGap(long index, HistoryGap gap) {}

    static String header(UUID log) {
        return MAPPER.writeValueAsString(new Header(FORMAT, log));
    }

    /** Throws a {@link JacksonException} for anything that is no header of this format. */
    static Header header(String line) {
        return MAPPER.readValue(line, Header.class);
    }

    static String format(String json) {
        return MAPPER.readValue(json, Format.class).format();
    }

    static String line(HistoryEntry entry) {
        return MAPPER.writeValueAsString(
                switch (entry) {
                    case HistoryEntry.Ended(long index, Operation operation) -> new OfOperation(index, operation);
                    case HistoryEntry.Missing(long index, HistoryGap gap) -> new OfGap(index, gap);
                });
    }

    static HistoryEntry entry(String line) {
        return entry(MAPPER, line);
    }

    /** An entry whose operation has no steps. To read those takes most of the time. */
    static HistoryEntry outline(String line) {
        return entry(WITHOUT_STEPS, line);
    }

    private static HistoryEntry entry(JsonMapper mapper, String line) {
        if (line.indexOf("\"gap\":") == line.indexOf(',') + 1) {
            var gap = mapper.readValue(line, OfGap.class);
            return new HistoryEntry.Missing(gap.index(), gap.gap());
        }
        var ended = mapper.readValue(line, OfOperation.class);
        return new HistoryEntry.Ended(ended.index(), ended.operation());
    }

    /** The index of an entry, without reading the rest of its line; -1 when it has none. */
    static long index(String line) {
        var end = line.indexOf(',');
        if (!line.startsWith(INDEX) || end < 0) {
            return -1;
        }
        try {
            return Long.parseLong(line, INDEX.length(), end, 10);
        } catch (NumberFormatException damaged) {
            return -1;
        }
    }

    static String checkpoint(Checkpoint checkpoint) {
        return MAPPER.writeValueAsString(new Stored(FORMAT, checkpoint.log(), checkpoint.open()));
    }

    static Checkpoint checkpoint(String json) {
        var stored = MAPPER.readValue(json, Stored.class);
        return new Checkpoint(stored.log(), stored.open());
    }
}
