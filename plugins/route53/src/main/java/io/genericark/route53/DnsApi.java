package io.genericark.route53;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.AwsCall;
import io.genericark.aws.calls.AwsErrors;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.network.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.ChangeInfo;
import software.amazon.awssdk.services.route53.model.ChangeStatus;
import software.amazon.awssdk.services.route53.model.HostedZone;
import software.amazon.awssdk.services.route53.model.InvalidChangeBatchException;
import software.amazon.awssdk.services.route53.model.ListHostedZonesByNameResponse;
import software.amazon.awssdk.services.route53.model.ListResourceRecordSetsResponse;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/**
 * The Route 53 calls of this kit, for one action. Methods block, limited by the time of the action. A read waits for the account's
 * request budget itself; for a write, the caller has already done so. A write fails INDETERMINATE if its outcome is unknown.
 *
 * @param client sends each request once, so that all requests are counted
 * @param bounds the limits for the time of a call
 * @param turn waits until a read may be sent
 */
record DnsApi(String region, Route53Client client, CallBounds bounds, Turn turn) {

    private static final String PAGE = "100";

    /** Explains the rejected call to whoever finds it in CloudTrail. */
    private static final String TRIAL = "ark tests whether it can write; this batch must be rejected";

    private static final String REJECTED = "InvalidChangeBatch";

    /** A change that Route 53 has accepted. */
    record Accepted(String changeId, State state) {}

    /** The state of a change: PENDING until all name servers have it, then INSYNC. */
    enum State {
        PENDING,
        INSYNC
    }

    /** Waits until a request may be sent. */
    @FunctionalInterface
    interface Turn {
        /** Blocks; {@code what} describes what failed if an exception is thrown. */
        void await(String what) throws KitException;
    }

    List<Zone> zones(DnsName name) throws KitException {
        List<Zone> zones = new ArrayList<>();
        Optional<String> from = Optional.empty();
        while (true) {
            ListHostedZonesByNameResponse page = zonesPage(name, from);
            page.hostedZones().stream()
                    .map(DnsApi::zone)
                    .filter(zone -> zone.name().equals(name))
                    .forEach(zones::add);
            boolean more = Boolean.TRUE.equals(page.isTruncated())
                    && page.nextDNSName() != null
                    && DnsName.of(page.nextDNSName()).equals(name);
            if (!more) {
                return zones;
            }
            from = Optional.ofNullable(page.nextHostedZoneId());
        }
    }

    private ListHostedZonesByNameResponse zonesPage(DnsName name, Optional<String> from) throws KitException {
        String what = "hosted zone " + name + " was not looked up";
        turn.await(what);
        return AwsCall.read("route53:ListHostedZonesByName", region, what)
                .run(
                        bounds,
                        () -> client.listHostedZonesByName(request -> {
                            request.dnsName(name.value()).maxItems(PAGE).overrideConfiguration(bounds.read());
                            from.ifPresent(request::hostedZoneId);
                        }));
    }

    List<RecordSet> records(String zone, DnsName name) throws KitException {
        List<RecordSet> records = new ArrayList<>();
        Optional<ListResourceRecordSetsResponse> before = Optional.empty();
        while (true) {
            ListResourceRecordSetsResponse page = recordsPage(zone, name, before);
            page.resourceRecordSets().stream()
                    .map(DnsApi::record)
                    .filter(record -> record.name().equals(name))
                    .forEach(records::add);
            boolean more = Boolean.TRUE.equals(page.isTruncated())
                    && page.nextRecordName() != null
                    && DnsName.of(page.nextRecordName()).equals(name);
            if (!more) {
                return records;
            }
            before = Optional.of(page);
        }
    }

    private ListResourceRecordSetsResponse recordsPage(
            String zone, DnsName name, Optional<ListResourceRecordSetsResponse> before) throws KitException {
        String what = "the records of " + name + " in zone " + zone + " were not read";
        turn.await(what);
        return AwsCall.read("route53:ListResourceRecordSets", region, what)
                .run(
                        bounds,
                        () -> client.listResourceRecordSets(request -> {
                            request.hostedZoneId(zone)
                                    .startRecordName(name.value())
                                    .maxItems(PAGE)
                                    .overrideConfiguration(bounds.read());
                            before.ifPresent(page -> request.startRecordType(page.nextRecordType())
                                    .startRecordIdentifier(page.nextRecordIdentifier()));
                        }));
    }

    /** Fails TRANSIENT, and changes nothing, if the record is not as the write expects. */
    Accepted write(RecordWrite write) throws KitException {
        String what = "record " + write.to().name() + " " + write.to().type() + " in zone " + write.zone()
                + " was not written";
        List<Change> batch = Stream.concat(
                        write.from().stream().map(record -> change(ChangeAction.DELETE, record)),
                        Stream.of(change(ChangeAction.CREATE, write.to())))
                .toList();
        try {
            ChangeInfo info = AwsCall.write("route53:ChangeResourceRecordSets", region, what)
                    .run(() -> client.changeResourceRecordSets(request -> request.hostedZoneId(write.zone())
                            .changeBatch(changes -> changes.changes(batch))
                            .overrideConfiguration(bounds.write())))
                    .changeInfo();
            return new Accepted(shortId(info.id()), state(info));
        } catch (KitException e) {
            throw e.getCause() instanceof InvalidChangeBatchException refused ? refusal(what, refused) : e;
        }
    }

    /**
     * Stands in for a dry run, which Route 53 lacks. It documents that it rejects a batch which deletes the same record twice, and that a
     * rejected batch changes nothing. The record has an address for documentation, so it does not exist either.
     */
    DryRuns.Attempt trial(String zone, DnsName name, RecordType type) {
        String action = "route53:ChangeResourceRecordSets";
        String what = "zone " + zone + " was not tried";
        IpAddress unused = IpAddress.parse(type == RecordType.A ? "192.0.2.0" : "2001:db8::");
        Change deletion = change(ChangeAction.DELETE, RecordSet.of(name, unused, 1));
        return DryRuns.Attempt.invalid(action + " in zone " + zone, REJECTED, () -> {
            turn.await(what);
            var _ = AwsCall.write(action, region, what)
                    .run(() -> client.changeResourceRecordSets(request -> request.hostedZoneId(zone)
                            .changeBatch(batch -> batch.comment(TRIAL).changes(deletion, deletion))
                            .overrideConfiguration(DryRuns.rejectedWith(REJECTED, bounds))));
        });
    }

    State state(String changeId) throws KitException {
        String what = "the state of change " + changeId + " was not read";
        turn.await(what);
        return state(AwsCall.read("route53:GetChange", region, what)
                .run(
                        bounds,
                        () -> client.getChange(request -> request.id(changeId).overrideConfiguration(bounds.read())))
                .changeInfo());
    }

    /** Converts a refused batch. Only the error's text says whether the record had changed or the batch itself is invalid. */
    private static KitException refusal(String what, InvalidChangeBatchException refused) {
        String text = refused.messages().isEmpty()
                ? String.valueOf(refused.awsErrorDetails().errorMessage())
                : String.join("; ", refused.messages());
        boolean changed = Stream.of("already exists", "was not found", "do not match the current values")
                .anyMatch(text::contains);
        return changed
                ? new KitException(
                        Kind.TRANSIENT,
                        what,
                        "it changed between the read and the write (" + text + ")",
                        AwsErrors.RETRY,
                        refused)
                : new KitException(
                        Kind.DENIED,
                        what,
                        "Route 53 rejected it (" + text + ")",
                        "correct the parameters name, zone and address",
                        refused);
    }

    private static Change change(ChangeAction action, RecordSet record) {
        ResourceRecordSet set = ResourceRecordSet.builder()
                .name(record.name().value())
                .type(record.type())
                .ttl(record.ttlSeconds())
                .resourceRecords(record.values().stream()
                        .map(value -> ResourceRecord.builder().value(value).build())
                        .toList())
                .build();
        return Change.builder().action(action).resourceRecordSet(set).build();
    }

    private static State state(ChangeInfo info) {
        return info.status() == ChangeStatus.INSYNC ? State.INSYNC : State.PENDING;
    }

    private static Zone zone(HostedZone zone) {
        boolean closed =
                zone.config() != null && Boolean.TRUE.equals(zone.config().privateZone());
        return new Zone(
                shortId(zone.id()), DnsName.of(zone.name()), closed ? Zone.Visibility.PRIVATE : Zone.Visibility.PUBLIC);
    }

    private static RecordSet record(ResourceRecordSet set) {
        return new RecordSet(
                DnsName.of(set.name()),
                set.typeAsString(),
                set.ttl() == null ? 0 : set.ttl(),
                set.resourceRecords().stream().map(ResourceRecord::value).toList(),
                kind(set));
    }

    private static RecordSet.Kind kind(ResourceRecordSet set) {
        if (set.aliasTarget() != null) {
            return new RecordSet.Kind.Alias(set.aliasTarget().dnsName());
        }
        if (set.setIdentifier() == null && set.healthCheckId() == null) {
            return new RecordSet.Kind.Simple();
        }
        String policy = Stream.of(
                        named("weighted", set.weight()),
                        named("failover", set.failoverAsString()),
                        named("latency", set.regionAsString()),
                        named("geolocation", set.geoLocation()),
                        named("multivalue", set.multiValueAnswer()))
                .flatMap(Optional::stream)
                .findFirst()
                .orElse("routed");
        return new RecordSet.Kind.Routed(policy + " record set "
                + Optional.ofNullable(set.setIdentifier()).orElse(""));
    }

    private static Optional<String> named(String policy, @Nullable Object value) {
        return Optional.ofNullable(value).map(it -> policy);
    }

    /** Removes the path from ids such as {@code /hostedzone/Z1}. */
    private static String shortId(String id) {
        return id.substring(id.lastIndexOf('/') + 1);
    }
}
