package io.genericark.awssim.route53;

import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.route53.HostedZone;
import io.genericark.awssim.world.route53.RecordChange;
import io.genericark.awssim.world.route53.RecordSet;
import io.genericark.awssim.world.route53.RecordSet.Alias;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Record sets as Route 53 reads and writes them. */
final class RecordSetXml {
    private static final List<String> ROUTING =
            List.of("Weight", "Region", "Failover", "MultiValueAnswer", "HealthCheckId");
    private static final List<String> PLACES = List.of("ContinentCode", "CountryCode", "SubdivisionCode");
    private static final long LONGEST_TTL = 2_147_483_647;
    private static final long LARGEST_WEIGHT = 255;

    private RecordSetXml() {}

    static RecordChange readChange(XmlElement change) {
        String action = change.text("Action");
        try {
            return new RecordChange(RecordChange.Action.valueOf(action), read(change.get("ResourceRecordSet")));
        } catch (IllegalArgumentException e) {
            throw AwsError.badRequest(
                    "InvalidInput",
                    "Invalid XML ; cvc-enumeration-valid: Value '" + action
                            + "' is not facet-valid with respect to enumeration '[CREATE, DELETE, UPSERT]'.");
        }
    }

    private static RecordSet read(XmlElement set) {
        Map<String, String> routing = new TreeMap<>();
        ROUTING.forEach(name -> set.find(name).ifPresent(value -> routing.put(name, value)));
        set.child("GeoLocation").ifPresent(place -> routing.put("GeoLocation", place(place)));
        set.find("Weight").ifPresent(weight -> number("Weight", weight, LARGEST_WEIGHT));
        requireIdentifier(set, routing);
        List<String> values = set.child("ResourceRecords").stream()
                .flatMap(records -> records.children("ResourceRecord").stream())
                .map(record -> record.text("Value"))
                .toList();
        Optional<Alias> alias = set.child("AliasTarget")
                .map(target -> new Alias(
                        target.text("HostedZoneId"), target.text("DNSName"), target.text("EvaluateTargetHealth")));
        boolean complete = set.find("TTL").isPresent() && !values.isEmpty();
        boolean some = set.find("TTL").isPresent() || !values.isEmpty();
        if (alias.isPresent() ? some : !complete) {
            throw AwsError.badRequest(
                    "InvalidInput",
                    "Invalid request: Expected exactly one of [AliasTarget, all of [TTL, and ResourceRecords], or"
                            + " TrafficPolicyInstanceId] in Change with [Name=" + set.text("Name") + ", Type="
                            + set.text("Type") + "]");
        }
        return new RecordSet(
                HostedZone.canonical(set.text("Name")),
                set.text("Type"),
                set.find("SetIdentifier"),
                routing,
                set.find("TTL").map(ttl -> number("TTL", ttl, LONGEST_TTL)).orElse(0L),
                values,
                alias);
    }

    private static void requireIdentifier(XmlElement set, Map<String, String> routing) {
        boolean routed = RecordSet.POLICIES.stream().anyMatch(routing::containsKey);
        if (routed != set.find("SetIdentifier").isPresent()) {
            throw AwsError.badRequest(
                    "InvalidInput",
                    "Invalid request: "
                            + (routed
                                    ? "Missing field 'SetIdentifier'"
                                    : "Expected exactly one of " + RecordSet.POLICIES + ", but found none")
                            + " in Change with [Name=" + set.text("Name") + ", Type=" + set.text("Type") + "]");
        }
    }

    private static long number(String name, String text, long largest) {
        try {
            long number = Long.parseLong(text);
            if (number >= 0 && number <= largest) {
                return number;
            }
        } catch (NumberFormatException e) {
            // refused below
        }
        throw AwsError.badRequest(
                "InvalidInput", "Invalid XML ; '" + text + "' is no " + name + " between 0 and " + largest);
    }

    /** The codes of a place in one text: {@code CountryCode=JP}. */
    private static String place(XmlElement place) {
        return PLACES.stream()
                .flatMap(name -> place.find(name).map(code -> name + "=" + code).stream())
                .collect(Collectors.joining(","));
    }

    private static void writePlace(Xml xml, String place) {
        xml.element(
                "GeoLocation",
                () -> Stream.of(place.split(",", -1))
                        .map(code -> code.split("=", 2))
                        .filter(code -> code.length == 2)
                        .forEach(code -> xml.text(code[0], code[1])));
    }

    /** Writes a record set, with its elements in the order of Route 53's schema. */
    static void write(Xml xml, RecordSet set) {
        xml.element("ResourceRecordSet", () -> {
            xml.text("Name", HostedZone.escaped(set.name())).text("Type", set.type());
            set.setIdentifier().ifPresent(id -> xml.text("SetIdentifier", id));
            ROUTING.stream()
                    .filter(set.routing()::containsKey)
                    .forEach(name -> xml.text(name, String.valueOf(set.routing().get(name))));
            Optional.ofNullable(set.routing().get("GeoLocation")).ifPresent(place -> writePlace(xml, place));
            if (set.alias().isEmpty()) {
                xml.text("TTL", set.ttl());
                xml.element(
                        "ResourceRecords",
                        () -> set.values()
                                .forEach(value -> xml.element("ResourceRecord", () -> xml.text("Value", value))));
            }
            set.alias()
                    .ifPresent(alias -> xml.element(
                            "AliasTarget",
                            () -> xml.text("HostedZoneId", alias.hostedZoneId())
                                    .text("DNSName", alias.dnsName())
                                    .text("EvaluateTargetHealth", alias.evaluateTargetHealth())));
        });
    }
}
