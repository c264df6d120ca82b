package io.genericark.admin;

import java.io.StringWriter;
import java.util.HashMap;
import java.util.Optional;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** The client's side of {@link AdminRequest.Status}. The same lines as {@link AdminJson}, without the mapper, which is slow to start. */
final class StatusJson {
    private static final JsonFactory JSON = new JsonFactory();

    private StatusJson() {}

    static String line(AdminRequest.Status request) {
        var line = new StringWriter();
        try (var json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
            json.writeStartObject()
                    .writeNumberProperty("width", request.width())
                    .writeStringProperty("paint", request.paint())
                    .writeStringProperty("branches", request.branches())
                    .writeStringProperty("language", request.language())
                    .writeStringProperty("format", AdminJson.FORMAT)
                    .writeStringProperty("is", "status")
                    .writeEndObject();
        }
        return line.toString();
    }

    /** Empty for any other reply. */
    static Optional<AdminReply.Rendered> reply(String line) {
        var fields = new HashMap<String, String>();
        try (var json = JSON.createParser(ObjectReadContext.empty(), line)) {
            json.nextToken();
            for (var name = json.nextName(); name != null; name = json.nextName()) {
                json.nextToken();
                fields.put(name, json.getString());
                json.skipChildren();
            }
        }
        var text = fields.get("text");
        var exitCode = fields.get("exitCode");
        var isRendered = AdminJson.FORMAT.equals(fields.get("format")) && "rendered".equals(fields.get("is"));
        return isRendered && text != null && exitCode != null
                ? Optional.of(new AdminReply.Rendered(text, Integer.parseInt(exitCode)))
                : Optional.empty();
    }
}
