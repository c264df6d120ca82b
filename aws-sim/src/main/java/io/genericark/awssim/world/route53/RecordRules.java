package io.genericark.awssim.world.route53;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;

/** What Route 53 requires of a single record set, with its complaints. Pure. */
final class RecordRules {
    private static final int LONGEST_NAME = 255;
    private static final int LONGEST_LABEL = 63;
    private static final int LONGEST_STRING = 255;

    private RecordRules() {}

    static List<String> complaints(RecordSet record) {
        List<String> complaints = new ArrayList<>();
        nameOf(record, complaints);
        if (record.values().size() > new HashSet<>(record.values()).size()) {
            complaints.add("Duplicate Resource Record: '" + record.values() + "'");
        }
        if (record.type().equals("CNAME") && record.values().size() > 1) {
            complaints.add("Invalid Resource Record: a CNAME record set has one value, not " + record.values());
        }
        record.values().forEach(value -> valueOf(record.type(), value, complaints));
        return complaints;
    }

    private static void nameOf(RecordSet record, List<String> complaints) {
        String name = record.name();
        List<String> labels = Arrays.asList(name.substring(0, name.length() - 1).split("\\.", -1));
        if (labels.contains("")) {
            complaints.add(fatal("DomainLabelEmpty (Domain label is empty)", name));
        }
        if (labels.stream().anyMatch(label -> label.length() > LONGEST_LABEL)) {
            complaints.add(fatal("DomainLabelTooLong (Domain label is too long)", name));
        }
        if (name.length() > LONGEST_NAME) {
            complaints.add(fatal("DomainNameTooLong (Domain name is too long)", name));
        }
    }

    private static void valueOf(String type, String value, List<String> complaints) {
        switch (type) {
            case "A" -> addressOf("ARRDATAIllegalIPv4Address", "IPv4", value, complaints);
            case "AAAA" -> addressOf("AAAARRDATAIllegalIPv6Address", "IPv6", value, complaints);
            case "TXT" -> textOf(value, complaints);
            default -> {}
        }
    }

    private static void addressOf(String problem, String family, String value, List<String> complaints) {
        IPAddress address = new IPAddressString(value).getAddress();
        boolean legal = address != null
                && !address.isMultiple()
                && (family.equals("IPv6")
                        ? address.isIPv6()
                        : address.isIPv4() && address.toCanonicalString().equals(value));
        if (!legal) {
            complaints.add(fatal(problem + " (Value is not a valid " + family + " address)", value));
        }
    }

    private static void textOf(String value, List<String> complaints) {
        if (!value.matches("\"([^\"\\\\]|\\\\.)*\"(\\s+\"([^\"\\\\]|\\\\.)*\")*")) {
            complaints.add(fatal("InvalidCharacterString (Value should be enclosed in quotation marks)", value));
        } else if (Arrays.stream(value.split("\"\\s+\"", -1)).anyMatch(it -> it.length() > LONGEST_STRING + 2)) {
            complaints.add(fatal("CharacterStringTooLong (Value is too long)", value));
        }
    }

    private static String fatal(String problem, String value) {
        return "Invalid Resource Record: 'FATAL problem: " + problem + " encountered with '" + value + "''";
    }
}
