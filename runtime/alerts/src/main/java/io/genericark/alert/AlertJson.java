package io.genericark.alert;

import io.genericark.codec.MessageModule;
import io.genericark.messages.Language;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Alerts as JSON documents: what programs receive, and what waits in the outbox. Fields may be added within a version. */
public final class AlertJson {
    private static final String FORMAT = "ark.alert/1";
    private static final String DIAGNOSTIC = "diagnostic";
    static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new MessageModule())
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();

    private AlertJson() {}

    public static String document(Alert alert) {
        return document(alert, Language.ENGLISH);
    }

    /** The alert as one line of JSON. The field {@code text} is for chats, and the only one that is translated. */
    public static String document(Alert alert, Language language) {
        var document = tree(alert, language);
        document.remove(DIAGNOSTIC);
        document.path("alerts").forEach(listed -> ((ObjectNode) listed).remove(DIAGNOSTIC));
        return MAPPER.writeValueAsString(document);
    }

    /** The English document, and the templates from which the sender translates it. */
    static String stored(Alert alert) {
        return MAPPER.writeValueAsString(tree(alert, Language.ENGLISH));
    }

    private static ObjectNode tree(Alert alert, Language language) {
        var document = MAPPER.createObjectNode().put("format", FORMAT).put("text", alert.text(language));
        ObjectNode fields = MAPPER.valueToTree(alert);
        document.setAll(fields);
        document.put("number", alert.number());
        for (var i = 0; i < alert.alerts().size(); i++) {
            ((ObjectNode) fields.path("alerts").path(i))
                    .put("number", alert.alerts().get(i).number());
        }
        return document;
    }

    /** Parses an alert's document. Throws a {@link JacksonException} for any other text. */
    static Alert read(String document) {
        return MAPPER.readValue(document, Alert.class);
    }
}
