package io.genericark.kitclient.protocol;

import io.genericark.api.Preflight;
import java.util.List;
import java.util.stream.Collectors;

/** The {@linkplain KitInfo#findings findings} of a kit as one line. */
public final class FindingText {
    private FindingText() {}

    /** What is wrong, why, and what to do. */
    public static String of(Preflight.Finding finding) {
        return finding.what() + ": " + finding.why() + ". Next: " + finding.next();
    }

    /** Several findings, one after the other in one line. */
    public static String of(List<Preflight.Finding> findings) {
        return findings.stream().map(FindingText::of).collect(Collectors.joining(". Also, "));
    }
}
