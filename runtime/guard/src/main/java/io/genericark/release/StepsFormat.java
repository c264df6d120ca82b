package io.genericark.release;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** {@link ReleaseSteps} as JSON. Without data binding, whose classes would be a fifth of the guard's memory. */
final class StepsFormat {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String COMMANDS = "commands";
    private static final String DECLARED = "declaredMillis";

    private StepsFormat() {}

    static byte[] write(ReleaseSteps steps) {
        var bytes = new ByteArrayOutputStream();
        try (var out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            out.writeStartObject().writeArrayPropertyStart(COMMANDS);
            steps.commands().forEach(words -> out.writeArray(words.toArray(String[]::new), 0, words.size()));
            out.writeEndArray()
                    .writeNumberProperty(DECLARED, steps.declaredMillis())
                    .writeEndObject();
        }
        return bytes.toByteArray();
    }

    /**
     * Parses release steps.
     *
     * @throws IllegalArgumentException when the content is damaged
     */
    static ReleaseSteps read(byte[] content) {
        try (var in = JSON.createParser(ObjectReadContext.empty(), content)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("they are no JSON object");
            }
            var steps = steps(in);
            if (in.nextToken() != null) {
                throw new IllegalArgumentException("other text follows them");
            }
            return steps;
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    private static ReleaseSteps steps(JsonParser in) {
        List<List<String>> commands = null;
        long declaredMillis = -1;
        for (var name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            switch (name) {
                case COMMANDS -> commands = commands(in);
                case DECLARED -> declaredMillis = in.getLongValue();
                default -> in.skipChildren();
            }
        }
        if (commands == null) {
            throw new IllegalArgumentException("there are no commands in it");
        }
        return new ReleaseSteps(commands, declaredMillis);
    }

    private static List<List<String>> commands(JsonParser in) {
        return list(in, () -> list(in, () -> expect(in, JsonToken.VALUE_STRING).getString()));
    }

    private static <T> List<T> list(JsonParser in, Supplier<T> element) {
        expect(in, JsonToken.START_ARRAY);
        List<T> list = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            list.add(element.get());
        }
        return list;
    }

    private static JsonParser expect(JsonParser in, JsonToken token) {
        if (!in.hasToken(token)) {
            throw new IllegalArgumentException("each command must be a list of words");
        }
        return in;
    }
}
