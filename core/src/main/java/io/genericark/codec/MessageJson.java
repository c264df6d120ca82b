package io.genericark.codec;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import io.genericark.core.MessageCode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.ser.std.StdSerializer;

/**
 * Writes and reads a {@link Message} as JSON: as its code and its values, as its template and its values, or without values as a string.
 * Codes are written only where the attribute {@link #CODES} says that every reader knows them. Elsewhere {@link LegacyTexts} stand for
 * them, so a message is read back the same at every format level.
 *
 * <p>Among values, a string of one word is a literal and a longer one is not. The opposite case is written as a template without values,
 * which earlier versions read as they read the string. Only a log or snapshot without codes never has it, and so has their bytes.
 */
final class MessageJson {
    static final String CODES = "codes";

    private MessageJson() {}

    private record Parts(String template, List<?> values) {}

    private record Coded(MessageCode code, List<?> values) {}

    static class Serializer extends StdSerializer<Message> {
        Serializer() {
            super(Message.class);
        }

        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            var codes = (Boolean) context.getAttribute(CODES);
            var words = Boolean.TRUE.equals(codes) ? message : withoutCodes(message);
            var text = words.template();
            if (words.code() != null || !words.values().isEmpty() || (words.isLiteral() && text.contains(" "))) {
                context.writeValue(to, stored(words, codes));
            } else if (Boolean.TRUE.equals(codes) && LegacyTexts.read(text).code() != null) {
                context.writeValue(to, new Parts(text, List.of())); // the words of a kit would be read back with a code
            } else {
                to.writeString(text);
            }
        }

        Message withoutCodes(Message message) {
            return LegacyTexts.worded(message);
        }

        static Object stored(Message message, @Nullable Boolean codes) {
            var values =
                    message.values().stream().map(value -> stored(value, codes)).toList();
            var code = message.code();
            if (code != null) {
                return new Coded(code, values);
            }
            var text = message.template();
            var read = value(text);
            var isString = Boolean.FALSE.equals(codes)
                    || (read.isLiteral() == message.isLiteral() && (codes == null || read.code() == null));
            return values.isEmpty() && isString ? text : new Parts(text, values);
        }
    }

    private static Message value(String text) {
        return text.contains(" ") ? LegacyTexts.read(text, List.of()) : Message.literal(text);
    }

    /** Writes a message into a property that earlier versions read as a string. */
    static class TextSerializer extends Serializer {
        @Override
        Message withoutCodes(Message message) {
            return Message.dynamic(LegacyTexts.worded(message).text());
        }
    }

    static class Deserializer extends StdDeserializer<Message> {
        Deserializer() {
            super(Message.class);
        }

        @Override
        public Message deserialize(JsonParser from, DeserializationContext context) {
            return from.hasToken(JsonToken.VALUE_STRING)
                    ? read(from.getString())
                    : message(context.readTree(from), context);
        }

        private static Message message(JsonNode tree, DeserializationContext context) {
            if (tree.isString()) {
                return value(tree.asString());
            }
            var values = tree.path("values")
                    .valueStream()
                    .map(value -> message(value, context))
                    .toList();
            if (tree.has("code")) {
                return Message.of(context.readTreeAsValue(tree, Coded.class).code(), values.toArray());
            }
            var template = context.readTreeAsValue(tree, Parts.class).template();
            if (values.isEmpty()) {
                return template.contains(" ") ? Message.literal(template) : Message.dynamic(template);
            }
            return LegacyTexts.read(template, values);
        }

        Message read(String text) {
            return LegacyTexts.read(text, List.of());
        }
    }

    /** Reads a property in which earlier versions wrote the values into the sentence. */
    static final class TextDeserializer extends Deserializer {
        @Override
        Message read(String text) {
            return LegacyTexts.read(text);
        }
    }
}
