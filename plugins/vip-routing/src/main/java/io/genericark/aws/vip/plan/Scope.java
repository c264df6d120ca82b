package io.genericark.aws.vip.plan;

import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.TableId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The tables that may be written, and what to do with those without a route.
 *
 * @param regions only tables of these regions; all regions if empty
 * @param include only these tables; all if empty
 * @param exclude never these
 * @param direct present for the kit {@code ec2-routetable}
 */
public record Scope(
        Set<String> regions, Set<TableId> include, Set<TableId> exclude, Missing missing, Optional<Direct> direct) {

    /** Routes of the node's own VPC point straight to its interface, and only routes to interfaces are replaced. */
    public record Direct(Check sourceDestCheck) {}

    /** What to do with a source/dest check that is on. */
    public enum Check {
        SWITCH_OFF,
        KEEP
    }

    /** Creates the scope of the kit {@code cross-region-tgw}. */
    public Scope(Set<String> regions, Set<TableId> include, Set<TableId> exclude, Missing missing) {
        this(regions, include, exclude, missing, Optional.empty());
    }

    /** What to do with a table without a route for the VIP. */
    public enum Missing {
        LEAVE,
        CREATE
    }

    public Scope {
        regions = Collections.unmodifiableSet(new TreeSet<>(regions));
        include = Collections.unmodifiableSet(new TreeSet<>(include));
        exclude = Collections.unmodifiableSet(new TreeSet<>(exclude));
    }

    /** All tables. */
    public static Scope all(Missing missing) {
        return new Scope(Set.of(), Set.of(), Set.of(), missing);
    }

    /** A copy that also excludes these tables. */
    public Scope without(Collection<TableId> tables) {
        Set<TableId> more = new HashSet<>(exclude);
        more.addAll(tables);
        return new Scope(regions, include, more, missing, direct);
    }

    /** Whether a table may be written. */
    boolean has(TableId table, Place place) {
        return (regions.isEmpty() || regions.contains(place.region()))
                && (include.isEmpty() || include.contains(table))
                && !exclude.contains(table);
    }
}
