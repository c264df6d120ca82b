package io.genericark.route53;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Role;
import io.genericark.aws.network.IpAddress;
import io.genericark.route53.Route53Settings.ZoneName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the zones found by name, because the number of requests is limited. Thread-safe. */
final class KnownZones {

    private final Map<Key, Found> zones = new ConcurrentHashMap<>();

    private record Key(String place, Optional<Role> role, ZoneName.Name name) {}

    /**
     * A zone.
     *
     * @param warning why another process might not find it
     */
    record Found(String id, Optional<String> warning) {}

    /**
     * The zone of a resource. Of several with the same name and type, it is the one whose record already has the address.
     *
     * @throws KitException DENIED if there is none, or if the choice is not clear
     */
    Found find(Route53Settings settings, IpAddress address, DnsApi api) throws KitException {
        return switch (settings.zone()) {
            case ZoneName.Id(String id) -> new Found(id, Optional.empty());
            case ZoneName.Name name -> {
                Key key = key(settings, name);
                Found known = zones.get(key);
                if (known == null) {
                    known = choose(settings, name, address, api);
                    zones.put(key, known);
                }
                yield known;
            }
        };
    }

    private static Found choose(Route53Settings settings, ZoneName.Name name, IpAddress address, DnsApi api)
            throws KitException {
        List<Zone> all = api.zones(name.value());
        List<Zone> matches = ZoneChoice.matches(name.value(), name.visibility(), all);
        if (matches.size() > 1) {
            List<Zone> inService = new ArrayList<>();
            for (Zone zone : matches) {
                if (api.records(zone.id(), settings.name()).stream().anyMatch(record -> record.has(address))) {
                    inService.add(zone);
                }
            }
            if (inService.size() == 1) {
                String id = inService.getFirst().id();
                return new Found(
                        id,
                        Optional.of("the account has " + matches.size() + " zones named " + name.value() + "; " + id
                                + " is used because its record has this address. Next: set the parameter zone to "
                                + id));
            }
        }
        return new Found(ZoneChoice.of(name.value(), name.visibility(), all).id(), Optional.empty());
    }

    /** Drops the cached zone, because it did not work. */
    void forget(Route53Settings settings) {
        if (settings.zone() instanceof ZoneName.Name name) {
            zones.remove(key(settings, name));
        }
    }

    private static Key key(Route53Settings settings, ZoneName.Name name) {
        return new Key(
                settings.region().orElse("")
                        + settings.endpoint().map(Object::toString).orElse(""),
                settings.role(),
                name);
    }
}
