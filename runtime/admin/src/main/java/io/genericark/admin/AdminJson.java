package io.genericark.admin;

import io.genericark.codec.Codec;
import io.genericark.codec.FormatLevels;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Requests and replies as lines: the record's fields, its kind in {@code is}, and the format's name. */
public final class AdminJson {
    static final String FORMAT = "ark.admin/1";

    /** A message is sent under the name of its class, except for these. */
    private static final Map<Class<?>, String> SENT_AS =
            Map.of(AdminRequest.GetSnapshot.class, "look", AdminReply.Snapshot.class, "seen");

    /** The format level from which a reply has {@link NodeReport#unprotectedSince}. */
    private static final int TIMES_WITHOUT_PROTECTION = 10;

    /** The format level from which a reply has {@link NodeReport#resetNotes}. */
    private static final int RESET_NOTES = 11;

    /** The format level from which a reply has {@link AdminReply.Parameter#range}. */
    private static final int RANGES = 11;

    private static final JsonMapper MAPPER = Codec.mapper();
    private static final Map<Class<?>, Map<String, Class<?>>> TYPES = new ConcurrentHashMap<>();

    private AdminJson() {}

    /** A line that every version reads. */
    public static String line(Object message) {
        return line(message, FormatLevels.OLDEST);
    }

    /** A line that the nodes of a cluster with this format level read, and their shells. */
    public static String line(Object message, int formatLevel) {
        var line = new StringWriter();
        write(message, formatLevel, line);
        return line.toString();
    }

    /** Streams a message as JSON without a copy in memory, because a reply may hold the whole state. The writer stays open. */
    static void write(Object message, int formatLevel, Writer out) {
        var writer = Codec.writer(formatLevel).without(StreamWriteFeature.AUTO_CLOSE_TARGET);
        try (var json = new JsonGeneratorDelegate(writer.createGenerator(out), false) {
            @Override
            public JsonGenerator writeEndObject() {
                if (streamWriteContext().getNestingDepth() == 1) {
                    writeStringProperty("format", FORMAT).writeStringProperty("is", word(message.getClass()));
                }
                return super.writeEndObject();
            }
        }) {
            writer.writeValue(json, readableAt(formatLevel, message));
        }
    }

    /** A shell refuses a field that it does not know, and one of the version before may run until the upgrade is finished. */
    private static Object readableAt(int formatLevel, Object message) {
        if (formatLevel < RANGES && message instanceof AdminReply.KitList) {
            JsonNode list = MAPPER.valueToTree(message);
            EarlierReplies.parameters(list).forEach(parameter -> parameter.remove("range"));
            return list;
        }
        if (formatLevel >= RESET_NOTES || !(message instanceof AdminReply.Snapshot(var state, var report))) {
            return message;
        }
        var older = report.withResetNotes(List.of());
        return new AdminReply.Snapshot(
                state, formatLevel < TIMES_WITHOUT_PROTECTION ? older.withUnprotectedSince(new TreeMap<>()) : older);
    }

    /** Parses a request. Throws an {@link IllegalArgumentException} or a JacksonException for any other line. */
    public static AdminRequest request(String line) {
        return read(line, AdminRequest.class, request -> {});
    }

    /** Parses a reply. Throws an {@link IllegalArgumentException} or a JacksonException for any other line. */
    public static AdminReply reply(String line) {
        return read(line, AdminReply.class, EarlierReplies::complete);
    }

    private static <T> T read(String line, Class<T> sealed, Consumer<ObjectNode> complete) {
        JsonNode node = MAPPER.readTree(line);
        if (!(node instanceof ObjectNode object)) {
            throw new IllegalArgumentException("expected a JSON object on one line");
        }
        var format = object.path("format").asString("");
        if (!format.equals(FORMAT)) {
            throw new IllegalArgumentException("this node speaks " + FORMAT + ", not '" + format + "'");
        }
        var is = object.path("is").asString("");
        object.remove("format");
        object.remove("is");
        complete.accept(object);
        var type = TYPES.computeIfAbsent(sealed, AdminJson::byWord).get(is);
        if (type == null) {
            throw new IllegalArgumentException("unknown " + sealed.getSimpleName() + " '" + is + "'");
        }
        if (AdminRequest.Reasoned.class.isAssignableFrom(type) && !object.has("reason")) {
            object.put("reason", "");
        }
        return sealed.cast(MAPPER.treeToValue(object, type));
    }

    private static Map<String, Class<?>> byWord(Class<?> sealed) {
        return records(sealed).collect(Collectors.toMap(AdminJson::word, type -> type, (first, same) -> first));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(Objects.requireNonNull(type.getPermittedSubclasses()))
                        .flatMap(AdminJson::records)
                : Stream.of(type);
    }

    private static String word(Class<?> type) {
        var name = type.getSimpleName();
        return SENT_AS.getOrDefault(type, name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1));
    }
}
