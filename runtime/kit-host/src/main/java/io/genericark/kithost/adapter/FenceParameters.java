package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kithost.adapter.FenceMetaData.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters with which a fence agent acts on one node. Pure.
 *
 * @param node the node to power off
 * @param given what the administrator has set for the agent, with the text of secrets
 * @param timeout of each call of the agent
 */
record FenceParameters(
        FenceMetaData metaData, String node, Map<String, String> given, Duration timeout, boolean startsAgain) {

    private static final String TIMEOUT = "timeout";
    private static final String START_AGAIN = "start-again";

    /** How an agent's own parameter {@code timeout} is set. */
    private static final String AGENT_TIMEOUT = "agent-timeout";

    private static final String MISSING_AS_OFF = "missing_as_off";

    /** The parameters that choose the action, or make the agent print a text and exit with 0 instead. */
    private static final Set<String> ACTIONS = Set.of("action", "option", "help", "usage", "version");

    private static final Pattern LINE_BREAK = Pattern.compile("\\R|\\x00");
    private static final List<String> BOOLEANS = Stream.of("1", "True", "Yes", "On", "0", "False", "No", "Off")
            .flatMap(word -> Stream.of(word.toLowerCase(Locale.ROOT), word, word.toUpperCase(Locale.ROOT)))
            .distinct()
            .toList();

    /** The kit's own parameters; all others are the agent's. */
    static final AgentParameters OWN = new AgentParameters(Set.of(TIMEOUT, START_AGAIN));

    FenceParameters {
        given = Map.copyOf(given);
    }

    /** The parameters of the kit. None of the agent's is marked as required, because most have two names. */
    static List<ParameterSpec> specs(FenceMetaData metaData) {
        Stream<ParameterSpec> own = Stream.of(
                ParameterSpec.optional(
                        START_AGAIN,
                        ParameterType.FLAG,
                        "false",
                        "true: power the machine on again when it is confirmed off; false: it stays off"),
                ParameterSpec.optional(
                                TIMEOUT, ParameterType.DURATION, "60s", "how long each call of the agent may take")
                        .within(1, Duration.ofDays(1).toMillis()));
        Stream<ParameterSpec> ofAgent = metaData.parameters().stream()
                .map(Parameter::name)
                .filter(name -> AgentParameters.isValidName(name) && !isAction(name) && !name.equals(START_AGAIN))
                .distinct()
                .map(name -> spec(metaData, metaData.find(name).orElseThrow()));
        return Stream.concat(ofAgent, own).toList();
    }

    private static ParameterSpec spec(FenceMetaData metaData, Parameter parameter) {
        return new ParameterSpec(
                parameter.name().equals(TIMEOUT) ? AGENT_TIMEOUT : parameter.name(),
                ParameterType.TEXT,
                ParameterSpec.Requirement.OPTIONAL,
                Optional.of(parameter.defaultText()).filter(text -> !text.isEmpty()),
                parameter.isBoolean() ? new ParameterSpec.Bounds.OneOf(BOOLEANS) : new ParameterSpec.Bounds.Any(),
                help(metaData, parameter));
    }

    private static String help(FenceMetaData metaData, Parameter parameter) {
        Optional<Parameter> successor = metaData.successorOf(parameter.name());
        if (successor.isPresent()) {
            return "an older name of " + successor.get().name();
        }
        if (plugName(metaData).filter(parameter.name()::equals).isPresent()) {
            return parameter.help() + " (if not given: the name of the node)";
        }
        return parameter.help() + (parameter.isRequired() ? " (the agent needs it)" : "");
    }

    /**
     * The parameters of an action.
     *
     * @throws KitException of kind DENIED if one must not reach the agent; never with its value
     */
    static FenceParameters of(KitContext ctx, String kit, FenceMetaData metaData) throws KitException {
        Map<String, String> given = new TreeMap<>(ctx.parameters().asTexts());
        given.remove(TIMEOUT);
        given.remove(START_AGAIN);
        for (String name : given.keySet()) {
            Optional<String> problem = problem(metaData, given, name);
            if (problem.isPresent()) {
                throw new KitException(
                        KitException.Kind.DENIED,
                        "parameter " + name + " cannot be used",
                        problem.get(),
                        "correct it, or remove it: ark cluster set fencing " + kit + " " + name + "= " + ctx.id() + "/"
                                + name + "=");
            }
        }
        Optional.ofNullable(given.remove(AGENT_TIMEOUT)).ifPresent(value -> given.put(TIMEOUT, value));
        return new FenceParameters(
                metaData,
                ctx.id(),
                given,
                ctx.parameters().duration(TIMEOUT),
                ctx.parameters().flag(START_AGAIN));
    }

    private static Optional<String> problem(FenceMetaData metaData, Map<String, String> given, String name) {
        String value = given.getOrDefault(name, "");
        if (isAction(name)) {
            return Optional.of("ark chooses the agent's action");
        }
        if (LINE_BREAK.matcher(value).find()) {
            return Optional.of("its value has a line break, and the agent reads one parameter per line");
        }
        return UnsafeFenceAgents.withParameter(name)
                .or(() -> metaData.successorOf(name)
                        .filter(successor ->
                                !given.getOrDefault(successor.name(), value).equals(value))
                        .map(successor -> "it is an older name of " + successor.name() + ", which has another value"));
    }

    private static boolean isAction(String name) {
        return ACTIONS.contains(name.toLowerCase(Locale.ROOT));
    }

    /** The agent's standard input. Like Pacemaker, this names the node as {@code nodename}, and as the plug unless one is given. */
    String input(String action) {
        Map<String, String> lines = new TreeMap<>(given);
        lines.putIfAbsent("nodename", node);
        if (!hasPlug()) {
            plugName(metaData).ifPresent(name -> lines.put(name, node));
        }
        return lines.entrySet().stream()
                .map(line -> line.getKey() + "=" + line.getValue() + "\n")
                .collect(Collectors.joining("", "", "action=" + action + "\n"));
    }

    /** The parameter that selects one of the device's machines. An agent with {@code port_as_ip} has one machine, and its plug is an address. */
    private static Optional<String> plugName(FenceMetaData metaData) {
        return metaData.find("port_as_ip").isPresent()
                ? Optional.empty()
                : metaData.find("plug").or(() -> metaData.find("port")).map(Parameter::name);
    }

    /** fence_xvm and fence_virt have a third name for it, and refuse two. */
    private boolean hasPlug() {
        boolean isDomain =
                metaData.find("domain").filter(Parameter::isDeprecated).isPresent();
        return given.containsKey("plug") || given.containsKey("port") || (isDomain && given.containsKey("domain"));
    }

    /** Whether the agent is told to report an unknown machine as off. The agents take any value for true, even 0. */
    boolean takesMissingAsOff() {
        return given.keySet().stream().anyMatch(FenceParameters::isMissingAsOff);
    }

    /** A copy without {@code missing_as_off}, so that an unknown machine is an error. */
    FenceParameters withoutMissingAsOff() {
        Map<String, String> fewer = new TreeMap<>(given);
        fewer.keySet().removeIf(FenceParameters::isMissingAsOff);
        return new FenceParameters(metaData, node, fewer, timeout, startsAgain);
    }

    private static boolean isMissingAsOff(String name) {
        return name.replace('-', '_').equals(MISSING_AS_OFF);
    }

    /** What the meta-data requires, and the agent gets under neither name. Only the agent knows whether it really needs that. */
    List<String> missing() {
        List<String> names = new ArrayList<>();
        for (Parameter each : metaData.parameters()) {
            boolean isPlug = plugName(metaData).filter(each.name()::equals).isPresent();
            boolean isGiven = given.containsKey(each.name()) || given.containsKey(each.obsoletes());
            if (each.isRequired() && !each.isDeprecated() && !isAction(each.name()) && !isPlug && !isGiven) {
                names.add(each.name());
            }
        }
        return names;
    }

    /** Contains no values, which may be secret. */
    @Override
    public String toString() {
        return "the parameters for " + node;
    }
}
