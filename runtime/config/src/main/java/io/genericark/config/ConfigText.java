package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A configuration as HOCON: one line for each key, in alphabetical order. Pure. */
final class ConfigText {
    private final Map<String, String> inEffect;
    private final StringBuilder text = new StringBuilder();

    private ConfigText(Map<String, String> inEffect) {
        this.inEffect = inEffect;
    }

    /** @param inEffect by key: what is written instead of its value, such as an absolute path */
    static String of(Config resolved, Map<String, String> inEffect) {
        var lines = new ConfigText(inEffect);
        lines.add("ark", resolved.root().getOrDefault("ark", ConfigValueFactory.fromMap(Map.of())));
        return lines.text.toString();
    }

    private void add(String path, ConfigValue value) {
        if (value instanceof ConfigObject object) {
            new TreeMap<>(object).forEach((key, inner) -> add(path + "." + ConfigUtil.joinPath(key), inner));
        } else {
            text.append(path)
                    .append(" = ")
                    .append(inEffect.getOrDefault(path, written(value)))
                    .append('\n');
        }
    }

    private static String written(ConfigValue value) {
        if (value instanceof ConfigObject object) {
            return new TreeMap<>(object)
                    .entrySet().stream()
                            .map(each -> ConfigUtil.joinPath(each.getKey()) + " = " + written(each.getValue()))
                            .collect(Collectors.joining(", ", "{ ", " }"));
        }
        if (value instanceof ConfigList list) {
            var items = list.stream().map(ConfigText::written);
            return list.stream().anyMatch(ConfigObject.class::isInstance)
                    ? items.collect(Collectors.joining("\n  ", "[\n  ", "\n]"))
                    : items.collect(Collectors.joining(", ", "[", "]"));
        }
        return Hocon.text(value);
    }
}
