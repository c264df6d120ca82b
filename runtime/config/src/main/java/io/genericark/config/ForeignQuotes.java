package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import io.genericark.core.Message;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds values in single or typographic quotes. HOCON takes those for text, so {@code '/var/lib/ark'} is a relative path. It is only a
 * warning, because a node may have its state at that path.
 */
final class ForeignQuotes {
    private static final Pattern QUOTED = Pattern.compile("['‘’‚“”„].*['‘’“”]");

    private ForeignQuotes() {}

    static void check(Config resolved, Findings findings) {
        resolved.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> check(entry.getKey(), entry.getValue(), findings));
    }

    private static void check(String path, ConfigValue value, Findings findings) {
        if (value instanceof ConfigList list) {
            list.forEach(item -> check(path, item, findings));
        } else if (value.unwrapped() instanceof String text
                && QUOTED.matcher(text).matches()) {
            findings.warning(
                    Findings.where(value.origin()),
                    Message.of("the quotes in {} are part of its value", path),
                    Message.of("HOCON takes single and typographic quotes for text"),
                    Message.of("if they are meant to quote, type straight double quotes"));
        }
    }
}
