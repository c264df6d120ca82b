package io.genericark.awssim.world.route53;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.IdSource;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The hosted zones of the account, as a draft: {@code AwsWorld.changeDns} hands a private copy to its caller and keeps it only
 * when the caller returns normally. Not thread-safe; valid only inside that call.
 */
public final class Dns {
    private static final long NAME_SERVER_TTL = 172_800;
    private static final long AUTHORITY_TTL = 900;
    private static final int RECORDS_AT_FIRST = 2;
    private static final String AUTHORITY = " awsdns-hostmaster.awssim.example. 1 7200 900 1209600 86400";

    private final IdSource ids;
    private final InstantSource clock;
    private final Map<String, HostedZone> zones;
    private final Map<String, Submitted> changes;
    private final Map<String, Instant> busyUntil = new LinkedHashMap<>();
    private Duration changeTime = Duration.ZERO;

    /** A change that was accepted. */
    public record Submitted(String id, Instant at) {}

    public Dns(IdSource ids, InstantSource clock) {
        this(ids, clock, Map.of(), Map.of());
    }

    private Dns(IdSource ids, InstantSource clock, Map<String, HostedZone> zones, Map<String, Submitted> changes) {
        this.ids = ids;
        this.clock = clock;
        this.zones = new LinkedHashMap<>(zones);
        this.changes = new LinkedHashMap<>(changes);
    }

    public Dns copy() {
        Dns copy = new Dns(ids, clock, zones, changes);
        copy.busyUntil.putAll(busyUntil);
        copy.changeTime = changeTime;
        return copy;
    }

    /** Sets how long a zone is busy with each later change of its records, and refuses other changes. At first that takes no time. */
    public Dns changesTake(Duration time) {
        changeTime = time;
        return this;
    }

    /** A new zone with its NS and SOA record sets; private when a VPC is given. */
    public HostedZone create(String name, String callerReference, Optional<HostedZone.Vpc> vpc) {
        String canonical = HostedZone.canonical(name);
        if (!canonical.matches("([^.\\s]{1,63}\\.)+") || canonical.length() > 255) {
            throw AwsError.badRequest("InvalidDomainName", "The domain name " + name + " is not valid.");
        }
        if (zones.values().stream().anyMatch(zone -> zone.callerReference().equals(callerReference))) {
            throw new AwsError(
                    "HostedZoneAlreadyExists",
                    409,
                    "A hosted zone has already been created with the specified caller reference.");
        }
        vpc.ifPresent(it -> refuseSecondZone(canonical, it));
        String[] servers = HostedZone.NAME_SERVERS.toArray(String[]::new);
        List<RecordSet> records = List.of(
                RecordSet.simple(canonical, "NS", NAME_SERVER_TTL, servers),
                RecordSet.simple(canonical, "SOA", AUTHORITY_TTL, servers[0] + AUTHORITY));
        return put(new HostedZone(
                ids.nextDnsId("Z"), canonical, callerReference, vpc.stream().toList(), records));
    }

    /** Lets a further VPC see a private zone. */
    public Submitted associate(String id, HostedZone.Vpc vpc) {
        HostedZone zone = zone(id);
        if (!zone.isPrivate()) {
            throw AwsError.badRequest(
                    "PublicZoneVPCAssociation", "A public hosted zone cannot be associated with a VPC.");
        }
        refuseSecondZone(zone.name(), vpc);
        put(zone.with(vpc));
        return submitted();
    }

    private void refuseSecondZone(String name, HostedZone.Vpc vpc) {
        if (zones.values().stream()
                .anyMatch(zone -> zone.name().equals(name) && zone.vpcs().contains(vpc))) {
            throw AwsError.badRequest(
                    "ConflictingDomainExists",
                    "The VPC " + vpc.id() + " has already been associated with a hosted zone of the name " + name);
        }
    }

    /** What the resolver of a VPC answers: from the most specific private zone that it sees, or else from a public one. */
    public Optional<RecordSet> resolve(VpcId vpc, String name, String type) {
        String canonical = HostedZone.canonical(name);
        return zones.values().stream()
                .filter(zone -> zone.contains(canonical))
                .filter(zone -> !zone.isPrivate()
                        || zone.vpcs().stream().anyMatch(it -> it.id().equals(vpc.value())))
                .max(Comparator.comparing(HostedZone::isPrivate)
                        .thenComparingInt(zone -> zone.name().length()))
                .flatMap(zone -> zone.find(canonical, type));
    }

    /** The zone of that id, or AWS's error. */
    public HostedZone zone(String id) {
        HostedZone zone = zones.get(id);
        if (zone == null) {
            throw new AwsError("NoSuchHostedZone", 404, "No hosted zone found with ID: " + id);
        }
        return zone;
    }

    /** Deletes a zone that has only the records it was made with. */
    public void delete(String id) {
        if (zone(id).records().size() > RECORDS_AT_FIRST) {
            throw AwsError.badRequest(
                    "HostedZoneNotEmpty",
                    "The specified hosted zone contains non-required resource record sets and so cannot be deleted.");
        }
        zones.remove(id);
    }

    /** All zones, ordered by the name read from its end, and then by id. */
    public List<HostedZone> zones() {
        return zones.values().stream()
                .sorted(Comparator.comparing((HostedZone z) -> HostedZone.reversed(z.name()))
                        .thenComparing(HostedZone::id))
                .toList();
    }

    /** Makes all changes or none. */
    public Submitted change(String zoneId, List<RecordChange> batch) {
        if (clock.instant().isBefore(busyUntil.getOrDefault(zoneId, Instant.MIN))) {
            throw AwsError.badRequest(
                    "PriorRequestNotComplete", "An earlier change of this zone is still being processed.");
        }
        put(zone(zoneId).withRecords(ChangeBatch.apply(zone(zoneId), batch)));
        if (changeTime.isPositive()) {
            busyUntil.put(zoneId, clock.instant().plus(changeTime));
        }
        return submitted();
    }

    /** Notes a change that was accepted now. */
    public Submitted submitted() {
        Submitted change = new Submitted(ids.nextDnsId("C"), clock.instant());
        changes.put(change.id(), change);
        return change;
    }

    /** The change of that id, or AWS's error. */
    public Submitted submitted(String id) {
        Submitted change = changes.get(id);
        if (change == null) {
            throw new AwsError("NoSuchChange", 404, "Could not find resource with ID: " + id);
        }
        return change;
    }

    private HostedZone put(HostedZone zone) {
        zones.put(zone.id(), zone);
        return zone;
    }
}
