package io.genericark.codec;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.command.Command;
import io.genericark.core.resource.ResourceStatus;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes a record with every component filled, by reflection, so that a component added later is in the tests too. */
final class Samples {
    private static final List<Class<?>> STORED_AS_TEXT =
            List.of(Command.GiveUp.class, Diagnostic.class, ResourceStatus.class, Command.Report.class);

    private Samples() {}

    /** Every record at the leaves of a sealed hierarchy. */
    static List<Class<?>> leaves(Class<?> type) {
        if (!type.isSealed()) {
            return List.of(type);
        }
        var found = new ArrayList<Class<?>>();
        for (var subtype : Objects.requireNonNull(type.getPermittedSubclasses())) {
            found.addAll(leaves(subtype));
        }
        return found;
    }

    /** All components have a value. */
    static Object full(Class<?> type) {
        return full(type, FormatLevels.NEWEST);
    }

    /** All components have a value that nodes of this format level read. */
    static Object full(Class<?> type, int level) {
        return record(type, List.of(), level);
    }

    /** Nullable components are null. */
    static Object sparse(Class<?> type) {
        return record(
                type,
                Arrays.stream(components(type))
                        .filter(c -> c.getAnnotatedType().isAnnotationPresent(Nullable.class))
                        .toList(),
                FormatLevels.NEWEST);
    }

    private static Object record(Class<?> type, List<RecordComponent> nulls, int level) {
        var components = components(type);
        var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        var values = new @Nullable Object[components.length];
        for (var i = 0; i < values.length; i++) {
            values[i] = nulls.contains(components[i]) ? null : value(components[i], level);
        }
        try {
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return Objects.requireNonNull(constructor.newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make a sample of " + type, e);
        }
    }

    private static RecordComponent[] components(Class<?> type) {
        var found = type.getRecordComponents();
        if (found == null) {
            throw new AssertionError("no sample known for " + type);
        }
        return found;
    }

    private static @Nullable Object value(RecordComponent component, int level) {
        var added = FormatLevels.added(component.getDeclaringRecord(), component.getName())
                .filter(property -> property.since() > level);
        if (added.isPresent()) {
            return added.get().absent();
        }
        if (STORED_AS_TEXT.contains(component.getDeclaringRecord()) && component.getType() == Message.class) {
            return Message.dynamic((String) value(String.class, level));
        }
        return component.getName().equals("formatLevel") ? level : value(component.getGenericType(), level);
    }

    private static Object value(Type type, int level) {
        if (type instanceof ParameterizedType generic) {
            return collection(generic, level);
        }
        var plain = (Class<?>) type;
        if (plain == String.class) {
            return "text with \"quotes\", ä and \u0001";
        } else if (plain == long.class || plain == Long.class) {
            return Long.MAX_VALUE - 7;
        } else if (plain == int.class || plain == Integer.class) {
            return 42;
        } else if (plain == boolean.class) {
            return true;
        } else if (plain == Message.class) {
            return Message.of("{} and {}", value(String.class, level), 42);
        } else if (plain == Command.class) {
            return full(Command.Report.class, level);
        } else if (plain.isEnum()) {
            return constants(plain, level).getLast();
        }
        return full(plain, level);
    }

    /** The constants that nodes of this format level read. */
    static List<Object> constants(Class<?> type, int level) {
        return Arrays.stream(Objects.requireNonNull(type.getEnumConstants()))
                .<Object>map(constant -> constant)
                .filter(constant -> FormatLevels.CONSTANTS.getOrDefault(constant, FormatLevels.OLDEST) <= level)
                .toList();
    }

    private static Object collection(ParameterizedType type, int level) {
        var arguments = type.getActualTypeArguments();
        if (type.getRawType() == SortedMap.class) {
            var map = new TreeMap<Object, Object>();
            map.put(value(arguments[0], level), value(arguments[1], level));
            return map;
        } else if (type.getRawType() == SortedSet.class) {
            return new TreeSet<>(List.of(value(arguments[0], level)));
        } else if (type.getRawType() == List.class) {
            return List.of(value(arguments[0], level));
        }
        throw new AssertionError("no sample known for " + type);
    }
}
