package io.genericark.guard;

import io.genericark.release.FailedRelease;
import java.util.List;
import java.util.stream.Collectors;

/** The result of a release. */
public sealed interface ReleaseOutcome {
    /** All processes are gone and all steps have succeeded. */
    record Done() implements ReleaseOutcome {}

    /** Something may still be running. */
    record Left(List<FailedRelease> leftovers) implements ReleaseOutcome {
        public Left {
            leftovers = List.copyOf(leftovers);
        }

        /** All leftovers in one line, for people. */
        public String what() {
            return leftovers.stream().map(FailedRelease::sentence).collect(Collectors.joining("; "));
        }
    }

    /** The outcome of a release that left this. */
    static ReleaseOutcome of(List<FailedRelease> leftovers) {
        return leftovers.isEmpty() ? new Done() : new Left(leftovers);
    }
}
