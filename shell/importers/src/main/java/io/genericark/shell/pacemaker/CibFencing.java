package io.genericark.shell.pacemaker;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates fence devices. Pacemaker takes a service over only after fencing, which is the mode {@code before}. If it fences and the result
 * does not, nothing is started. A device's credentials are never written.
 */
record CibFencing(Cib cib, CibNodes nodes, CibResources resources) {
    private static final String EC2 = "ec2-fencing";
    private static final String VCENTER_SECRET = "vcenter";
    private static final String INSTANCE_ID = "i-[0-9a-f]+";

    private record Device(XmlElement element, String type, AgentParameters parameters) {
        Optional<String> get(String... names) {
            return parameters.get(names);
        }
    }

    /** How a node is fenced: by which device, and by what name the device knows it. */
    private record Target(Device device, String plug) {}

    void translate() {
        var all = resources.fenceDevices().stream()
                .map(each -> new Device(each, cib.agent(each).get("type"), new AgentParameters(cib, each)))
                .toList();
        var ec2 = ofTypes(all, Set.of("fence_aws", "external/ec2", "fence_ec2"));
        var vmware = ofTypes(all, Set.of("fence_vmware_rest"));
        if (option("enabled").filter(pair -> Cib.isFalse(pair.value())).isPresent()) {
            all.forEach(device -> remark(device, "Pacemaker's fencing is switched off"));
        } else if (!ec2.isEmpty()) {
            ec2(ec2);
            remarkOnOthers(all, ec2);
        } else if (!vmware.isEmpty()) {
            vmware(vmware);
            remarkOnOthers(all, vmware);
        } else if (!all.isEmpty()) {
            holdAll(line(all), all.stream().map(Device::type).distinct().collect(Collectors.joining(" and ")));
        } else {
            option("watchdog-timeout")
                    .filter(pair -> !pair.value().matches("0+\\D*"))
                    .ifPresent(pair -> holdAll(pair.line(), "SBD"));
            // devices are often disabled just before the old cluster is stopped
            cib.primitives()
                    .filter(each -> resources.isFenceDevice(each.id()))
                    .findFirst()
                    .ifPresent(disabled ->
                            holdAll(disabled.line(), cib.agent(disabled).get("type")));
        }
    }

    private void holdAll(int line, String agents) {
        cib.draft.holdAll(line, "Set up fencing in place of " + agents + ": docs/guides/fencing.md");
    }

    private void remarkOnOthers(List<Device> all, List<Device> used) {
        all.stream()
                .filter(device -> !used.contains(device))
                .forEach(device -> remark(device, "a cluster has one fencing kit"));
    }

    private void ec2(List<Device> devices) {
        var command = command(EC2);
        var targets = targets(devices);
        var isComplete = !nodes.names().isEmpty();
        for (var node : nodes.names()) {
            var target = targets.get(node);
            var isKnown = target != null && target.plug().matches(INSTANCE_ID);
            isComplete &= isKnown;
            command.next().word(node + "/instance-id=" + (target != null && isKnown ? target.plug() : BLANK));
            if (target != null) {
                target.device().get("region").ifPresent(region -> command.word(node + "/region=" + region));
            }
        }
        if (devices.stream().allMatch(this::reboots)) {
            command.next().word("start-again=true");
        }
        if (devices.stream()
                .anyMatch(device -> Cib.isFalse(device.get("skip_os_shutdown").orElse("")))) {
            command.next().word("skip-os-shutdown=false");
        }
        cib.draft.step(line(devices), AwsAgents.permissions(EC2));
        if (isComplete) {
            cib.draft.set(command, List.of());
        } else {
            cib.draft.propose(command);
            cib.draft.holdAll(line(devices), "Add the id of each node's EC2 instance to cluster set fencing");
        }
    }

    private void vmware(List<Device> devices) {
        var first = devices.getFirst();
        var secrets = new ArrayList<>(List.of(cib.draft.nameSecret(VCENTER_SECRET)));
        var command = command("vsphere").next();
        login(first, devices).forEach(command::word);
        command.word("password=secret:" + secrets.getFirst());
        var targets = targets(devices);
        for (var node : nodes.names()) {
            var target = targets.get(node);
            command.next().word(node + "/vm=" + (target == null ? BLANK : target.plug()));
            if (target != null && !login(target.device(), devices).equals(login(first, devices))) {
                secrets.add(cib.draft.nameSecret(VCENTER_SECRET + "-" + node));
                login(target.device(), devices).forEach(parameter -> command.word(node + "/" + parameter));
                command.word(node + "/password=secret:" + secrets.getLast());
            }
        }
        cib.draft.propose(command);
        var files = secrets.stream().map(name -> "/etc/ark/secrets/" + name).collect(Collectors.joining(" and "));
        cib.draft.holdAll(
                line(devices),
                "Put vCenter's password into " + files + " on each node, and let the nodes trust its certificate:"
                        + " docs/guides/vmware.md");
        if (reboots(first)) {
            remark(first, "a fenced machine now stays off until you start it");
        }
    }

    /** The parameters that reach a device's vCenter. If one device names a port, all do, so that none inherits another's. */
    private static List<String> login(Device device, List<Device> all) {
        var login = new ArrayList<>(List.of(
                "vcenter=" + device.get("ip", "ipaddr").orElse(BLANK),
                "user=" + device.get("username", "login").orElse(BLANK)));
        if (all.stream().anyMatch(each -> each.get("ipport").isPresent())) {
            login.add("port=" + device.get("ipport").orElse("443"));
        }
        return login;
    }

    private static WrittenCommand command(String kit) {
        return new WrittenCommand("cluster", "set", "fencing", kit).option("--mode", "before");
    }

    /** A device that names no nodes is asked for each of them by name. */
    private Map<String, Target> targets(List<Device> devices) {
        var targets = new HashMap<String, Target>();
        for (var device : devices) {
            var plug = device.get("plug", "port");
            var map = words(device.get("pcmk_host_map"), "(?<!\\\\)[;\\s]+");
            var list = words(device.get("pcmk_host_list"), "[,;\\s]+");
            for (var entry : map) {
                var parts = entry.split("[:=]", 2);
                if (parts.length == 2) {
                    var target = new Target(device, parts[1].replace("\\", ""));
                    nodes.named(parts[0]).ifPresent(node -> targets.putIfAbsent(node, target));
                }
            }
            // one plug cannot be the machine of several nodes
            var listed = list.isEmpty() && map.isEmpty()
                    ? nodes.names().stream().map(nodes::uname).toList()
                    : list;
            if (plug.isEmpty() || listed.size() == 1) {
                listed.stream()
                        .flatMap(name -> nodes.named(name).stream())
                        .forEach(node -> targets.putIfAbsent(node, new Target(device, plug.orElse(nodes.uname(node)))));
            }
        }
        return targets;
    }

    private static List<String> words(Optional<String> text, String separator) {
        return text.stream()
                .flatMap(each -> Stream.of(each.split(separator, -1)))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private boolean reboots(Device device) {
        return option("action").map(Cib.Pair::value).orElse("reboot").equals("reboot")
                && device.get("pcmk_reboot_action", "action").orElse("reboot").equals("reboot");
    }

    /** Pacemaker 3.0.2 has renamed these options. */
    private Optional<Cib.Pair> option(String name) {
        return cib.option("fencing-" + name).or(() -> cib.option("stonith-" + name));
    }

    private static List<Device> ofTypes(List<Device> devices, Set<String> types) {
        return devices.stream().filter(device -> types.contains(device.type())).toList();
    }

    private static int line(List<Device> devices) {
        return devices.getFirst().element().line();
    }

    private void remark(Device device, String why) {
        cib.remark(device.element(), "fence device " + device.element().id() + ": " + why);
    }
}
