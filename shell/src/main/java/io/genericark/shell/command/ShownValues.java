package io.genericark.shell.command;

import io.genericark.core.Colocation;
import io.genericark.core.FailoverPolicy;
import io.genericark.core.Policy;
import io.genericark.kithost.calls.SecretParameters;
import io.genericark.shell.definition.Wording;
import java.util.Map;

/** Values as a plan shows them: policies as they are typed, and no passwords. */
final class ShownValues implements Wording {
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
    public String value(String parameter, String value) {
        return PasswordHints.isPassword(parameter)
                        && !value.isEmpty()
                        && SecretParameters.secretIn(value).isEmpty()
                ? "(not shown)"
                : value.replaceAll("\\R", " ");
    }
}
