package io.genericark.awssim.world.route53;

import io.genericark.awssim.model.AwsError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A batch on a zone: all changes, or Route 53's complaints about them. Pure. */
final class ChangeBatch {
    private static final int LARGEST = 1000;

    private final HostedZone zone;
    private final List<RecordSet> records;
    private final List<String> complaints = new ArrayList<>();

    private ChangeBatch(HostedZone zone) {
        this.zone = zone;
        this.records = new ArrayList<>(zone.records());
    }

    /** The records afterwards; throws InvalidChangeBatch with every complaint. */
    static List<RecordSet> apply(HostedZone zone, List<RecordChange> changes) {
        ChangeBatch batch = new ChangeBatch(zone);
        int size = changes.stream().mapToInt(ChangeBatch::size).sum();
        if (size > LARGEST) {
            throw AwsError.badRequest("InvalidChangeBatch", "[Number of records limit of " + LARGEST + " exceeded.]");
        }
        changes.forEach(batch::apply);
        batch.requireApex("SOA", "A HostedZone must contain exactly one SOA record.");
        batch.requireApex("NS", "A HostedZone must contain at least one NS record for the zone itself.");
        if (!batch.complaints.isEmpty()) {
            throw AwsError.badRequest("InvalidChangeBatch", "[" + String.join(", ", batch.complaints) + "]");
        }
        return batch.records;
    }

    /** An UPSERT counts twice. */
    private static int size(RecordChange change) {
        int values = Math.max(1, change.record().values().size());
        return change.action() == RecordChange.Action.UPSERT ? 2 * values : values;
    }

    private void requireApex(String type, String complaint) {
        if (records.stream()
                .noneMatch(it -> it.name().equals(zone.name()) && it.type().equals(type))) {
            complaints.add(complaint);
        }
    }

    private void apply(RecordChange change) {
        RecordSet record = change.record();
        if (!zone.contains(record.name())) {
            complaints.add("RRSet with DNS name " + record.name() + " is not permitted in zone " + zone.name());
            return;
        }
        Optional<RecordSet> existing =
                records.stream().filter(r -> r.hasKeyOf(record)).findFirst();
        switch (change.action()) {
            case CREATE -> create(record, existing);
            case DELETE -> delete(record, existing);
            case UPSERT -> {
                existing.ifPresent(records::remove);
                add(record);
            }
        }
    }

    private void create(RecordSet record, Optional<RecordSet> existing) {
        if (existing.isPresent()) {
            complaints.add("Tried to create resource record set " + record.key() + " but it already exists");
        } else {
            add(record);
        }
    }

    private void delete(RecordSet record, Optional<RecordSet> existing) {
        if (existing.isEmpty()) {
            complaints.add("Tried to delete resource record set " + record.key() + " but it was not found");
        } else if (!existing.get().equals(record)) {
            complaints.add("Tried to delete resource record set " + record.key()
                    + " but the values provided do not match the current values");
        } else {
            records.remove(existing.get());
        }
    }

    private void add(RecordSet record) {
        List<RecordSet> beside =
                records.stream().filter(r -> r.isBeside(record)).toList();
        boolean mixed = beside.stream().anyMatch(r -> !r.hasPolicyOf(record));
        boolean cname = records.stream()
                .anyMatch(r -> r.name().equals(record.name())
                        && !r.isBeside(record)
                        && (r.type().equals("CNAME") || record.type().equals("CNAME")));
        if (mixed) {
            complaints.add("RRSet with DNS name " + record.name() + ", type " + record.type() + ", SetIdentifier "
                    + record.setIdentifier().orElse("null")
                    + " cannot be created as other RRSets exist with the same name and type.");
        } else if (cname) {
            complaints.add("RRSet of type " + record.type() + " with DNS name " + record.name()
                    + " is not permitted as it conflicts with other records with the same DNS name in zone "
                    + zone.name());
        } else {
            complaints.addAll(RecordRules.complaints(record));
            records.add(record);
        }
    }
}
