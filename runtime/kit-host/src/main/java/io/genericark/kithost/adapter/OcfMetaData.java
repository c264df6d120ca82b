package io.genericark.kithost.adapter;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.StartDelay;
import java.io.StringReader;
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
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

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
        Element agent = parse(xml);
        if (!agent.getTagName().equals("resource-agent")) {
            throw new IllegalArgumentException(
                    "its meta-data begins with <" + agent.getTagName() + "> instead of <resource-agent>");
        }
        TreeMap<String, Duration> timeouts = new TreeMap<>();
        TreeMap<String, Duration> intervals = new TreeMap<>();
        Set<Integer> depths = new TreeSet<>();
        for (Element action : below(agent, "actions", "action")) {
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
                version(agent),
                text(agent, "shortdesc"),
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

    private static Element parse(String xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_SCHEMA, "");
            factory.setXIncludeAware(false);
            factory.setExpandEntityReferences(false);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler()); // throws fatal errors and prints nothing
            return builder.parse(new InputSource(new StringReader(xml))).getDocumentElement();
        } catch (SAXException | java.io.IOException e) {
            throw new IllegalArgumentException("its meta-data is not well-formed XML: " + e.getMessage(), e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("no hardened XML parser in this Java: " + e.getMessage(), e);
        }
    }

    private static String version(Element agent) {
        String attribute = agent.getAttribute("version");
        String element = text(agent, "version");
        return !attribute.isEmpty() ? attribute : element.isEmpty() ? "0" : element;
    }

    /** Leaves out a declaration that repeats a name, or whose name no parameter can have. */
    private static List<ParameterSpec> parameters(Element agent, List<ParameterSpec> own) {
        List<ParameterSpec> specs = new ArrayList<>();
        Set<String> taken = new HashSet<>(names(own));
        for (Element parameter : below(agent, "parameters", "parameter")) {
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
        Optional<Element> content = children(parameter, "content").stream().findFirst();
        String declared =
                content.map(element -> element.getAttribute("default")).orElse("");
        String help = help(parameter);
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

    private static String help(Element parameter) {
        String brief = text(parameter, "shortdesc");
        String whole = brief.isEmpty() ? text(parameter, "longdesc") : brief;
        return whole.replaceAll("\\s+", " ").strip();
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

    private static List<Element> below(Element parent, String list, String each) {
        return children(parent, list).stream()
                .flatMap(found -> children(found, each).stream())
                .toList();
    }

    private static String text(Element parent, String tag) {
        return children(parent, tag).stream()
                .findFirst()
                .map(element -> String.valueOf(element.getTextContent()).strip())
                .orElse("");
    }

    private static List<Element> children(Element parent, String tag) {
        List<Element> found = new ArrayList<>();
        NodeList nodes = parent.getChildNodes();
        for (int i = 0; i < nodes.getLength(); i++) {
            if (nodes.item(i) instanceof Element element && element.getTagName().equals(tag)) {
                found.add(element);
            }
        }
        return found;
    }
}
