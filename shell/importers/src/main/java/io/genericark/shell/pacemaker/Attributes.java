package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name-value pairs that apply to one resource, operation or node, or to the cluster. The first pair of a name wins. A name that is never
 * asked for is left to {@link Leftovers}.
 *
 * @param undecided learns of each pair that would win if its unknown condition were true
 */
record Attributes(List<Entry> entries, Consumer<Pair> undecided) {
    /** A name with a value. {@code owner} is the element whose set has it. */
    record Pair(String name, String value, XmlElement element, String kind, XmlElement owner) {
        int line() {
            return element.line();
        }

        /** The name of its node, the id of its resource or operation, or the name of its section. */
        String ownerName() {
            return owner.peek("uname").isEmpty() ? owner.get("id", owner.name()) : owner.peek("uname");
        }

        String text() {
            return ImportedPasswords.shown(name, value);
        }
    }

    record Entry(Pair pair, Truth applies) {}

    /** A copy in which the pairs of the weaker sets follow these. */
    Attributes then(Attributes weaker) {
        return new Attributes(
                Stream.concat(entries.stream(), weaker.entries.stream()).toList(), undecided);
    }

    Optional<Pair> find(String name) {
        Pair found = null;
        for (var entry : entries) {
            if (entry.pair().name().equals(name)) {
                entry.pair().element().read();
                if (found == null && entry.applies() == Truth.YES) {
                    found = entry.pair();
                } else if (found == null && entry.applies() == Truth.UNKNOWN) {
                    undecided.accept(entry.pair());
                }
            }
        }
        return Optional.ofNullable(found);
    }

    /** The first of these names that has a value. Many settings have a new and an old name. */
    Optional<String> get(String... names) {
        return Stream.of(names).flatMap(name -> find(name).stream()).toList().stream()
                .map(Pair::value)
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    boolean isTrue(String name) {
        return get(name).filter(Cib::isTrue).isPresent();
    }

    /** Notes that these names make no difference here. */
    void ignore(Collection<String> names) {
        entries.stream()
                .map(Entry::pair)
                .filter(pair -> names.contains(pair.name()))
                .forEach(pair -> pair.element().read());
    }

    /** Reads every name. */
    List<Pair> all() {
        return names().stream().flatMap(name -> find(name).stream()).toList();
    }

    /** Reads none of them. */
    Set<String> names() {
        return entries.stream().map(entry -> entry.pair().name()).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The values without those of unknown conditions. Reads none of them. */
    Map<String, String> peek() {
        var values = new LinkedHashMap<String, String>();
        entries.stream()
                .filter(entry -> entry.applies() == Truth.YES)
                .forEach(entry ->
                        values.putIfAbsent(entry.pair().name(), entry.pair().value()));
        return values;
    }

    void copy(String from, String to, TranslatedResource resource) {
        get(from).ifPresent(value -> resource.parameters.put(to, value));
    }
}
