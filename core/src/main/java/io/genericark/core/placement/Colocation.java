package io.genericark.core.placement;

import io.genericark.core.Tag;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The constraints on which other hierarchies a resource may share a node with. The others are named by any of their resources, and are not
 * affected.
 *
 * @param avoid it takes another node if there is one
 * @param neverWith it leaves the node when one of them comes
 * @param onlyWith it runs only on the node that has all of them, and follows them
 */
@RecordBuilder
public record Colocation(SortedSet<Tag> avoid, SortedSet<Tag> neverWith, SortedSet<Tag> onlyWith)
        implements ColocationBuilder.With {
    public static final Colocation ANY = new Colocation(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    public Colocation {
        avoid = Collections.unmodifiableSortedSet(new TreeSet<>(avoid));
        neverWith = Collections.unmodifiableSortedSet(new TreeSet<>(neverWith));
        onlyWith = Collections.unmodifiableSortedSet(new TreeSet<>(onlyWith));
    }

    /** All resources that the constraints name. */
    public SortedSet<Tag> others() {
        var all = new TreeSet<>(avoid);
        all.addAll(neverWith);
        all.addAll(onlyWith);
        return all;
    }

    /** The constraints that both have in common. */
    public Colocation common(Colocation other) {
        return new Colocation(
                common(avoid, other.avoid), common(neverWith, other.neverWith), common(onlyWith, other.onlyWith));
    }

    /** Returns these constraints without the resources that no longer exist. */
    Colocation among(Set<Tag> existing) {
        return new Colocation(common(avoid, existing), common(neverWith, existing), common(onlyWith, existing));
    }

    private static SortedSet<Tag> common(SortedSet<Tag> named, Set<Tag> existing) {
        var common = new TreeSet<>(named);
        common.retainAll(existing);
        return common;
    }
}
