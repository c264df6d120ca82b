package io.genericark.ipaddress;

import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Assignment;
import io.genericark.ipaddress.ObservedLinks.Link;
import io.genericark.ipaddress.ObservedLinks.State;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the output of {@code ip -j addr show}. Stateless. */
final class LinksJson {

    private static final JsonMapper JSON = new JsonMapper();

    private LinksJson() {}

    /**
     * Parses the interfaces from the JSON text.
     *
     * @throws JacksonException if it has another form
     */
    static ObservedLinks read(String text) {
        List<Link> links = new ArrayList<>();
        for (JsonNode link : JSON.readTree(text)) {
            if (link.has("ifname")) {
                links.add(link(link));
            }
        }
        return new ObservedLinks(links);
    }

    private static Link link(JsonNode link) {
        List<Assignment> assignments = new ArrayList<>();
        for (JsonNode it : link.path("addr_info")) {
            if (it.has("local")) {
                assignments.add(assignment(it));
            }
        }
        return new Link(
                link.path("ifname").asString(),
                texts(link.path("altnames")),
                link.path("address").asString(""),
                abilities(link),
                assignments);
    }

    private static Set<Ability> abilities(JsonNode link) {
        Set<String> flags = texts(link.path("flags"));
        Set<Ability> abilities = EnumSet.noneOf(Ability.class);
        if (flags.contains("UP")) {
            abilities.add(Ability.UP);
        }
        if (flags.contains("LOWER_UP")) {
            abilities.add(Ability.CARRIER);
        }
        if (!flags.contains("NOARP") && !flags.contains("LOOPBACK")) {
            abilities.add(Ability.NEIGHBOURS);
        }
        return abilities;
    }

    private static Set<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asString).collect(Collectors.toSet());
    }

    private static Assignment assignment(JsonNode it) {
        Set<State> states = EnumSet.noneOf(State.class);
        if (!it.path("scope").asString("global").equals("global")) {
            states.add(State.LOCAL);
        }
        flag(it, "secondary", State.SECONDARY, states);
        flag(it, "dynamic", State.DYNAMIC, states);
        flag(it, "temporary", State.TEMPORARY, states);
        flag(it, "tentative", State.TENTATIVE, states);
        flag(it, "dadfailed", State.DUPLICATE, states);
        return new Assignment(
                Ip.parse(it.path("local").asString()), it.path("prefixlen").asInt(), states);
    }

    private static void flag(JsonNode it, String name, State state, Set<State> states) {
        if (it.path(name).asBoolean(false)) {
            states.add(state);
        }
    }
}
