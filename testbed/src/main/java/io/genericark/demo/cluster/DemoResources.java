package io.genericark.demo.cluster;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The hierarchy of the demo: a web service of a script kit, which needs what leads its clients to it. */
public final class DemoResources {
    public static final Tag WEB = new Tag("web");

    /** Stands in the command line of the service and of nothing else. */
    static final String SERVER = "server.py";

    static final String SERVICE_KIT = "http-echo";

    /** Checked every second, and with time enough for a busy machine. */
    private static final String POLICIES =
            " --policy check-interval=1s --policy restore-timeout=60s --policy recover-timeout=60s";

    private final NodeId through;
    private final Map<NodeId, Integer> servicePorts;

    DemoResources(List<NodeId> nodes, Map<NodeId, Integer> servicePorts) {
        this.through = nodes.getFirst();
        this.servicePorts = servicePorts;
    }

    /** Creates the service, and gives the commands of the way to it, of which the last one brings all of it in service. */
    void create(Orders orders, String kitOfWay, List<String> commandsOfWay) {
        orders.awaitKits(through, kits(kitOfWay));
        orders.give(through, "ark resource create " + WEB + " --kit " + SERVICE_KIT + ports() + POLICIES);
        commandsOfWay.forEach(line -> orders.give(through, line));
    }

    static List<String> kits(String kitOfWay) {
        return List.of(SERVICE_KIT, kitOfWay);
    }

    /** The options that give each node a port of its own, because all nodes share this machine. */
    private String ports() {
        return new TreeMap<>(servicePorts)
                .entrySet().stream()
                        .map(port -> " --param " + port.getKey() + "/port=" + port.getValue())
                        .collect(Collectors.joining());
    }
}
