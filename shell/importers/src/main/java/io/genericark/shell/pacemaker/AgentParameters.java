package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parameters of an agent that a kit replaces. An empty value counts as unset. For one thread. */
final class AgentParameters {
    private final Map<String, String> values;
    private final Set<String> asked = new HashSet<>();

    AgentParameters(Cib cib, XmlElement primitive) {
        values = cib.parameters(primitive);
        values.values().removeIf(String::isEmpty);
    }

    /** The first of these parameters that is set: agents know many by a new and an old name. */
    Optional<String> get(String... names) {
        asked.addAll(List.of(names));
        return Stream.of(names)
                .flatMap(name -> Stream.ofNullable(values.get(name)))
                .findFirst();
    }

    void copy(String from, String to, TranslatedResource resource) {
        get(from).ifPresent(value -> resource.parameters.put(to, value));
    }

    /** The names of those that are set, and that the translation has not asked for. */
    Stream<String> unused() {
        return values.keySet().stream().filter(name -> !asked.contains(name));
    }
}
