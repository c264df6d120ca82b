package io.genericark.shell.pacemaker;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What it means if the translation has not read something. Every name that is not listed here may forbid something, also one that Pacemaker
 * gets later.
 */
final class KnownNames {
    enum Effect {
        /** The setting changes nothing that the cluster does, or says what this cluster does anyway. */
        NONE,
        /** The cluster may behave differently without it, but starts nothing that Pacemaker would not. */
        MINOR,
        /** The setting is unknown, and may forbid something. */
        UNKNOWN
    }

    /** Names, or names with a value. */
    private static final Set<String> WITHOUT_EFFECT = words("""
            id description comment
            cluster-infrastructure cluster-name dc-version have-watchdog last-lrm-refresh record-pending
            no-quorum-policy=stop shutdown-lock=false startup-fencing=true start-failure-is-fatal=true
            allow-migrate=false collocated=true ordered=true promotable=false requires=fencing
            ordering=group require-all=true
            """);

    private static final Set<String> MINOR = words("""
            batch-limit cancel-removed-actions cluster-delay cluster-ipc-limit cluster-recheck-interval concurrent-fencing
            crmd-finalization-timeout crmd-integration-timeout crmd-transition-delay dc-deadtime election-timeout enable-acl
            enable-startup-probes expected-quorum-votes fence-reaction fence-remote-without-quorum fencing-max-attempts fencing-reaction
            fencing-timeout join-finalization-timeout join-integration-timeout load-threshold migration-limit network-delay no-quorum-policy
            node-action-limit node-health-base node-health-green node-health-red node-health-yellow node-pending-timeout
            pe-error-series-max pe-input-series-max pe-warn-series-max priority-fencing-delay remove-after-stop shutdown-escalation
            shutdown-lock-limit start-failure-is-fatal startup-fencing stonith-max-attempts stonith-timeout stop-orphan-actions
            stop-orphan-resources stop-removed-resources transition-delay transition-idle-timeout

            allow-migrate allow-unhealthy-nodes collocated container-attribute-target critical failure-timeout migration-threshold
            multiple-active priority provides remote-addr remote-allow-migrate remote-connect-timeout remote-port requires=nothing
            requires=quorum resource-stickiness restart-type
            clone-max clone-node-max globally-unique interleave master-max master-node-max notify ordered promoted-max promoted-node-max

            interval interval-origin timeout

            ordering require-all

            acls alerts
            """);

    /** Pacemaker's own names look like this. Agents and people store other pairs next to them, which Pacemaker ignores. */
    private static final Pattern OF_PACEMAKER = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private KnownNames() {}

    private static Set<String> words(String text) {
        return Set.copyOf(List.of(text.strip().split("\\s+", -1)));
    }

    /** The effect of an XML element or attribute. */
    static Effect of(String name, String value) {
        var pair = name + "=" + value.toLowerCase(Locale.ROOT);
        if (WITHOUT_EFFECT.contains(name) || WITHOUT_EFFECT.contains(pair)) {
            return Effect.NONE;
        }
        return MINOR.contains(name) || MINOR.contains(pair) ? Effect.MINOR : Effect.UNKNOWN;
    }

    /** The effect of a cluster option or a meta attribute. */
    static Effect ofPair(String name, String value) {
        return OF_PACEMAKER.matcher(name).matches() ? of(name, value) : Effect.MINOR;
    }
}
