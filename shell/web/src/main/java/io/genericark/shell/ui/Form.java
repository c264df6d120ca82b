package io.genericark.shell.ui;

import io.genericark.core.Message;
import java.util.List;
import java.util.Map;

/**
 * What the form of a resource asks for, from the description of its kit.
 *
 * @param values the parameters that are set, by {@code NAME} or {@code NODE/NAME}
 * @param hidden those that are set to a password, which is not sent
 * @param policyValues empty for a new resource
 */
public record Form(
        String kit,
        String summary,
        List<Field> parameters,
        List<Field> policies,
        Map<String, String> values,
        List<String> hidden,
        Map<String, String> policyValues) {
    /**
     * One parameter or policy.
     *
     * @param type empty for a policy
     * @param preset what applies if it is left empty
     * @param choices empty if its values cannot be listed
     */
    public record Field(
            String name,
            String type,
            boolean required,
            boolean isPassword,
            String preset,
            Message help,
            List<String> choices) {}
}
