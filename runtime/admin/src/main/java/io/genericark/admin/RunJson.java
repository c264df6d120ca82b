package io.genericark.admin;

import io.genericark.core.Message;
import java.io.StringWriter;
import java.util.HashMap;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** The client's side of {@link AdminRequest.Run}. The same lines as {@link AdminJson}, without the mapper, which is slow to start. */
final class RunJson {
    private static final JsonFactory JSON = new JsonFactory();

    private RunJson() {}

    static String line(AdminRequest.Run request) {
        var line = new StringWriter();
        try (var json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject().writeArrayPropertyStart("words");
            for (var word : request.words()) {
                json.writeString(word);
            }
            json.writeEndArray()
                    .writeNumberProperty("width", request.width())
                    .writeStringProperty("paint", request.paint())
                    .writeStringProperty("branches", request.branches())
                    .writeStringProperty("language", request.language())
                    .writeStringProperty("zone", request.zone())
                    .writeBooleanProperty("hasTerminal", request.hasTerminal())
                    .writeStringProperty("format", AdminJson.FORMAT)
                    .writeStringProperty("is", "run")
                    .writeEndObject();
        }
        return line.toString();
    }

    /** Parses a reply to a command that the node runs. Any reply but output and the exit code is a failure. */
    static AdminReply reply(String line) {
        var fields = new HashMap<String, String>();
        try (var json = JSON.createParser(ObjectReadContext.empty(), line)) {
            json.nextToken();
            for (var name = json.nextName(); name != null; name = json.nextName()) {
                json.nextToken();
                fields.put(name, json.getString());
                json.skipChildren();
            }
        }
        var text = fields.getOrDefault("text", "");
        return switch (fields.getOrDefault("is", "")) {
            case "printed" ->
                new AdminReply.Printed(AdminReply.Printed.Destination.valueOf(fields.getOrDefault("stream", "")), text);
            case "exited" -> new AdminReply.Exited(Integer.parseInt(fields.getOrDefault("code", "")));
            default -> new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.unstructured(text));
        };
    }
}
