package io.genericark.route53;

import io.genericark.aws.network.IpAddress;
import java.util.List;

/**
 * A resource record set.
 *
 * @param type as Route 53 writes it, such as {@code A} or {@code CNAME}
 * @param ttlSeconds 0 for an alias
 * @param values empty for an alias
 */
record RecordSet(DnsName name, String type, long ttlSeconds, List<String> values, Kind kind) {

    /** How Route 53 chooses the answer. */
    sealed interface Kind {
        /** A simple record. */
        record Simple() implements Kind {}

        /**
         * A routing policy that several sets of one name and type share.
         *
         * @param text for messages, such as {@code weighted record set blue}
         */
        record Routed(String text) implements Kind {}

        /** An alias record, which points to another name. */
        record Alias(String target) implements Kind {}
    }

    RecordSet {
        values = List.copyOf(values);
    }

    /** A simple set with one address. */
    static RecordSet of(DnsName name, IpAddress address, long ttlSeconds) {
        return new RecordSet(
                name, RecordType.of(address).name(), ttlSeconds, List.of(address.toString()), new Kind.Simple());
    }

    /** Whether this set contains this address and nothing else. */
    boolean leadsTo(IpAddress address) {
        return values.size() == 1 && has(address);
    }

    /** Whether this set contains this address, so that at least some clients get it. */
    boolean has(IpAddress address) {
        return values.stream().anyMatch(value -> isAddress(value, address));
    }

    private static boolean isAddress(String value, IpAddress address) {
        try {
            return IpAddress.parse(value).equals(address);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The record's values, for messages. */
    String text() {
        return String.join(", ", values);
    }
}
