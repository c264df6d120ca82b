package io.genericark.shell.command.common;

import io.genericark.codec.Codec;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.EventRow;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** The JSON documents of docs/reference/json.md: one line each, starting with the name of the format. */
public final class Json {
    /** Writes the core's values as they are stored, except that a message becomes its text. */
    private static final JsonMapper MAPPER = Codec.mapper()
            .rebuild()
            .addModule(new SimpleModule("ark-documents")
                    .addSerializer(Message.class, ToStringSerializer.instance)
                    .addSerializer(ClusterEvent.class, new EventRow.Serializer()))
            .build();

    private Json() {}

    /** A record as a document. */
    public static String document(String format, Object record) {
        ObjectNode document = MAPPER.createObjectNode().put("format", format);
        ObjectNode fields = MAPPER.valueToTree(record);
        document.setAll(fields);
        return MAPPER.writeValueAsString(document);
    }

    /** A part of a snapshot, with the node that answered and whether it has quorum. */
    public static String document(String format, ClusterSnapshot snapshot, String name, Object part) {
        ObjectNode document = MAPPER.createObjectNode()
                .put("format", format)
                .put("cluster", snapshot.state().cluster())
                .put("node", snapshot.report().node().value())
                .put("quorum", snapshot.report().quorum().name().toLowerCase(Locale.ROOT));
        document.set(name, MAPPER.valueToTree(part));
        return MAPPER.writeValueAsString(document);
    }
}
