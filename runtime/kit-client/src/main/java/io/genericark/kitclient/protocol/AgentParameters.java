package io.genericark.kitclient.protocol;

import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parameters of a kit that hands them on to an agent. What the agent declares is documentation, not a contract: it gets exactly the
 * given values, declared or not, and no default. The shell warns of what the declarations do not allow. Immutable.
 *
 * @param own the names of the kit's own parameters, which are checked and have defaults like those of any other kit
 */
public record AgentParameters(Set<String> own) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

    public AgentParameters {
        own = Set.copyOf(own);
    }

    /** Whether a {@link ParameterSpec} can have this name. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Whether this parameter is the agent's. */
    public boolean isAdvisory(String name) {
        return !own.contains(name);
    }

    /** What an action checks: the kit's own parameters, and any text for each other given name. */
    public List<ParameterSpec> enforced(List<ParameterSpec> declared, Collection<String> given) {
        return Stream.concat(
                        declared.stream().filter(spec -> !isAdvisory(spec.name())),
                        given.stream()
                                .filter(name -> isAdvisory(name) && isValidName(name))
                                .map(name -> ParameterSpec.optional(name, ParameterType.TEXT, "")))
                .toList();
    }
}
