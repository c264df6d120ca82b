package io.genericark.scenario;

import io.genericark.core.Tag;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Policy;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parses {@code KEY=VALUE ...} into any record of policies, so that a new policy needs no parser. A key is the name of a component, in
 * camel case or with hyphens, and without {@code Millis}.
 */
final class PolicyText {
    /** Short keys for the components that scenarios set most often. */
    private static final Map<Class<?>, Map<String, String>> ALIASES = Map.of(
            Policy.class,
                    Map.of(
                            "check",
                            "checkInterval",
                            "failures",
                            "failuresToAct",
                            "unanswered",
                            "unansweredToAct",
                            "restore",
                            "restoreTimeout",
                            "remove",
                            "removeTimeout",
                            "recover",
                            "recoverTimeout"),
            FailoverPolicy.class, Map.of("delay", "switchbackDelay", "timeout", "answer", "default", "unanswered"));

    private PolicyText() {}

    /** Returns {@code defaults} with the pairs that come next applied to it. */
    static <R extends Record> R read(Class<R> type, R defaults, Words w) {
        var components = List.of(Objects.requireNonNull(type.getRecordComponents()));
        var keys = components.stream()
                .map(each -> each.getName().replaceFirst("Millis$", ""))
                .toList();
        try {
            var values = new Object[components.size()];
            for (var i = 0; i < values.length; i++) {
                values[i] =
                        Objects.requireNonNull(components.get(i).getAccessor().invoke(defaults));
            }
            while (w.peek().contains("=")) {
                var pair = w.next().split("=", -1);
                var key = ALIASES.getOrDefault(type, Map.of())
                        .getOrDefault(pair[0], pair[0])
                        .replace("-", "");
                var index = IntStream.range(0, keys.size())
                        .filter(i -> keys.get(i).equalsIgnoreCase(key))
                        .findFirst()
                        .orElseThrow(() -> w.wrong("no policy " + pair[0] + ", there are " + keys));
                values[index] = value(components.get(index), pair[1], w);
            }
            var types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot copy " + defaults, e);
        }
    }

    private static Object value(RecordComponent component, String text, Words w) {
        var type = component.getType();
        if (type == long.class) {
            return component.getName().endsWith("Millis") ? w.millis(text) : Long.parseLong(text);
        }
        if (type == boolean.class) {
            return Boolean.parseBoolean(text);
        }
        if (type == int.class) {
            return Integer.parseInt(text);
        }
        if (type == SortedSet.class) {
            return new TreeSet<>(Stream.of(text.split(",", -1)).map(Tag::new).toList());
        }
        for (var constant : Objects.requireNonNull(type.getEnumConstants(), component + " has no parser")) {
            if (((Enum<?>) constant).name().equalsIgnoreCase(text.replace('-', '_'))) {
                return constant;
            }
        }
        throw w.wrong("no " + type.getSimpleName() + " " + text);
    }
}
