package io.genericark.awssim.world.route53;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A hosted zone of Route 53. Several zones may have one name.
 *
 * @param name with the final dot
 * @param vpcs the VPCs that see a private zone; none for a public one
 * @param records in Route 53's order
 */
public record HostedZone(String id, String name, String callerReference, List<Vpc> vpcs, List<RecordSet> records) {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final Pattern SPECIAL = Pattern.compile("[^a-z0-9._-]");

    /** The servers of every zone. */
    public static final List<String> NAME_SERVERS =
            List.of("ns-1.awssim.example.", "ns-2.awssim.example.", "ns-3.awssim.example.", "ns-4.awssim.example.");

    /** Orders record sets by their names read from the end, then by type and set identifier. */
    public static final Comparator<RecordSet> ORDER = Comparator.comparing((RecordSet r) -> reversed(r.name()))
            .thenComparing(RecordSet::type)
            .thenComparing(r -> r.setIdentifier().orElse(""));

    /** A VPC as Route 53 names it. */
    public record Vpc(String region, String id) {}

    public HostedZone {
        vpcs = List.copyOf(vpcs);
        records = records.stream().sorted(ORDER).toList();
    }

    public boolean isPrivate() {
        return !vpcs.isEmpty();
    }

    public HostedZone withRecords(List<RecordSet> changed) {
        return new HostedZone(id, name, callerReference, vpcs, changed);
    }

    HostedZone with(Vpc further) {
        return new HostedZone(
                id,
                name,
                callerReference,
                Stream.concat(vpcs.stream(), Stream.of(further)).toList(),
                records);
    }

    public Optional<RecordSet> find(String recordName, String type) {
        return records.stream()
                .filter(r -> r.name().equals(canonical(recordName)) && r.type().equals(type))
                .findFirst();
    }

    boolean contains(String recordName) {
        return recordName.equals(name) || recordName.endsWith("." + name);
    }

    /** A name in lower case, with the final dot, and without escapes such as {@code \052} for an asterisk. */
    public static String canonical(String name) {
        String plain = ESCAPE.matcher(name)
                .replaceAll(found -> Matcher.quoteReplacement(
                        String.valueOf((char) Integer.parseInt(String.valueOf(found.group(1)), 8))));
        String lower = plain.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower : lower + ".";
    }

    /** A name as Route 53 writes it: everything but letters, digits, hyphens and underscores is escaped. */
    public static String escaped(String name) {
        return SPECIAL.matcher(name)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "\\%03o".formatted((int) found.group().charAt(0))));
    }

    /** {@code com.example.www} for {@code www.example.com.}. */
    public static String reversed(String name) {
        List<String> labels = Arrays.asList(canonical(name).split("\\."));
        return labels.reversed().stream().collect(Collectors.joining("."));
    }
}
