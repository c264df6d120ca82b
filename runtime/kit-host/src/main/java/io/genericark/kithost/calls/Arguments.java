package io.genericark.kithost.calls;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads the arguments of calls. Pure; an argument of the wrong type causes an {@link IllegalArgumentException}. */
final class Arguments {

    private Arguments() {}

    static String text(JsonNode arguments, String name) {
        JsonNode value = arguments.path(name);
        if (!value.isString()) {
            throw new IllegalArgumentException(name + " must be a string, not " + shown(value));
        }
        return value.asString();
    }

    static String text(JsonNode arguments, String name, String otherwise) {
        return given(arguments, name) ? text(arguments, name) : otherwise;
    }

    /** The program and its arguments, from a list or from one string. */
    static List<String> command(JsonNode arguments) {
        JsonNode value = arguments.path("argv");
        if (value.isString()) {
            return CommandWords.of(value.asString());
        }
        if (!value.isArray()) {
            throw new IllegalArgumentException("the command must be a list of strings, not " + shown(value));
        }
        return value.valueStream().map(JsonNode::asString).toList();
    }

    static Map<String, String> map(JsonNode arguments, String name) {
        Map<String, String> map = new LinkedHashMap<>();
        if (given(arguments, name)) {
            arguments
                    .path(name)
                    .properties()
                    .forEach(
                            member -> map.put(member.getKey(), member.getValue().asString()));
        }
        return map;
    }

    static boolean given(JsonNode arguments, String name) {
        return !arguments.path(name).isMissingNode() && !arguments.path(name).isNull();
    }

    private static String shown(JsonNode value) {
        return value.isMissingNode() || value.isNull() ? "missing" : value.toString();
    }
}
