package io.genericark.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Generates {@code configuration.md} from the keys, defaults and comments of {@code reference.conf}. */
final class ConfigurationPage {
    private static final String INTRODUCTION = """
            # Configuration

            Each node reads its settings from one file in HOCON format, usually `/etc/ark/ark.conf`. `ark init` writes that file.
            Add only the settings that you change, then restart the node:

            ```
            ark.metrics.listen = "10.0.0.1:9405"
            ark.log { level = debug, format = json }
            ```

            Write durations as `250 ms`, `1.5 s` or `2 minutes`, and sizes as `256 MiB`. A relative path starts from the directory of
            the file. The node rejects unknown keys. `ark config show` prints the values in effect.

            Resources are not configured in this file: see [Policies](policies.md) and [Kits](kits.md).

            """;

    /**
     * A key with the comment above it.
     *
     * @param value its default as written; empty for a block of other keys
     */
    record Setting(String key, String value, List<String> comment) {}

    private ConfigurationPage() {}

    static ReferencePage generate() throws IOException {
        var index = new StringBuilder(ReferencePage.header("setting", "default"));
        var sections = new StringBuilder();
        for (var setting : settings(referenceConf())) {
            sections.append("\n## ").append(setting.key()).append("\n").append(description(setting.comment()));
            if (setting.value().isEmpty()) {
                continue;
            }
            var isNull = setting.value().contains("null");
            var isDerived = String.join(" ", setting.comment()).contains("Default:");
            var value = "`" + setting.value() + "`";
            index.append(ReferencePage.row(
                    ReferencePage.link(setting.key()),
                    !isNull ? value : isDerived ? "depends on other settings" : "none"));
            if (!isNull) {
                sections.append("\nDefault: ").append(value).append("\n");
            }
        }
        return new ReferencePage("configuration.md", "reference.conf", INTRODUCTION + index + sections);
    }

    static String referenceConf() throws IOException {
        try (var in = Objects.requireNonNull(ConfigurationPage.class.getResourceAsStream("/reference.conf"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** All keys, and the blocks that have a comment, in the order of the file. */
    static List<Setting> settings(String conf) {
        var settings = new ArrayList<Setting>();
        var path = new ArrayDeque<String>();
        var comment = new ArrayList<String>();
        for (var line : conf.lines().map(String::strip).toList()) {
            if (line.startsWith("#")) {
                comment.add(line.replaceFirst("# ?", ""));
                continue;
            }
            if (line.equals("}")) {
                path.removeLast();
            } else if (line.endsWith("{")) {
                path.addLast(line.replaceFirst(" *\\{", ""));
                if (path.size() > 1 && !comment.isEmpty()) {
                    settings.add(new Setting(String.join(".", path), "", List.copyOf(comment)));
                }
            } else if (!line.isEmpty()) {
                var parts = line.split(" (= )?", 2);
                settings.add(new Setting(String.join(".", path) + "." + parts[0], parts[1], List.copyOf(comment)));
            }
            comment.clear();
        }
        return settings;
    }

    /** Indented lines are a table or an example, and keep their layout. */
    private static String description(List<String> comment) {
        var text = new StringBuilder();
        for (var from = 0; from < comment.size(); ) {
            var isIndented = comment.get(from).startsWith(" ");
            var lines = comment.stream()
                    .skip(from)
                    .takeWhile(line -> line.startsWith(" ") == isIndented)
                    .toList();
            var block = String.join("\n", lines);
            text.append(
                    isIndented
                            ? "\n```text\n" + block.stripIndent() + "\n```\n"
                            : "\n" + ReferencePage.markdown(block) + "\n");
            from += lines.size();
        }
        return text.toString();
    }
}
