package io.genericark.shell.render;

import io.genericark.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.csv.CsvMapper;

/** The JSON documents of one command as CSV, with a header before the first row, and again when the columns change. For one thread. */
public final class Csv {
    /** Where the rows are in documents that list something. Any other document is one row. */
    private static final Map<String, String> ROWS = Map.ofEntries(
            Map.entry("ark.status/1", "/resources"),
            Map.entry("ark.resources/1", "/resources"),
            Map.entry("ark.nodes/1", "/nodes"),
            Map.entry("ark.events/1", "/events"),
            Map.entry("ark.history/1", "/history/operations"),
            Map.entry("ark.audit/1", "/audit/requests"),
            Map.entry("ark.plan/1", "/steps"),
            Map.entry("ark.simulation/1", "/steps"),
            Map.entry("ark.kits/1", "/kits"),
            Map.entry("ark.kits-on-nodes/1", "/kits"),
            Map.entry("ark.kit-test/1", "/results"),
            Map.entry("ark.kit-lint/1", "/findings"),
            Map.entry("ark.plugins/1", "/plugins"),
            Map.entry("ark.alert-test/1", "/results"),
            Map.entry("ark.vips/1", "/vips"),
            Map.entry("ark.vip-plan/1", "/changes"),
            Map.entry("ark.vip-walk/1", "/ways"));

    /** Matches the beginning of a text that a spreadsheet would run as a formula. */
    private static final Pattern FORMULA = Pattern.compile("\\s*[=+@-]");

    private final CsvMapper mapper = new CsvMapper();
    private List<String> header = List.of();

    /** The lines for a document; none for an empty list. */
    public String of(String json) {
        var rows = rows(JsonMapper.shared().readTree(json));
        var columns = rows.stream()
                .flatMap(row -> row.propertyNames().stream())
                .distinct()
                .toList();
        var text = new StringBuilder();
        if (!rows.isEmpty() && !columns.equals(header)) {
            header = columns;
            text.append(mapper.writeValueAsString(columns));
        }
        for (var row : rows) {
            text.append(mapper.writeValueAsString(
                    columns.stream().map(column -> cell(row.path(column))).toList()));
        }
        return text.toString();
    }

    private static List<JsonNode> rows(JsonNode document) {
        var format = document.path("format").asString();
        if (format.equals("ark.event/1")) {
            return List.of(document.required("event"));
        }
        var list = ROWS.get(format);
        return list == null
                ? List.of(document)
                : document.requiredAt(list).valueStream().toList();
    }

    private static String cell(JsonNode value) {
        if (value.isString()) {
            var text = Printable.of(value.stringValue());
            return FORMULA.matcher(text).lookingAt() ? "'" + text : text;
        }
        return value.isNull() || value.isMissingNode() ? "" : Printable.of(value.toString());
    }
}
