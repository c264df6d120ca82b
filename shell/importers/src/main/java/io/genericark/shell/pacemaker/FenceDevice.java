package io.genericark.shell.pacemaker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fence device of the old cluster.
 *
 * @param type the name of its agent
 */
record FenceDevice(XmlElement element, String type, Attributes parameters) {
    static final String EC2 = "ec2-fencing";
    static final String VSPHERE = "vsphere";

    /** The heartbeat plugin for IPMI, which {@code fence_ipmilan} replaces. */
    private static final String EXTERNAL_IPMI = "external/ipmi";

    /** These cut a node off its disks or its network, wait for something, or only pretend. None of them powers a machine off. */
    private static final Pattern NOT_POWER = Pattern.compile(
            "fence_(scsi|mpath|brocade|sanbox2|ifmib|cisco_mds|kdump|heuristics_\\w+|dummy\\w*|false|true|legacy|ack_manual|evacuate|compute|crosslink|ovh|rcd_serial|aws_vpc_net)");

    /** These talk to the management board of one machine. */
    private static final Pattern OF_ONE_MACHINE = Pattern.compile(
            "external/ipmi|fence_(ipmilan\\w*|ilo[2-5]?(_ssh|_mp)?|idrac|drac5?|imm|redfish|amt\\w*|rsa|rsb|alom|openbmc)");

    /** The agent's parameters that the kit or the cluster sets. */
    private static final Set<String> NOT_PASSED = Set.of("action", "option", "plug", "port", "nodename");

    Optional<String> get(String... names) {
        return parameters.get(names);
    }

    /** SBD, and Pacemaker's own use of a watchdog. */
    boolean isWatchdog() {
        return Set.of("external/sbd", "fence_sbd", "fence_watchdog").contains(type);
    }

    /** The kit that powers a machine off through this device; empty if there is none. */
    Optional<String> kit() {
        if (parameters.names().contains("network_fencing") || parameters.names().contains("baremetalsolution")) {
            return Optional.empty(); // these options replace the power-off by something else
        }
        return switch (type) {
            case "fence_aws", "external/ec2", "fence_ec2" -> Optional.of(EC2);
            case "fence_vmware_rest" -> Optional.of(VSPHERE);
            case EXTERNAL_IPMI -> Optional.of("fence:ipmilan");
            default ->
                type.matches("fence_\\w{1,60}")
                                && !isWatchdog()
                                && !NOT_POWER.matcher(type).matches()
                        ? Optional.of(type.replace("fence_", "fence:"))
                        : Optional.empty();
        };
    }

    /** The name by which the device knows each node that it can fence. A device that names no nodes is asked for each of them. */
    Map<String, String> plugs(CibNodes nodes) {
        if (hasTwoPlugs()) {
            return Map.of();
        }
        var plugs = new LinkedHashMap<String, String>();
        var plug = plug();
        var map = hostMap();
        get("pcmk_host_check"); // how Pacemaker found these nodes
        for (var entry : map) {
            if (!entry.getValue().isEmpty()) {
                nodes.named(entry.getKey()).ifPresent(node -> plugs.putIfAbsent(node, entry.getValue()));
            }
        }
        var listed = listed(nodes);
        // one plug cannot be the machine of several nodes
        if (listed.size() == 1 || (plug.isEmpty() && !isOfOneMachine() && !isToldNoNode())) {
            listed.forEach(node -> plugs.putIfAbsent(node, plug.orElse(nodes.uname(node))));
        }
        return isOfOneMachine() && plugs.size() > 1 ? Map.of() : plugs;
    }

    private List<String> listed(CibNodes nodes) {
        var list = words(
                type.equals(EXTERNAL_IPMI) ? get("pcmk_host_list", "hostname") : get("pcmk_host_list"), "[,;\\s]+");
        return list.isEmpty() && hostMap().isEmpty()
                ? List.copyOf(nodes.names())
                : list.stream().flatMap(name -> nodes.named(name).stream()).toList();
    }

    /** Whether it fences no node, because it is given several and can reach only one machine. */
    boolean isOneForSeveral(CibNodes nodes) {
        var named = Stream.concat(
                listed(nodes).stream(), hostMap().stream().flatMap(entry -> nodes.named(entry.getKey()).stream()));
        var hasAddress = Stream.of("ip", "ipaddr").anyMatch(parameters.names()::contains);
        return named.distinct().count() > 1
                && (plug().isPresent() || hasAddress)
                && !hasTwoPlugs()
                && plugs(nodes).isEmpty();
    }

    /** Whether its plug chooses the machine, and not its address. */
    boolean isNamedByPlug() {
        return plug().isPresent() && !isOfOneMachine();
    }

    /** With both a plug and another name in the map, Pacemaker passes only the plug or both, depending on its version. */
    boolean hasTwoPlugs() {
        return plug().filter(plug -> hostMap().stream()
                        .map(Map.Entry::getValue)
                        .anyMatch(mapped -> !mapped.isEmpty() && !mapped.equals(plug)))
                .isPresent();
    }

    /** Hosts with their plugs. An entry that names no plug has an empty one. */
    private List<Map.Entry<String, String>> hostMap() {
        return words(get("pcmk_host_map"), "(?<!\\\\)[;\\s]+").stream()
                .map(entry -> entry.split("[:=]", 2))
                .map(parts -> Map.entry(parts[0], parts.length == 2 ? parts[1].replace("\\", "") : ""))
                .toList();
    }

    /** Whether it has the timeouts that the library of the standard agents gives them. */
    boolean hasOwnTimeouts() {
        return !type.equals(EXTERNAL_IPMI) && !type.matches("fence_(xvm|virt)");
    }

    /** Old configurations have {@code dynamic} for the plug of whichever node is fenced. */
    private Optional<String> plug() {
        return get("plug", "port").filter(plug -> !plug.equals("dynamic"));
    }

    private boolean isOfOneMachine() {
        return OF_ONE_MACHINE.matcher(type).matches();
    }

    private boolean isToldNoNode() {
        return get("pcmk_host_argument").filter("none"::equals).isPresent();
    }

    /** The parameters with which a standard agent fences the machine that it knows by this plug. */
    Map<String, String> arguments(String node, String plug) {
        var arguments = new LinkedHashMap<String, String>();
        if (type.equals(EXTERNAL_IPMI)) {
            get("ipaddr").ifPresent(value -> arguments.put("ip", value));
            get("userid").ifPresent(value -> arguments.put("username", value));
            get("passwd").ifPresent(value -> arguments.put("password", value));
            get("priv").ifPresent(value -> arguments.put("privlvl", value.toLowerCase(Locale.ROOT)));
            get("interface").filter("lanplus"::equals).ifPresent(_ -> arguments.put("lanplus", "1"));
            return arguments;
        }
        for (var name : parameters.names()) {
            // a delay decides a race between two nodes, which quorum decides here
            if (name.matches("[A-Za-z][\\w-]*")
                    && !name.matches("pcmk_.*|stonith-timeout|timeout|delay|requires|priority")
                    && !NOT_PASSED.contains(name)
                    && !AgentResources.isOfPacemaker(name)) {
                get(name).ifPresent(value -> arguments.put(name, value));
            }
        }
        if (type.matches("fence_(xvm|virt)")) { // the kit has a parameter of that name, too
            get("timeout").ifPresent(value -> arguments.put("agent-timeout", value));
        }
        var isToldNoNode = isToldNoNode();
        if (plug().isPresent() || (!isOfOneMachine() && !isToldNoNode && !plug.equals(node))) {
            arguments.put(isToldNoNode ? "plug" : get("pcmk_host_argument").orElse("plug"), plug);
        }
        return arguments;
    }

    private static List<String> words(Optional<String> text, String separator) {
        return text.stream()
                .flatMap(each -> Stream.of(each.split(separator, -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
