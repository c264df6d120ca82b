package io.genericark.route53;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Change.Necessity;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import java.util.List;
import java.util.Optional;

/**
 * Plans the change that points the name to the address. Pure.
 *
 * <table>
 *   <caption>What happens to the records of the name</caption>
 *   <tr><th>existing record</th><th>result</th></tr>
 *   <tr><td>a record of the type with only this address</td><td>nothing, or a restore corrects its TTL</td></tr>
 *   <tr><td>a record of the type with other values, also next to this address</td><td>replaced, if it has not changed in the meantime</td></tr>
 *   <tr><td>no record of the type</td><td>created, if there is still none</td></tr>
 *   <tr><td>weighted, failover or other routed records of the type, or an alias</td><td>refused, never changed</td></tr>
 *   <tr><td>a CNAME</td><td>refused, never changed: a CNAME excludes other records</td></tr>
 *   <tr><td>records of other types</td><td>ignored</td></tr>
 * </table>
 */
final class RecordPlan {

    private static final String CNAME = "CNAME";

    private RecordPlan() {}

    static Reconciliation<RecordWrite> of(Route53Settings wanted, ObservedRecords observed) {
        RecordSet to = RecordSet.of(wanted.name(), observed.address(), observed.ttlSeconds());
        Optional<KitException> impossible = observed.records().stream()
                .flatMap(record -> inTheWay(to, record).stream())
                .findFirst();
        if (impossible.isPresent()) {
            return Reconciliation.impossible(service(to, observed), impossible.get());
        }
        Optional<RecordSet> from = observed.records().stream()
                .filter(record -> record.type().equals(to.type()))
                .findFirst();
        return new Reconciliation<>(service(to, observed), write(observed, from, to), List.of(), observed.remarks());
    }

    /** Whether DNS leads clients to this node. That is unknown for an alias or a CNAME, which may lead here. */
    private static ServiceState service(RecordSet to, ObservedRecords observed) {
        List<RecordSet> answers = observed.records().stream()
                .filter(record ->
                        record.type().equals(to.type()) || record.type().equals(CNAME))
                .toList();
        if (answers.stream().anyMatch(record -> record.has(observed.address()))) {
            return ServiceState.IN_SERVICE;
        }
        return answers.stream()
                        .anyMatch(
                                record -> record.type().equals(CNAME) || record.kind() instanceof RecordSet.Kind.Alias)
                ? ServiceState.UNKNOWN
                : ServiceState.OUT_OF_SERVICE;
    }

    private static List<RecordWrite> write(ObservedRecords observed, Optional<RecordSet> from, RecordSet to) {
        boolean leads = from.isPresent() && from.get().leadsTo(observed.address());
        if (leads && from.get().ttlSeconds() == to.ttlSeconds()) {
            return List.of();
        }
        return List.of(new RecordWrite(observed.zone(), from, to, leads ? Necessity.WISHED : Necessity.NEEDED));
    }

    private static Optional<KitException> inTheWay(RecordSet to, RecordSet record) {
        if (record.type().equals(CNAME)) {
            return refusal(to, "the name is a CNAME of " + record.text() + ", which excludes other records");
        }
        if (!record.type().equals(to.type())) {
            return Optional.empty();
        }
        return switch (record.kind()) {
            case RecordSet.Kind.Simple() -> Optional.empty();
            case RecordSet.Kind.Routed(String text) ->
                refusal(to, "there is a " + text + ", which excludes a simple record");
            case RecordSet.Kind.Alias(String target) -> refusal(to, "there is an alias of " + target);
        };
    }

    private static Optional<KitException> refusal(RecordSet to, String why) {
        return Optional.of(new KitException(
                Kind.DENIED,
                to.name() + " " + to.type() + " cannot point to " + to.text(),
                why + "; this kit did not create it and does not change it",
                "delete that record, or choose another name"));
    }
}
