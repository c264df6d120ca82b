package io.genericark.codec;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;

/**
 * Writes and reads a message in a property where versions up to 0.4.0 accept only a string. It keeps its template where the attribute
 * {@link #TEMPLATES} says that no reader is that old, and is its English text everywhere else.
 */
public final class FormerText {
    static final String TEMPLATES = "templates";

    private FormerText() {}

    private static boolean keepsTemplates(SerializationContext context) {
        return Boolean.TRUE.equals(context.getAttribute(TEMPLATES));
    }

    /** Writes the message as it is written among the values of another. */
    public static final class Serializer extends MessageJson.Serializer {
        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            var codes = (Boolean) context.getAttribute(MessageJson.CODES);
            var words = Boolean.TRUE.equals(codes) ? message : LegacyTexts.worded(message);
            context.writeValue(to, keepsTemplates(context) ? stored(words, codes) : message.text());
        }
    }

    /** Gives no code to a string, because earlier versions give it none. */
    public static final class Deserializer extends MessageJson.Deserializer {
        @Override
        public Message deserialize(JsonParser from, DeserializationContext context) {
            return from.hasToken(JsonToken.VALUE_STRING)
                    ? Message.unstructured(from.getString())
                    : super.deserialize(from, context);
        }
    }

    /** Writes the title of a diagnostic, of which version 0.4.0 keeps the code and its values. */
    static final class TitleSerializer extends MessageJson.TextSerializer {
        @Override
        public void serialize(Message title, JsonGenerator to, SerializationContext context) {
            if (keepsTemplates(context)) {
                new MessageJson.Serializer().serialize(title, to, context);
            } else {
                super.serialize(title.hasCodes() ? title : Message.dynamic(title.text()), to, context);
            }
        }
    }
}
