package io.genericark.codec;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.ser.std.StdSerializer;

/**
 * Writes and reads a {@link Message} as JSON:
 *
 * <pre>{"id":"NODE_LOST","number":"ARK1105","template":"{} is lost: {}","values":["node-a",{"id":"LAST_WILL",...}]}</pre>
 *
 * <p>The id is empty if the message has none, and a string among the values is a literal. A reader that knows the id uses its own
 * template. Any other keeps what was written, so a constant may be added, reworded and removed without a format level.
 *
 * <p>Without the attribute {@link #IDS} a message is written as {@link EarlierMessages} are, and those are read everywhere.
 */
final class MessageJson {
    static final String IDS = "ids";

    private MessageJson() {}

    private static boolean hasIds(SerializationContext context) {
        return Boolean.TRUE.equals(context.getAttribute(IDS));
    }

    private static void write(Message message, JsonGenerator to) {
        if (message.isEmpty()) {
            to.writeString("");
            return;
        }
        to.writeStartObject().writeStringProperty("id", message.name());
        if (!message.number().isEmpty()) {
            to.writeStringProperty("number", message.number());
        }
        if (message.isLiteral()) {
            to.writeBooleanProperty("literal", true);
        }
        to.writeStringProperty("template", message.template()).writeArrayPropertyStart("values");
        for (var value : message.values()) {
            if (value.isLiteral()) {
                to.writeString(value.template());
            } else {
                write(value, to);
            }
        }
        to.writeEndArray().writeEndObject();
    }

    private static Message read(JsonNode tree) {
        if (tree.isString()) {
            return Message.literal(tree.stringValue());
        }
        var name = tree.required("id").stringValue();
        var number = tree.path("number").asString("");
        var template = tree.required("template").stringValue();
        var values =
                tree.required("values").valueStream().map(MessageJson::read).toList();
        var id = MessageId.named(name);
        if (id == null) {
            return new Message(
                    template, values, name, number, tree.path("literal").asBoolean(false));
        }
        return takesValuesOf(id, template)
                ? new Message(id.template(), values, id.name(), number, false)
                : new Message(template, values, "", number, false);
    }

    /** False if the constant has got other values since this template was its own. The stored words are then all that is right. */
    static boolean takesValuesOf(MessageId id, String template) {
        return template.equals(id.template()) || Message.places(template) == Message.places(id.template());
    }

    static final class IdSerializer extends StdSerializer<Message> {
        IdSerializer() {
            super(Message.class);
        }

        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            write(message, to);
        }
    }

    static class Serializer extends StdSerializer<Message> {
        Serializer() {
            super(Message.class);
        }

        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            if (hasIds(context) || message.isEmpty()) {
                write(message, to);
            } else {
                context.writeValue(to, earlier(message));
            }
        }

        Object earlier(Message message) {
            return EarlierMessages.stored(message);
        }
    }

    /** Writes a property that was a string before format level 11. */
    static final class FormerStringSerializer extends Serializer {
        @Override
        Object earlier(Message message) {
            return EarlierMessages.worded(message).text();
        }
    }

    static class Deserializer extends StdDeserializer<Message> {
        Deserializer() {
            super(Message.class);
        }

        @Override
        public Message deserialize(JsonParser from, DeserializationContext context) {
            var tree = context.readTree(from);
            var isEmpty = tree.isString() && tree.stringValue().isEmpty();
            return isEmpty || tree.has("id") ? read(tree) : earlier(tree, context);
        }

        Message earlier(JsonNode tree, DeserializationContext context) {
            return EarlierMessages.read(tree, context);
        }
    }

    /** Reads an event, the title of a problem or the like, which needs its number even if an earlier release has stored only its text. */
    static final class SentenceDeserializer extends Deserializer {
        @Override
        Message earlier(JsonNode tree, DeserializationContext context) {
            return tree.isString()
                    ? EarlierMessages.sentence(tree.stringValue())
                    : EarlierMessages.numbered(EarlierMessages.read(tree, context));
        }
    }
}
