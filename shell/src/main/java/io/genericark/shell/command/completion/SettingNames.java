package io.genericark.shell.command.completion;

import io.genericark.shell.command.common.Ark;
import java.util.LinkedHashMap;
import java.util.Map;

/** What {@code resource create} and {@code resource set} take without an option: the kit's parameters and, once a name is begun, the policies; for completion. */
public record SettingNames(Ark ark) implements DescribedNames {
    @Override
    public Map<String, String> described() {
        var names = new LinkedHashMap<>(new ParameterNames(ark).described());
        if (!ark.begun().isEmpty()) { // the many policies would bury the few parameters
            new PolicyNames(ark).described().forEach(names::putIfAbsent);
        }
        return names;
    }
}
