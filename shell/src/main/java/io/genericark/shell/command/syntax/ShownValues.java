package io.genericark.shell.command.syntax;

import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Policy;
import io.genericark.shell.definition.Wording;
import io.genericark.text.Passwords;
import java.util.Map;

/** Values as a plan shows them: policies as they are typed, and no passwords. */
public final class ShownValues implements Wording {
    @Override
    public Map<String, String> policy(Policy policy) {
        return PolicyTable.RESOURCE.texts(policy);
    }

    @Override
    public Map<String, String> failover(FailoverPolicy policy) {
        return PolicyTable.FAILOVER.texts(policy);
    }

    @Override
    public Map<String, String> colocation(Colocation colocation) {
        var words = PolicyTable.COLOCATION.texts(colocation);
        words.replaceAll((name, others) -> others.isEmpty() ? "nothing" : others);
        return words;
    }

    @Override
    public Map<String, String> replication(ReplicationPolicy policy) {
        return PolicyTable.REPLICATION.texts(policy);
    }

    @Override
    public String value(String parameter, String value) {
        return Passwords.withheld(parameter, value)
                .replace(Passwords.WITHHELD, "(not shown)")
                .replaceAll("\\R", " ");
    }

    /** Whether the value has a password in clear text. */
    public static boolean isHidden(String parameter, String value) {
        return !Passwords.in(parameter, value).isEmpty();
    }
}
