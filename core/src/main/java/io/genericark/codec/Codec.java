package io.genericark.codec;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads the core's values as JSON in UTF-8. Equal values give equal bytes on every node. Thread-safe.
 *
 * <p>Reading is strict: an unknown command, or an unknown, missing or null property, is refused with an
 * {@link UnreadableException}. A replica that skipped what it does not understand would diverge from the others.
 */
public final class Codec {
    /** The released format. Its commands have no level of their own: {@link OlderFormats} completes them. */
    private static final int RELEASED = 3;

    private static final int HEADER_BYTES = 32;

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new CoreModule())
            .changeDefaultVisibility(v -> v.withVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE))
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY, MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .injectableValues(new NewProperties.Values())
            .changeDefaultNullHandling(v -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private Codec() {}

    /** The mapper of this codec, for other protocols that contain the core's values. */
    public static JsonMapper mapper() {
        return MAPPER;
    }

    /** Encodes a submission in the form that is read by every version that knows its command. */
    public static byte[] encode(Submission submission) {
        return encode(submission, FormatLevels.OLDEST);
    }

    /** Encodes a submission for the log of a cluster that has this format level. */
    public static byte[] encode(Submission submission, int level) {
        return writer(level).writeValueAsBytes(submission);
    }

    /** Writes what a node stores or sends while its cluster has this format level. */
    public static ObjectWriter writer(int level) {
        return MAPPER.writer().withAttribute(MessageJson.IDS, Feature.MESSAGE_IDS.existsAt(level));
    }

    public static Submission decodeSubmission(byte[] json) {
        var submission = read("a command", json, Submission.class, OlderFormats::completeSubmission);
        // the commands after it follow rules that this version does not know
        if (submission.command() instanceof Command.FinishUpgrade finish
                && finish.formatLevel() > FormatLevels.NEWEST) {
            throw tooNew("a log", format(finish.formatLevel()));
        }
        if (submission.command() instanceof Command.Form form && form.formatLevel() > FormatLevels.NEWEST) {
            throw tooNew("a log", format(form.formatLevel()));
        }
        return submission;
    }

    private static UnreadableException tooNew(String what, String format) {
        return new UnreadableException("cannot read " + what + " of format " + format + ": this version reads up to "
                + format(FormatLevels.NEWEST) + "; use the version of ark that wrote it, or a later one");
    }

    /** A snapshot in the format that all nodes of the cluster read. */
    public static byte[] encodeState(ClusterState state) {
        return writer(state.formatLevel()).writeValueAsBytes(new Snapshot(format(state.formatLevel()), state));
    }

    /** Writes a snapshot of the state to the stream without a copy in memory, and closes the stream. */
    public static void encodeState(ClusterState state, OutputStream out) throws IOException {
        try {
            writer(state.formatLevel()).writeValue(out, new Snapshot(format(state.formatLevel()), state));
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    /** Reads a snapshot without a copy in memory, unless its format is unknown or has to be completed. */
    public static ClusterState decodeState(InputStream snapshot) throws IOException {
        var in = new BufferedInputStream(snapshot);
        in.mark(HEADER_BYTES);
        var start = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        if (IntStream.rangeClosed(FormatLevels.OLDEST, FormatLevels.NEWEST)
                .noneMatch(level -> start.startsWith("{\"format\":\"" + format(level) + "\""))) {
            return decodeState(in.readAllBytes());
        }
        try {
            return MAPPER.readerFor(Snapshot.class)
                    .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .<Snapshot>readValue(in)
                    .state();
        } catch (JacksonException e) {
            throw unreadable("a snapshot", e);
        }
    }

    private static String format(int level) {
        return "ark.state/" + level;
    }

    /** Checks the format first, so that the error message for a newer snapshot names its format. */
    public static ClusterState decodeState(byte[] json) {
        var format = read("a snapshot", json, Header.class).format();
        if (IntStream.rangeClosed(RELEASED, FormatLevels.NEWEST)
                .noneMatch(level -> format(level).equals(format))) {
            throw tooNew("a snapshot", format);
        }
        return read("a snapshot", json, Snapshot.class, OlderFormats::completeSnapshot)
                .state();
    }

    public static byte[] encodeOutcome(CommandResult applied) {
        return writer(applied.state().formatLevel())
                .forType(SubmitResult.class)
                .writeValueAsBytes(SubmitResult.of(applied));
    }

    public static SubmitResult decodeOutcome(byte[] json) {
        return read("the result of a command", json, SubmitResult.class);
    }

    private static <T> T read(String what, byte[] json, Class<T> type) {
        return read(what, json, type, tree -> {});
    }

    /** Reads what this version or an earlier one wrote. Documents of an earlier version are completed first. */
    private static <T> T read(String what, byte[] json, Class<T> type, Consumer<JsonNode> complete) {
        try {
            var tree = MAPPER.readTree(json);
            if (tree.isMissingNode()) {
                throw new UnreadableException("cannot read " + what + ": it is empty");
            }
            complete.accept(tree);
            return MAPPER.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw unreadable(what, e);
        }
    }

    private static UnreadableException unreadable(String what, JacksonException e) {
        return new UnreadableException(
                "cannot read " + what + ": " + e.getOriginalMessage()
                        + "; a node that runs another version of ark may have written it",
                e);
    }

    @com.fasterxml.jackson.annotation.JsonIgnoreProperties(ignoreUnknown = true)
    private record Header(String format) {}

    private record Snapshot(String format, ClusterState state) {}
}
