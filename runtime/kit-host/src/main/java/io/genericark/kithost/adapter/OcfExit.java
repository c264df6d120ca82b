package io.genericark.kithost.adapter;

import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.util.Arrays;

/**
 * The exit codes of OCF agents. Source: the Open Cluster Framework's resource agent API 1.1, and Pacemaker's additions
 * (degraded).
 */
enum OcfExit {
    SUCCESS(0, "", ""),
    ERR_GENERIC(1, "failed", ""),
    ERR_ARGS(2, "cannot use its parameters on this node", Next.PARAMETERS),
    ERR_UNIMPLEMENTED(3, "does not support this action", "use an agent that does"),
    ERR_PERM(4, "has no permission for this", "run the node as a user who has, such as root"),
    ERR_INSTALLED(
            5, "needs something that is not installed here", "install it here, or correct the parameter that names it"),
    ERR_CONFIGURED(6, "rejects its parameters", Next.PARAMETERS),
    NOT_RUNNING(7, "is not running", ""),
    RUNNING_PROMOTED(8, "", ""),
    FAILED_PROMOTED(9, "failed in its promoted role", ""),
    DEGRADED(190, "is degraded", ""),
    DEGRADED_PROMOTED(191, "is degraded", ""),
    /** The agent could not be started, or was killed by a signal; the exit codes are as in a shell. */
    DID_NOT_RUN(-1, "could not be started or was killed", "run the agent by hand to see the error"),
    /** A code without a defined meaning. */
    OTHER(-2, "failed", "");

    private static final int CANNOT_BE_EXECUTED = 126;
    private static final int DEGRADED_CODE = 190;

    /** Next steps; a nested class because an enum's constants cannot refer to its own constants. */
    private static final class Next {
        static final String PARAMETERS =
                "correct them with `ark resource set TAG NAME=VALUE`; `ark kit show` explains them";
    }

    private final int code;
    private final String meaning;
    private final String next;

    OcfExit(int code, String meaning, String next) {
        this.code = code;
        this.meaning = meaning;
        this.next = next;
    }

    static OcfExit of(int code) {
        return Arrays.stream(values())
                .filter(exit -> exit.code == code && code >= 0)
                .findFirst()
                .orElse(code >= CANNOT_BE_EXECUTED && code < DEGRADED_CODE ? DID_NOT_RUN : OTHER);
    }

    /** Whether a monitor with this code means that the resource runs. */
    boolean runs() {
        return switch (this) {
            case SUCCESS, RUNNING_PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
            default -> false;
        };
    }

    /** Whether the resource runs, and not in the promoted role. */
    boolean runsUnpromoted() {
        return this == SUCCESS || this == DEGRADED;
    }

    /** Whether the resource runs in the promoted role. */
    boolean runsPromoted() {
        return this == RUNNING_PROMOTED || this == DEGRADED_PROMOTED;
    }

    /** Whether the resource has failed, and was not stopped cleanly. */
    boolean hasFailed() {
        return this == ERR_GENERIC || this == FAILED_PROMOTED || this == OTHER;
    }

    /** Whether the agent did nothing because something that it needs is missing, wrong or not permitted. */
    boolean refuses() {
        return switch (this) {
            case ERR_ARGS, ERR_UNIMPLEMENTED, ERR_PERM, ERR_INSTALLED, ERR_CONFIGURED -> true;
            default -> false;
        };
    }

    /** Whether a probe with this code means that nothing of the resource runs, as Pacemaker interprets it. */
    boolean isStoppedByProbe() {
        return this == NOT_RUNNING || this == ERR_INSTALLED || this == ERR_ARGS;
    }

    /**
     * Whether nothing of the resource runs after a stop with this code. An agent may {@linkplain #refuses refuse} to stop what never
     * ran here or can no longer run. Then a probe decides; if the program is not installed, only a probe that sees it running counts.
     *
     * @param probe the code of a probe after a refused stop; otherwise unused
     */
    boolean isStopped(OcfExit probe) {
        boolean refused = refuses()
                && (probe.isStoppedByProbe() || (this == ERR_INSTALLED && !probe.runs() && probe != FAILED_PROMOTED));
        return this == SUCCESS || this == NOT_RUNNING || refused;
    }

    /** Whether the resource lacks parameters that this action needs. */
    boolean asksForParameters() {
        return this == ERR_ARGS || this == ERR_UNIMPLEMENTED || this == ERR_CONFIGURED;
    }

    /** The health that a completed monitor reports. */
    static Health health(String agent, ChildResult result) {
        OcfExit exit = of(result.exitCode());
        String said = exit.sentence(agent, result);
        return switch (exit) {
            case SUCCESS, RUNNING_PROMOTED -> Health.healthy();
            case DEGRADED, DEGRADED_PROMOTED -> Health.healthy(said);
            case NOT_RUNNING, ERR_GENERIC, FAILED_PROMOTED, OTHER -> Health.failed(said);
            case ERR_ARGS, ERR_UNIMPLEMENTED, ERR_PERM, ERR_INSTALLED, ERR_CONFIGURED, DID_NOT_RUN ->
                Health.unknown(exit.next.isEmpty() ? said : said + "; " + exit.next);
        };
    }

    /** The exception for another action that completed without success. */
    static KitException failure(String agent, String action, ChildResult result) {
        OcfExit exit = of(result.exitCode());
        KitException.Kind ended = exit == DID_NOT_RUN ? KitException.Kind.INDETERMINATE : KitException.Kind.BROKEN;
        return failure(exit.refuses() ? KitException.Kind.DENIED : ended, agent, action, result);
    }

    /** The exception for a failed action, with the given kind in place of the one that the exit code implies. */
    static KitException failure(KitException.Kind kind, String agent, String action, ChildResult result) {
        OcfExit exit = of(result.exitCode());
        return new KitException(kind, action + " failed", exit.sentence(agent, result), exit.next);
    }

    /** The exit code, its meaning, and the agent's own message. */
    String sentence(String agent, ChildResult result) {
        String said = FailureReason.exitReason(result.err());
        String what = agent + " " + (meaning.isEmpty() ? "runs" : meaning) + " (exit code " + result.exitCode() + ")";
        return said.isEmpty() ? what : what + ": " + said;
    }

    String next() {
        return next;
    }
}
