package io.genericark.core.node;

/**
 * What one attempt to stop a resource has shown so far.
 *
 * @param before the probe before the remove
 * @param after the probes after the remove
 */
public record StopProgress(Probe before, Remove remove, Release release, Probe after) {

    /** The start of an attempt to stop a resource that may be healthy. */
    public static final StopProgress BEGUN =
            new StopProgress(Probe.NOT_ASKED, Remove.PENDING, Release.NOT_TRIED, Probe.NOT_ASKED);

    /** What the check has said of the service. */
    public enum Probe {
        NOT_ASKED,
        HEALTHY,
        /** The service has stopped, or is sick. */
        FAILED,
        /** The check has told them apart: the service has stopped. */
        STOPPED,
        /** The check ran, and could not tell. */
        INCONCLUSIVE,
        /** The check did not run, or the kit-host did not answer. */
        LOST
    }

    /** The result of the kit's remove. */
    public enum Remove {
        PENDING,
        /** The remove has reported success, and no process of the resource is left. */
        SUCCEEDED,
        /** It has failed, perhaps only because there was nothing to stop. The next probe says that. */
        DOUBTFUL,
        /** It has failed, and the check has then answered that the service is stopped. */
        NEEDLESS,
        FAILED,
        /** An operator has stopped the resource by hand, and has confirmed that. */
        CONFIRMED
    }

    /** The result of the guard's release of this resource. */
    public enum Release {
        NOT_TRIED,
        RUNNING,
        /** The release has killed processes or run steps, and nothing is left. */
        SUCCEEDED,
        FOUND_NOTHING,
        FAILED
    }

    public StopProgress with(Remove next) {
        return new StopProgress(before, next, release, after);
    }

    public StopProgress with(Release next) {
        return new StopProgress(before, remove, next, after);
    }

    /** After a probe has found the service running, only one that finds it stopped changes that. */
    public StopProgress probed(Probe answer) {
        if (remove == Remove.DOUBTFUL) {
            return with(answer == Probe.STOPPED ? Remove.NEEDLESS : Remove.FAILED);
        }
        var seen = answer == Probe.STOPPED ? Probe.FAILED : answer;
        if (remove == Remove.PENDING) {
            return new StopProgress(seen, remove, release, after);
        }
        return after == Probe.HEALTHY && seen != Probe.FAILED ? this : new StopProgress(before, remove, release, seen);
    }
}
