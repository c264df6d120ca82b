package io.genericark.shell.command.syntax;

import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.TypeConversionException;

/**
 * The rows of the {@link PolicyTable} that are stored in one record. Pure.
 *
 * @param <R> the stored record
 * @param defaults the record of a resource on which no policy was set
 */
public record PolicyGroup<R>(R defaults, List<Row<R, ?>> rows) {

    /** Where {@code resource create} gets a value that is not given. */
    public enum Default {
        FIXED,
        FROM_KIT
    }

    /**
     * One policy.
     *
     * @param help Markdown for the reference page; the first line is its summary
     */
    public record Row<R, V>(
            String name,
            PolicyType<V> type,
            Default origin,
            Function<R, V> getter,
            BiFunction<R, V, R> setter,
            String help) {

        Row(String name, PolicyType<V> type, Function<R, V> getter, BiFunction<R, V, R> setter, String help) {
            this(name, type, Default.FIXED, getter, setter, help);
        }

        public String summary() {
            return help.lines().findFirst().orElse("");
        }

        public String text(R stored) {
            return type.printer().apply(getter.apply(stored));
        }

        private R change(R stored, String text) {
            try {
                return setter.apply(stored, type.parser().apply(text));
            } catch (TypeConversionException | IllegalArgumentException e) {
                throw Exit.USAGE.failure(type.problem().apply(name, text));
            }
        }
    }

    /** Moves the policies of this group out of all that were given for a resource. */
    public Map<String, String> takeFrom(Map<String, String> given) {
        var names = rows.stream().map(Row::name).toList();
        var taken = new LinkedHashMap<>(given);
        taken.keySet().retainAll(names);
        given.keySet().removeAll(names);
        return taken;
    }

    /**
     * The record with these policies changed.
     *
     * @throws CommandFailure for an unknown name or an invalid value
     */
    public R change(R stored, Map<String, String> given) {
        var changed = stored;
        for (var policy : given.entrySet()) {
            changed = row(policy.getKey()).change(changed, policy.getValue());
        }
        return changed;
    }

    /** All policies of the record, as {@link #change} takes them. */
    public Map<String, String> texts(R stored) {
        var texts = new LinkedHashMap<String, String>();
        rows.forEach(row -> texts.put(row.name(), row.text(stored)));
        return texts;
    }

    /** The policies of the record that differ from {@link #defaults}, as {@link #change} takes them. */
    Map<String, String> differences(R stored) {
        var texts = texts(stored);
        texts.entrySet().removeAll(texts(defaults).entrySet());
        return texts;
    }

    /**
     * The policies whose default depends on the kit, as {@code NAME=VALUE}, unless they have that default.
     *
     * @param ofKit the kit's defaults; without them, no policy is left out
     */
    public List<String> fromKit(R stored, Optional<R> ofKit) {
        return rows.stream()
                .filter(row -> row.origin() == Default.FROM_KIT)
                .filter(row -> !ofKit.map(row::text).equals(Optional.of(row.text(stored))))
                .map(row -> row.name() + "=" + row.text(stored))
                .toList();
    }

    /** The other policies, as {@code NAME=VALUE}, unless they have their default. */
    public List<String> changed(R stored) {
        return rows.stream()
                .filter(row ->
                        row.origin() == Default.FIXED && !row.text(stored).equals(row.text(defaults)))
                .map(row -> row.name() + "=" + row.text(stored))
                .toList();
    }

    private Row<R, ?> row(String name) {
        return rows.stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> Exit.USAGE.failure("there is no policy {}. Policies: {}", name, PolicyTable.synopsis()));
    }
}
