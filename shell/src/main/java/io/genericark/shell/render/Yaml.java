package io.genericark.shell.render;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/** JSON documents as YAML documents. Each starts with {@code ---}; every text is quoted, so that {@code no} stays a text. */
public final class Yaml {
    private static final YAMLMapper MAPPER =
            YAMLMapper.builder().disable(YAMLWriteFeature.SPLIT_LINES).build();

    private Yaml() {}

    public static String of(String json) {
        return MAPPER.writeValueAsString(JsonMapper.shared().readTree(json));
    }
}
