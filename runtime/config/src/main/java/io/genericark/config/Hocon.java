package io.genericark.config;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.regex.Pattern;

/** Values as people write them in a configuration file: with quotes only where they are needed. Pure. */
public final class Hocon {
    private static final Pattern PLAIN = Pattern.compile("(?!(null|true|false)$)[A-Za-z/](?!.*//)[A-Za-z0-9_./-]*");

    private Hocon() {}

    public static String text(String value) {
        return PLAIN.matcher(value).matches() ? value : ConfigUtil.quoteString(value);
    }

    public static String text(ConfigValue value) {
        return value.valueType() == ConfigValueType.STRING
                ? text(String.valueOf(value.unwrapped()))
                : value.render(ConfigRenderOptions.concise());
    }
}
