package io.genericark.shell.pacemaker;

import java.util.List;
import java.util.Optional;

/**
 * A resource that only says in a node attribute whether the node's network works.
 *
 * @param hosts those that it pings; none if it watches an interface, or if a file outside of the CIB names them
 * @param each what one host that answers adds to the attribute
 * @param link the interface that it watches, or empty
 */
record Sensor(String attribute, List<String> hosts, long each, String link) {
    static boolean isSensor(Cib cib, XmlElement primitive) {
        return cib.agentName(primitive).matches("ocf:[^:]*:(ping|pingd|ethmonitor)");
    }

    /** The sensor that a primitive is; empty for any other agent, and if its parameters do not say what it watches. */
    static Optional<Sensor> of(Cib cib, XmlElement primitive) {
        if (!isSensor(cib, primitive)) {
            return Optional.empty();
        }
        var given = cib.parameters(primitive);
        var each = Score.of(given.get("multiplier").orElse("1"));
        if (cib.agent(primitive).get("type").equals("ethmonitor")) {
            return given.get("interface")
                    .map(link -> new Sensor(given.get("name").orElse("ethmonitor-" + link), List.of(), each, link));
        }
        var hosts = given.get("host_list").orElse("").strip();
        return hosts.matches("[\\w.:%\\s-]*")
                ? Optional.of(new Sensor(
                        given.get("name").orElse("pingd"),
                        hosts.isEmpty() ? List.of() : List.of(hosts.split("\\s+", -1)),
                        each,
                        ""))
                : Optional.empty();
    }

    /** The attribute while the network works. */
    long healthy() {
        return each * Math.max(1, hosts.size());
    }
}
