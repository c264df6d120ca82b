package io.genericark.aws.calls;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One call to AWS, as {@code ark doctor --aws FILE} and the record of a drill report it. It names no account, resource or address.
 *
 * @param page its position among the pages of a list, from 1
 * @param beganMillis when it began, by the wall clock
 * @param limitMillis its timeout; 0 if it had none
 * @param code the status and error code of its last answer, or the class of its failure
 * @param unexpected what was unusual about the answer, for people
 */
public record MeasuredCall(
        String action,
        Use use,
        String region,
        int page,
        long beganMillis,
        long millis,
        long limitMillis,
        String code,
        Set<Anomaly> anomalies,
        List<String> unexpected) {

    /** Follows the action of a dry run. */
    static final String DRY_RUN = " (dry run)";

    private static final int FIXED_FIELDS = 9;

    /** What a call does. */
    public enum Use {
        READ,
        WRITE,
        DRY_RUN
    }

    /** What went wrong with a call, or with one of its attempts. */
    public enum Anomaly {
        UNANSWERED,
        THROTTLED,
        DENIED,
        SERVER_ERROR,
        /** The answer has a value that the SDK does not know. */
        UNKNOWN_VALUE,
        /** A dry run was answered like a real call. */
        PERFORMED
    }

    public MeasuredCall {
        code = masked(code);
        anomalies = Set.copyOf(anomalies);
        unexpected = unexpected.stream().map(MeasuredCall::masked).toList();
    }

    private static String masked(String text) {
        return text.replaceAll("arn:\\S*|\\S*([0-9a-f]{8}|\\d\\.\\d)\\S*|[^ -~]", "*");
    }

    /** Reads a line of a {@link CallFile}. */
    public static MeasuredCall parse(String line) {
        List<String> fields = List.of(line.split("\t", -1));
        return new MeasuredCall(
                fields.get(0),
                Use.valueOf(fields.get(1)),
                fields.get(2),
                Integer.parseInt(fields.get(3)),
                Long.parseLong(fields.get(4)),
                Long.parseLong(fields.get(5)),
                Long.parseLong(fields.get(6)),
                fields.get(7),
                Stream.of(fields.get(8).split(",", -1))
                        .filter(name -> !name.isEmpty())
                        .map(Anomaly::valueOf)
                        .collect(Collectors.toSet()),
                fields.subList(FIXED_FIELDS, fields.size()));
    }

    public boolean isDryRun() {
        return use == Use.DRY_RUN;
    }

    /** Whether this is a dry run of the same action as that write. */
    public boolean isDryRunOf(MeasuredCall write) {
        return action.equals(write.action + DRY_RUN) && region.equals(write.region);
    }

    public boolean has(Anomaly anomaly) {
        return anomalies.contains(anomaly);
    }

    String line() {
        String names = anomalies.stream().map(Anomaly::name).collect(Collectors.joining(","));
        return Stream.concat(
                        Stream.<Object>of(action, use, region, page, beganMillis, millis, limitMillis, code, names),
                        unexpected.stream())
                .map(String::valueOf)
                .collect(Collectors.joining("\t", "", "\n"));
    }
}
