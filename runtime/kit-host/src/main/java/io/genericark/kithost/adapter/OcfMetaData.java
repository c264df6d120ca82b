package io.genericark.kithost.adapter;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.StartDelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.w3c.dom.Element;

/**
 * The description of an OCF agent, from the XML of its {@code meta-data} action. Pure: external entities and documents are not
 * loaded.
 *
 * @param descriptor the description of the resulting kit
 * @param agentParameters which of the kit's parameters are the agent's
 * @param actions its actions other than start, stop and monitor
 * @param depths its levels of monitor other than 0, ascending
 * @param checkEvery the interval at which it wants to be monitored
 */
record OcfMetaData(
        KitDescriptor descriptor,
        AgentParameters agentParameters,
        Set<String> actions,
        List<Integer> depths,
        Duration checkEvery) {

    /** The kit's own parameter, which is not passed to the agent as one of its own. */
    static final String CHECK_LEVEL = "check-level";

    private static final List<ParameterSpec> OWN = List.of(
            ParameterSpec.optional(
                            CHECK_LEVEL,
                            ParameterType.INTEGER,
                            "0",
                            "how deeply quickCheck looks: OCF_CHECK_LEVEL of the agent's monitor, usually 0, 10 or 20")
                    .within(0, 100),
            StartDelay.SPEC);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);
    private static final Pattern TIME = Pattern.compile("\\s*([0-9]{1,9})\\s*(ms|msec|s|sec|m|min|h|hr)?\\s*");
    private static final String[] BOOLEANS = {
        "true", "false", "yes", "no", "1", "0", "on", "off", "True", "False", "TRUE", "FALSE", "YES", "NO", "ON", "OFF",
        "ja"
    };

    OcfMetaData {
        actions = Set.copyOf(actions);
        depths = List.copyOf(depths);
    }

    /**
     * Parses the XML.
     *
     * @param name the kit's name
     * @param release how long the release of its resources may take; zero for the cluster's release time
     * @param added parameters of the kit in addition to those of the agent, {@link #CHECK_LEVEL} and {@link StartDelay}
     * @throws IllegalArgumentException what is wrong
     */
    static OcfMetaData read(String name, String xml, Duration release, List<ParameterSpec> added) {
        Element agent = AgentXml.agent(xml);
        TreeMap<String, Duration> timeouts = new TreeMap<>();
        TreeMap<String, Duration> intervals = new TreeMap<>();
        Set<Integer> depths = new TreeSet<>();
        for (Element action : AgentXml.below(agent, "actions", "action")) {
            String word = action.getAttribute("name");
            int depth = number(action.getAttribute("depth"));
            if (word.equals("monitor") && depth > 0) {
                depths.add(depth);
            } else {
                timeouts.putIfAbsent(word, time(action.getAttribute("timeout")).orElse(Duration.ZERO));
                time(action.getAttribute("interval")).ifPresent(every -> intervals.putIfAbsent(word, every));
            }
        }
        Set<String> actions = new HashSet<>(timeouts.keySet());
        List<ParameterSpec> own = new ArrayList<>(OWN);
        own.addAll(added);
        KitDescriptor descriptor = new KitDescriptor(
                name,
                AgentXml.version(agent),
                AgentXml.text(agent, "shortdesc"),
                parameters(agent, own),
                timeouts(timeouts).withRelease(release));
        return new OcfMetaData(
                descriptor,
                new AgentParameters(names(own)),
                actions,
                List.copyOf(depths),
                Optional.ofNullable(intervals.get("monitor"))
                        .filter(Duration::isPositive)
                        .orElse(CHECK_EVERY));
    }

    /** Leaves out a declaration that repeats a name, or whose name no parameter can have. */
    private static List<ParameterSpec> parameters(Element agent, List<ParameterSpec> own) {
        List<ParameterSpec> specs = new ArrayList<>();
        Set<String> taken = new HashSet<>(names(own));
        for (Element parameter : AgentXml.below(agent, "parameters", "parameter")) {
            String name = parameter.getAttribute("name");
            if (AgentParameters.isValidName(name) && taken.add(name)) {
                specs.add(parameter(parameter));
            }
        }
        specs.addAll(own);
        return specs;
    }

    private static Set<String> names(List<ParameterSpec> specs) {
        return specs.stream().map(ParameterSpec::name).collect(Collectors.toSet());
    }

    /** Whether the agent declares this parameter. */
    boolean declares(String name) {
        return names(descriptor.parameters()).contains(name);
    }

    /** Agents read text. A declared boolean or number counts only if the agent's own default has that type. */
    private static ParameterSpec parameter(Element parameter) {
        String name = parameter.getAttribute("name");
        Optional<Element> content =
                AgentXml.children(parameter, "content").stream().findFirst();
        String declared =
                content.map(element -> element.getAttribute("default")).orElse("");
        String help = AgentXml.help(parameter);
        boolean required = List.of("1", "true", "yes").contains(parameter.getAttribute("required"));
        String type = content.map(element -> element.getAttribute("type")).orElse("string");
        ParameterSpec number = spec(name, ParameterType.INTEGER, required, "", help);
        if (type.equals("integer")
                && (declared.isEmpty() || number.problem(declared).isEmpty())) {
            return spec(name, ParameterType.INTEGER, required, declared, help);
        }
        ParameterSpec text = spec(name, ParameterType.TEXT, required, declared, help);
        boolean isBoolean = type.equals("boolean")
                && (declared.isEmpty() || List.of(BOOLEANS).contains(declared));
        return isBoolean ? text.oneOf(BOOLEANS) : text;
    }

    private static ParameterSpec spec(String name, ParameterType type, boolean required, String declared, String help) {
        return new ParameterSpec(
                name,
                type,
                required ? ParameterSpec.Requirement.REQUIRED : ParameterSpec.Requirement.OPTIONAL,
                Optional.of(declared).filter(text -> !text.isEmpty()),
                new ParameterSpec.Bounds.Any(),
                help);
    }

    private static ActionTimeouts timeouts(TreeMap<String, Duration> given) {
        ActionTimeouts defaults = ActionTimeouts.DEFAULT;
        Duration start = timeout(given, "start", defaults.restore());
        Duration stop = timeout(given, "stop", defaults.remove());
        Duration monitor = timeout(given, "monitor", defaults.quickCheck());
        return new ActionTimeouts(
                start.plus(monitor), stop, monitor, start.plus(stop).plus(monitor.multipliedBy(2)));
    }

    private static Duration timeout(TreeMap<String, Duration> given, String action, Duration otherwise) {
        return Optional.ofNullable(given.get(action))
                .filter(Duration::isPositive)
                .orElse(otherwise);
    }

    private static Optional<Duration> time(String text) {
        Matcher matcher = TIME.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(String.valueOf(matcher.group(1)));
        String unit = matcher.group(2);
        return Optional.of(
                switch (unit == null ? "s" : unit) {
                    case "ms", "msec" -> Duration.ofMillis(amount);
                    case "m", "min" -> Duration.ofMinutes(amount);
                    case "h", "hr" -> Duration.ofHours(amount);
                    default -> Duration.ofSeconds(amount);
                });
    }

    private static int number(String text) {
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }
}
