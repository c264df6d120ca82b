package io.genericark.kitclient.protocol;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.genericark.api.Ability;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.Preflight;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A kit that can be used on this node.
 *
 * @param descriptor its description
 * @param abilities what it supports in addition to restore and remove
 * @param source the file or directory it comes from
 * @param hash of its files: the same on two nodes when they have the same kit
 * @param needs the functions of the host that it may use; empty when it is not restricted
 * @param policy the IAM policy that it needs, as JSON; empty for a kit that does not use AWS
 * @param findings mistakes in its jar that do not keep it from loading
 * @param guesses the defaults that its code has decided
 * @param agentParameters present if it hands its parameters on to an agent
 * @param ownHash of only the files that it consists of; present if {@code hash} covers all helpers of its language
 * @param leftToArk the actions that the kit lacks, and that ark does because of its type
 */
public record KitInfo(
        KitDescriptor descriptor,
        SortedSet<Ability> abilities,
        String source,
        String hash,
        List<String> needs,
        String policy,
        List<Preflight.Finding> findings,
        List<Guess> guesses,
        Optional<AgentParameters> agentParameters,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> ownHash,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<KitAction> leftToArk) {
    /** A kit without findings and guesses. */
    public KitInfo(
            KitDescriptor descriptor,
            SortedSet<Ability> abilities,
            String source,
            String hash,
            List<String> needs,
            String policy) {
        this(
                descriptor,
                abilities,
                source,
                hash,
                needs,
                policy,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    public KitInfo {
        findings = List.copyOf(findings);
        guesses = List.copyOf(guesses);
        needs = List.copyOf(needs);
        leftToArk = List.copyOf(leftToArk);
        abilities = Collections.unmodifiableSortedSet(new TreeSet<>(abilities));
    }

    /** The parameters whose new values a running resource gets at once. */
    public SortedSet<String> liveParameters() {
        return descriptor.parameters().stream()
                .filter(ParameterSpec::live)
                .map(ParameterSpec::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the declaration of this parameter is only the documentation of an agent. */
    public boolean isAdvisory(String parameter) {
        return agentParameters.filter(agent -> agent.isAdvisory(parameter)).isPresent();
    }
}
