package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import java.util.ArrayList;
import java.util.List;

/**
 * A managed prefix list: blocks that routes refer to by one id.
 *
 * @param maxEntries how many entries it may have; counts against the quota of each route table that uses it
 * @param versions the entries of each version, the first one first
 */
public record PrefixList(
        PrefixListId id, String name, Family family, int maxEntries, List<List<Entry>> versions, Tags tags)
        implements Resource {

    /** The address family of all entries. */
    public enum Family {
        IPV4("IPv4"),
        IPV6("IPv6");

        private final String wireName;

        Family(String wireName) {
            this.wireName = wireName;
        }

        public String wireName() {
            return wireName;
        }

        /** The form of AWS's API. */
        public static Family ofWire(String value) {
            return switch (value) {
                case "IPv4" -> IPV4;
                case "IPv6" -> IPV6;
                default -> throw AwsError.invalidValue("Value (" + value + ") for parameter addressFamily is invalid.");
            };
        }
    }

    /** A block and its description. */
    public record Entry(Cidr cidr, String text) {}

    public PrefixList {
        versions = versions.stream().map(List::copyOf).toList();
    }

    /** The number of the current version. */
    public int version() {
        return versions.size();
    }

    /** The entries of the current version. */
    public List<Entry> entries() {
        return versions.getLast();
    }

    public PrefixList withVersion(List<Entry> entries) {
        List<List<Entry>> changed = new ArrayList<>(versions);
        changed.add(entries);
        return new PrefixList(id, name, family, maxEntries, changed, tags);
    }

    public PrefixList withName(String changed) {
        return new PrefixList(id, changed, family, maxEntries, versions, tags);
    }

    public PrefixList withMaxEntries(int changed) {
        return new PrefixList(id, name, family, changed, versions, tags);
    }

    @Override
    public PrefixList withTags(Tags changed) {
        return new PrefixList(id, name, family, maxEntries, versions, changed);
    }
}
