package io.genericark.kithost.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.genericark.api.Surroundings;
import io.genericark.kithost.child.Placeholders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the {@link Surroundings} of a script from its description. Pure. */
final class SurroundingsKeys {
    static final List<String> KEYS = List.of(
            "workingDirectory",
            "environment",
            "environmentFile",
            "runtimeDirectory",
            "limitNofile",
            "memoryMax",
            "beforeStartAsRoot");

    private SurroundingsKeys() {}

    /** @throws IllegalArgumentException when a value has the wrong form, or names no parameter of the kit */
    static Surroundings read(Config config) {
        if (config.hasPath("beforeStartAsRoot")
                && config.hasPath("needs")
                && !config.getStringList("needs").contains("exec")) {
            throw wrong(config.getValue("needs"), "beforeStartAsRoot runs a program; add exec to needs");
        }
        return new Surroundings(
                text(config, "workingDirectory"),
                environment(config),
                text(config, "environmentFile"),
                text(config, "runtimeDirectory"),
                text(config, "limitNofile"),
                text(config, "memoryMax"),
                text(config, "beforeStartAsRoot"));
    }

    /** The space makes a text count as words, even if it begins with an assignment. */
    private static List<String> environment(Config config) {
        if (!config.hasPath("environment")) {
            return List.of();
        }
        return config.getValue("environment") instanceof ConfigObject variables
                ? variables.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .map(each -> each.getKey() + "=" + text(config, each.getKey(), each.getValue()))
                        .toList()
                : List.of(" " + text(config, "environment"));
    }

    /** The value of a key that may name parameters; empty if the key is missing. */
    static String text(Config config, String key) {
        return config.hasPath(key) ? text(config, key, config.getValue(key)) : "";
    }

    private static String text(Config config, String key, ConfigValue value) {
        if (Stream.of(ConfigValueType.STRING, ConfigValueType.NUMBER, ConfigValueType.BOOLEAN)
                .noneMatch(value.valueType()::equals)) {
            throw wrong(value, key + " must be one text");
        }
        String text = value.atKey("text").getString("text");
        Set<String> parameters =
                config.hasPath("parameters") ? config.getObject("parameters").keySet() : Set.of();
        for (String name : Placeholders.namesIn(text)) {
            if (!parameters.contains(name)) {
                throw wrong(
                        value,
                        key + " has %{" + name + "}, but '" + name + "' is no parameter of this kit; declare it");
            }
        }
        return text;
    }

    private static IllegalArgumentException wrong(ConfigValue value, String what) {
        return new IllegalArgumentException(value.origin().description() + ": " + what);
    }
}
