package io.genericark.aws.calls;

import java.util.List;

/**
 * What a kit saw when it read an acknowledged write back.
 *
 * @param writtenMillis when the write was acknowledged, by the wall clock
 * @param millis from then until a read showed the write, or else until the last read that did not
 */
public record ReadBack(long writtenMillis, long millis, boolean isShown) {
    static final String PREFIX = "read-back\t";

    static ReadBack parse(String line) {
        List<String> fields = List.of(line.split("\t", -1));
        return new ReadBack(
                Long.parseLong(fields.get(1)), Long.parseLong(fields.get(2)), Boolean.parseBoolean(fields.get(3)));
    }

    String line() {
        return PREFIX + writtenMillis + "\t" + millis + "\t" + isShown + "\n";
    }
}
