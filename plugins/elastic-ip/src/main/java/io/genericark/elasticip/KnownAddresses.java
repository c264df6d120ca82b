package io.genericark.elasticip;

import io.genericark.elasticip.ObservedAddresses.Address;
import io.genericark.elasticip.ObservedAddresses.PrivateIp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Remembers which Elastic IP a name stood for, so that another address with the same tag does not make it ambiguous. In memory only.
 * Thread-safe.
 */
final class KnownAddresses {

    private final Map<Key, String> allocations = new ConcurrentHashMap<>();

    private record Key(String region, EipName name) {}

    /** Adds the known allocation. One that matches alone, or points to this node, becomes the known one. */
    ObservedAddresses compare(EipName name, ObservedAddresses observed) {
        Key key = new Key(observed.region(), name);
        List<Address> matches = observed.matches(name);
        Set<String> here = observed.own().privateIps().stream()
                .map(PrivateIp::carried)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        matches.stream()
                .map(Address::allocation)
                .filter(allocation -> matches.size() == 1 || here.contains(allocation))
                .findFirst()
                .ifPresent(allocation -> allocations.put(key, allocation));
        return observed.knowing(Optional.ofNullable(allocations.get(key)));
    }
}
