package io.genericark.kithost.adapter;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.w3c.dom.Element;

/**
 * The description of a fence agent, from the XML of its action {@code metadata}. Pure.
 *
 * @param unfences whether a node needs the action {@code on} before it may use its disks or network
 */
record FenceMetaData(
        String version, String summary, List<Parameter> parameters, Set<String> actions, boolean unfences) {

    private static final Set<String> TRUE = Set.of("1", "true", "yes");

    /**
     * A parameter of the agent.
     *
     * @param obsoletes its deprecated name; empty if it has none
     * @param defaultText empty if the agent names none
     */
    record Parameter(
            String name,
            boolean isRequired,
            boolean isDeprecated,
            String obsoletes,
            boolean isBoolean,
            String defaultText,
            String help) {}

    FenceMetaData {
        parameters = List.copyOf(parameters);
        actions = Set.copyOf(actions);
    }

    /**
     * Parses the XML.
     *
     * @throws IllegalArgumentException what is wrong
     */
    static FenceMetaData read(String xml) {
        Element agent = AgentXml.agent(xml);
        List<Element> actions = AgentXml.below(agent, "actions", "action");
        String summary = agent.getAttribute("shortdesc");
        return new FenceMetaData(
                AgentXml.version(agent),
                summary.isEmpty() ? AgentXml.text(agent, "shortdesc") : summary,
                AgentXml.below(agent, "parameters", "parameter").stream()
                        .map(FenceMetaData::parameter)
                        .toList(),
                actions.stream().map(action -> action.getAttribute("name")).collect(Collectors.toSet()),
                actions.stream()
                        .filter(action -> action.getAttribute("name").equals("on"))
                        .anyMatch(on -> isSet(on, "automatic") || isSet(on, "on_target")));
    }

    private static Parameter parameter(Element parameter) {
        Optional<Element> content =
                AgentXml.children(parameter, "content").stream().findFirst();
        String defaultText = content.map(each -> each.getAttribute("default")).orElse("");
        return new Parameter(
                parameter.getAttribute("name"),
                isSet(parameter, "required") && defaultText.isEmpty(),
                isSet(parameter, "deprecated"),
                parameter.getAttribute("obsoletes"),
                content.filter(each -> each.getAttribute("type").equals("boolean"))
                        .isPresent(),
                defaultText,
                AgentXml.help(parameter));
    }

    private static boolean isSet(Element element, String attribute) {
        return TRUE.contains(element.getAttribute(attribute));
    }

    Optional<Parameter> find(String name) {
        return parameters.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** The parameter that replaces a deprecated one. */
    Optional<Parameter> successorOf(String name) {
        return parameters.stream().filter(each -> each.obsoletes().equals(name)).findFirst();
    }
}
