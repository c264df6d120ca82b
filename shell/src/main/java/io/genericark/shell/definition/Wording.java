package io.genericark.shell.definition;

import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Policy;
import java.util.Map;

/** How values are shown to people. */
public interface Wording {
    /** The settings of a policy by name. */
    Map<String, String> policy(Policy policy);

    /** The settings of a failover policy by name. */
    Map<String, String> failover(FailoverPolicy policy);

    /** The settings of a colocation policy by name. */
    Map<String, String> colocation(Colocation colocation);

    /** The settings of a replication policy by name. */
    Map<String, String> replication(ReplicationPolicy policy);

    /** The value of a parameter, unless it is not for everybody's eyes. */
    String value(String parameter, String value);
}
