package io.genericark.codec;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import io.genericark.core.MessageCode;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.ser.std.StdSerializer;

/**
 * A message is its code and its values, its template and its values, or without values a string. Codes are written only where the attribute
 * {@link #CODES} says that every reader knows them. Elsewhere {@link LegacyTexts} stand for them, so a message is read back the same at every
 * format level.
 */
final class MessageJson {
    static final String CODES = "codes";

    private MessageJson() {}

    private record Parts(String template, List<Message> values) {}

    private record Coded(MessageCode code, List<Message> values) {}

    static class Serializer extends StdSerializer<Message> {
        Serializer() {
            super(Message.class);
        }

        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            var hasCodes = Boolean.TRUE.equals(context.getAttribute(CODES));
            var code = message.code();
            if (hasCodes && code != null) {
                context.writeValue(to, new Coded(code, message.values()));
                return;
            }
            var words = hasCodes ? message : withoutCodes(message);
            if (words.values().isEmpty() && !(hasCodes && passesForOurs(words))) {
                to.writeString(words.template());
            } else {
                context.writeValue(to, new Parts(words.template(), words.values()));
            }
        }

        Message withoutCodes(Message message) {
            return LegacyTexts.worded(message);
        }

        /** As a string, the words of a kit or a user would be read back with a code. */
        private static boolean passesForOurs(Message words) {
            return LegacyTexts.read(words.template()).code() != null;
        }
    }

    /** For a property that earlier versions read as a string. */
    static final class TextSerializer extends Serializer {
        @Override
        Message withoutCodes(Message message) {
            return Message.of(LegacyTexts.worded(message).text());
        }
    }

    static class Deserializer extends StdDeserializer<Message> {
        Deserializer() {
            super(Message.class);
        }

        @Override
        public Message deserialize(JsonParser from, DeserializationContext context) {
            if (from.hasToken(JsonToken.VALUE_STRING)) {
                return read(from.getString());
            }
            var tree = context.readTree(from);
            if (tree.has("code")) {
                var coded = context.readTreeAsValue(tree, Coded.class);
                return Message.of(coded.code(), coded.values().toArray());
            }
            var parts = context.readTreeAsValue(tree, Parts.class);
            return parts.values().isEmpty()
                    ? Message.of(parts.template())
                    : LegacyTexts.read(parts.template(), parts.values());
        }

        Message read(String text) {
            return LegacyTexts.read(text, List.of());
        }
    }

    /** For a property in which earlier versions wrote the values into the sentence. */
    static final class TextDeserializer extends Deserializer {
        @Override
        Message read(String text) {
            return LegacyTexts.read(text);
        }
    }
}
