package io.genericark.awssim.world.route53;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A resource record set.
 *
 * @param name in lower case, with the final dot
 * @param setIdentifier distinguishes the sets of one name and type that share a routing policy; empty for a simple one
 * @param routing the values of the routing policy, by element name, such as {@code Weight}
 * @param ttl in seconds; 0 for an alias
 * @param values empty for an alias
 */
public record RecordSet(
        String name,
        String type,
        Optional<String> setIdentifier,
        Map<String, String> routing,
        long ttl,
        List<String> values,
        Optional<Alias> alias) {

    /** The elements that say how a set is routed; a set has at most one. */
    public static final List<String> POLICIES =
            List.of("Weight", "Region", "Failover", "GeoLocation", "MultiValueAnswer");

    /** The target of an alias. */
    public record Alias(String hostedZoneId, String dnsName, String evaluateTargetHealth) {}

    public RecordSet {
        routing = Map.copyOf(routing);
        values = List.copyOf(values);
    }

    /** A simple record set. */
    public static RecordSet simple(String name, String type, long ttl, String... values) {
        return new RecordSet(
                HostedZone.canonical(name), type, Optional.empty(), Map.of(), ttl, List.of(values), Optional.empty());
    }

    boolean hasKeyOf(RecordSet other) {
        return isBeside(other) && setIdentifier.equals(other.setIdentifier);
    }

    /** Whether both are of one name and type. */
    boolean isBeside(RecordSet other) {
        return name.equals(other.name) && type.equals(other.type);
    }

    /** Whether both have the same kind of routing policy, and may so have one name. */
    boolean hasPolicyOf(RecordSet other) {
        return setIdentifier.isPresent()
                && other.setIdentifier.isPresent()
                && POLICIES.stream()
                        .allMatch(policy -> routing.containsKey(policy) == other.routing.containsKey(policy));
    }

    /** How Route 53's messages call it. */
    String key() {
        return "[name='" + name + "', type='" + type + "'"
                + setIdentifier.map(id -> ", set-identifier='" + id + "'").orElse("") + "]";
    }
}
