package io.genericark.crossregion.plan;

import io.genericark.crossregion.topology.Place;
import io.genericark.crossregion.topology.TableId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * The tables that may be written, and what to do with those without a route.
 *
 * @param regions only tables of these regions; all regions if empty
 * @param include only these tables; all if empty
 * @param exclude never these
 */
public record Scope(Set<String> regions, Set<TableId> include, Set<TableId> exclude, Missing missing) {

    /** What to do with a table without a route for the VIP. */
    public enum Missing {
        LEAVE,
        CREATE
    }

    /** Copies, sorted. */
    public Scope {
        regions = Collections.unmodifiableSet(new TreeSet<>(regions));
        include = Collections.unmodifiableSet(new TreeSet<>(include));
        exclude = Collections.unmodifiableSet(new TreeSet<>(exclude));
    }

    /** All tables. */
    public static Scope all(Missing missing) {
        return new Scope(Set.of(), Set.of(), Set.of(), missing);
    }

    /** The same without these tables. */
    public Scope without(Collection<TableId> tables) {
        Set<TableId> more = new HashSet<>(exclude);
        more.addAll(tables);
        return new Scope(regions, include, more, missing);
    }

    /** Whether a table may be written. */
    boolean has(TableId table, Place place) {
        return (regions.isEmpty() || regions.contains(place.region()))
                && (include.isEmpty() || include.contains(table))
                && !exclude.contains(table);
    }
}
