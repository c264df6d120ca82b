package io.genericark.alert;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Alerts as JSON documents: what programs receive, and what waits in the outbox. Fields may be added within a version. */
public final class AlertJson {
    private static final String FORMAT = "ark.alert/1";
    static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private AlertJson() {}

    /** One line; the field {@code text} is for chats. */
    public static String document(Alert alert) {
        var document = MAPPER.createObjectNode().put("format", FORMAT).put("text", alert.text());
        ObjectNode fields = MAPPER.valueToTree(alert);
        document.setAll(fields);
        return MAPPER.writeValueAsString(document);
    }

    /** Throws a {@link JacksonException} for anything else. */
    static Alert read(String document) {
        return MAPPER.readValue(document, Alert.class);
    }
}
