package io.genericark.nlbhealth;

import io.genericark.api.KitException;
import java.util.List;
import java.util.Optional;

/** The two API calls that this kit uses, both read-only, in one region and for one action. Methods block for one call at most. */
interface TargetApi {

    /** The targets of the group and their health. */
    List<TargetState> health(NlbHealthSettings.Group group) throws KitException;

    /** How the group probes its targets. */
    GroupCheck check(NlbHealthSettings.Group group) throws KitException;

    /**
     * One target as the load balancer sees it.
     *
     * @param state the state reported by AWS, such as {@code unhealthy}
     * @param reason the code and text from AWS; empty if healthy
     */
    record TargetState(String id, int port, String state, String reason) {}

    /**
     * The health check of a group.
     *
     * @param protocol {@code TCP}, {@code HTTP} or {@code HTTPS}
     * @param port the port to probe; empty if each target is probed on its own port
     * @param codes the HTTP statuses that count as success, such as {@code 200-399}
     */
    record GroupCheck(String protocol, Optional<Integer> port, Optional<String> path, Optional<String> codes) {}
}
