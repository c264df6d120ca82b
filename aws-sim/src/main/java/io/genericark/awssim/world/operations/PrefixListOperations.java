package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.PrefixList;
import io.genericark.awssim.model.PrefixList.Entry;
import io.genericark.awssim.model.PrefixList.Family;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates, changes and deletes managed prefix lists. Every change of entries is a new version. */
public final class PrefixListOperations {
    private final Region region;

    public PrefixListOperations(Region region) {
        this.region = region;
    }

    public PrefixList create(String name, Family family, int maxEntries, List<Entry> entries, Tags tags) {
        PrefixListId id = new PrefixListId(region.newIds().next("pl"));
        return put(new PrefixList(id, name, family, maxEntries, List.of(entries), tags));
    }

    /** Removes and adds entries, in this order. {@code version} is the expected current one, if given. */
    public PrefixList modify(PrefixListId id, Optional<Integer> version, List<Cidr> removed, List<Entry> added) {
        PrefixList list = region.prefixLists().get(id);
        if (version.isPresent() && version.get() != list.version()) {
            throw AwsError.badRequest("PrefixListVersionMismatch", "The prefix list has the incorrect version number.");
        }
        if (removed.isEmpty() && added.isEmpty()) {
            return list;
        }
        List<Entry> entries = new ArrayList<>(list.entries());
        entries.removeIf(entry -> removed.contains(entry.cidr())
                || added.stream().anyMatch(it -> it.cidr().equals(entry.cidr())));
        entries.addAll(added);
        return put(list.withVersion(entries));
    }

    public PrefixList rename(PrefixListId id, String name) {
        return put(region.prefixLists().get(id).withName(name));
    }

    public PrefixList resize(PrefixListId id, int maxEntries) {
        return put(region.prefixLists().get(id).withMaxEntries(maxEntries));
    }

    /** Deletes a list that no route and no security group uses. */
    public PrefixList delete(PrefixListId id) {
        PrefixList list = region.prefixLists().get(id);
        boolean used = region.routeTables().all().stream()
                        .anyMatch(table -> table.listRoutes().containsKey(id))
                || region.transitTables().all().stream()
                        .anyMatch(table -> region.transit().references(table).containsKey(id))
                || region.security().isPeer(id);
        if (used) {
            throw AwsError.badRequest("DependencyViolation", "The prefix list '" + id + "' is in use.");
        }
        region.prefixLists().remove(id);
        return list;
    }

    private PrefixList put(PrefixList list) {
        if (list.maxEntries() < 1 || list.entries().size() > list.maxEntries()) {
            throw AwsError.invalidValue("The number of entries must be between 0 and maxEntries, which is "
                    + list.maxEntries() + " and must be at least 1.");
        }
        for (Entry entry : list.entries()) {
            if (entry.cidr().isIpv6() != (list.family() == Family.IPV6)) {
                throw AwsError.invalidValue("The CIDR '" + entry.cidr() + "' is not of the address family "
                        + list.family().wireName() + ".");
            }
        }
        region.prefixLists().put(list.id(), list);
        return list;
    }
}
