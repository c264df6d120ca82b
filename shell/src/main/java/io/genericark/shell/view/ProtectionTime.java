package io.genericark.shell.view;

import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How long a service should have run and was not protected.
 *
 * @param unknownMillis the time in which it existed, and for which no node has recorded a verdict
 */
public record ProtectionTime(String name, long notProtectedMillis, long unknownMillis) {
    /**
     * The times of the present services, and of deleted ones that lacked protection.
     *
     * @param periods those of all nodes, which overlap; each node fills the gaps of the others
     */
    static List<ProtectionTime> of(
            ClusterState state, List<ProtectionPeriod> periods, Lifetimes lifetimes, Periods month) {
        var recordedNames = new TreeMap<Tag, Set<Tag>>();
        Hierarchies.all(state).forEach(hierarchy -> recordedNames.put(hierarchy.name(), hierarchy.members()));
        periods.stream()
                .flatMap(period -> period.notProtected().stream())
                .filter(name -> !state.knows(name))
                .forEach(deleted -> recordedNames.put(deleted, Set.of(deleted)));
        return recordedNames.entrySet().stream()
                .map(each -> of(
                        each.getKey(),
                        each.getValue(),
                        periods,
                        lifetimes.of(each.getValue()).within(month)))
                .toList();
    }

    /** @param members any of them may have named the service at the time */
    private static ProtectionTime of(Tag service, Set<Tag> members, List<ProtectionPeriod> periods, Periods existed) {
        var names = new TreeSet<>(members);
        names.add(service);
        var lacking = periods.stream().filter(period -> hasAny(period.notProtected(), names));
        var known = periods.stream()
                .filter(period -> hasAny(period.notProtected(), names) || !hasAny(period.unknown(), names));
        return new ProtectionTime(
                service.value(), covered(lacking, existed), existed.millis() - covered(known, existed));
    }

    private static boolean hasAny(Set<Tag> recorded, Set<Tag> names) {
        return names.stream().anyMatch(recorded::contains);
    }

    /** How much of the time lies in at least one of the periods. */
    private static long covered(Stream<ProtectionPeriod> periods, Periods time) {
        return Periods.of(periods.map(period -> new Periods.Period(period.fromMillis(), period.untilMillis())))
                .within(time)
                .millis();
    }
}
