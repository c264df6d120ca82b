package io.genericark.shell.pacemaker;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.TranslatedResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Translates a primitive into a resource that runs the same agent or unit, with the same parameters. For one thread. */
final class AgentResources {
    /** The names that a kit may have. A unit's name can have other characters, too. */
    private static final String ADAPTED_KIT =
            "ocf:WORD:WORD|systemd:WORD(:WORD)?".replace("WORD", "[\\w.@\\\\-]{1,255}");

    /** Meta attributes, which old clusters kept among the parameters. */
    private static final Pattern OF_PACEMAKER = Pattern.compile(
            ("target-role|is-managed|allow-migrate|resource(-failure)?-stickiness|migration-threshold|failure-timeout|multiple-active"
                            + "|restart-type|globally-unique|(clone|master|promoted)(-node)?-max")
                    .replace("-", "[-_]"));

    private static final int LONGEST_NAME = 63;
    private static final Set<String> TRACING = Set.of("trace_ra", "trace_file", "trace_dir");

    private final Cib cib;
    private final CibNodes nodes;
    private final Map<List<String>, String> secrets = new HashMap<>();

    AgentResources(Cib cib, CibNodes nodes) {
        this.cib = cib;
        this.nodes = nodes;
    }

    /** Whether a parameter of this name is not meant for the agent. */
    static boolean isOfPacemaker(String name) {
        return OF_PACEMAKER.matcher(name).matches() || TRACING.contains(name);
    }

    TranslatedResource translate(XmlElement primitive) {
        var agent = cib.agent(primitive);
        var adapted = switch (agent.get("class")) {
            case "ocf" -> cib.agentName(primitive);
            case "systemd", "service", "lsb" -> "systemd:" + agent.get("type");
            default -> BLANK;
        };
        var kit = adapted.matches(ADAPTED_KIT) ? adapted : BLANK;
        var resource = cib.draft.add(primitive.id(), kit, primitive.line());
        if (kit.equals(BLANK)) {
            cib.draft.leaveIncomplete(
                    resource,
                    "Choose a kit for " + resource.tag + " of class " + agent.get("class") + ", type "
                            + agent.get("type") + ": docs/reference/kits.md");
        } else if (kit.startsWith("ocf:")) {
            parameters(primitive, resource);
            if (!resource.tag.equals(primitive.id())) {
                cib.draft.hold(
                        List.of(resource),
                        primitive.line(),
                        "Check the files and containers that the agent names after " + primitive.id()
                                + ": OCF_RESOURCE_INSTANCE is now " + resource.tag);
            }
        }
        if (agent.get("type").equals("SAPInstance") && Cib.isTrue(resource.parameters.getOrDefault("IS_ERS", ""))) {
            cib.draft.step(Step.review(
                    primitive.line(),
                    "Plan to move " + resource.tag + " with ark switchover when ASCS has failed over to its node:"
                            + " it does not always leave by itself, and ASCS does not follow it"));
        }
        return resource;
    }

    private void parameters(XmlElement primitive, TranslatedResource into) {
        var everywhere = cib.parameters(primitive);
        var common = everywhere.peek();
        common.forEach((name, value) -> parameter(primitive, "", name, value, into));
        for (var node : nodes.names()) {
            for (var pair :
                    forAgent(cib.parameters(primitive, cib.subject(primitive).on(node)))) {
                if (!pair.value().equals(common.get(pair.name()))) {
                    parameter(primitive, node + "/", pair.name(), pair.value(), into);
                }
            }
        }
        if (nodes.names().isEmpty()) {
            forAgent(everywhere);
        }
    }

    private static List<Attributes.Pair> forAgent(Attributes parameters) {
        return parameters.names().stream()
                .filter(name -> !isOfPacemaker(name))
                .flatMap(name -> parameters.find(name).stream())
                .toList();
    }

    private void parameter(XmlElement primitive, String prefix, String name, String value, TranslatedResource into) {
        var key = prefix
                + (name.equals("OCF_CHECK_LEVEL")
                        ? "check-level"
                        : name.matches("[\\d_].*") ? "OCF_RESKEY_" + name : name);
        if (isOfPacemaker(name)) {
            return;
        } else if (!name.matches("\\w[\\w-]*") || key.length() - prefix.length() > LONGEST_NAME) {
            cib.draft.hold(
                    List.of(into),
                    into.line,
                    "Make sure that " + into.tag + " works without its parameter " + name
                            + ": that name is not valid here");
        } else if (value.equals("lrm://")) { // what cibsecret leaves in place of a value
            var secret =
                    secrets.computeIfAbsent(List.of(into.tag, name), _ -> cib.draft.nameSecret(into.tag + "-" + name));
            into.parameters.put(key, "secret:" + secret);
            cib.draft.hold(
                    List.of(into),
                    Step.setup(
                            into.line,
                            "Put the output of cibsecret get " + primitive.id() + " " + name + " into /etc/ark/secrets/"
                                    + secret + " on each node"));
        } else {
            into.parameters.put(key, value);
        }
    }
}
