package io.genericark.core.protection;

import io.genericark.core.Message;
import io.genericark.core.advice.Advice;
import java.util.Locale;

/**
 * What a failover would change or risk, or what was not examined. It does not change the verdict.
 *
 * @param what a whole clause, which names its resource or node
 * @param advice may be {@link Advice#NONE}
 */
public record Risk(Kind kind, Message what, Advice advice) {
    /** The kinds of risks, the most important first. JSON shows the {@link #word}, so a released constant keeps its name. */
    public enum Kind {
        /** A parameter was changed, and the next restore applies it. */
        PENDING_PARAMETER,
        /** The owner would keep the vote of the store after it has lost its network. */
        CABLE_FAULT,
        FILES_DIFFER,
        KIT_DIFFERS,

        /** Replication is asynchronous. */
        LOSES_WRITES,
        /** The failover would stop a service on another node. */
        STOPS_OTHER_SERVICE,
        /** The service is first tried on a node where its restore would fail. */
        DETOUR,
        /** A preflight or a standby check has warned. */
        STANDBY_WARNING,
        /** A preflight of the owner has warned of something that the standby has not found. */
        OWNER_WARNING,
        /** Neither the kit nor a probe would notice that the service hangs. */
        HANG_UNNOTICED,
        /** No policy names the files of its configuration. */
        FILES_NOT_COMPARED;

        /** Whether this says what was not examined, rather than what was found. A healthy service may have such a risk. */
        public boolean isUnexamined() {
            return this == FILES_NOT_COMPARED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
