package io.genericark.shell.pacemaker;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.core.state.FencingSettings;
import io.genericark.shell.migration.Step;
import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Translates fence devices. Pacemaker takes a service over only after fencing, which is the mode {@code before}. If it fences and the result
 * does not, nothing is started. A device's passwords are never written.
 */
record CibFencing(Cib cib, CibNodes nodes, CibResources resources) {
    private static final String VCENTER_SECRET = "vcenter";
    private static final String INSTANCE_ID = "i-[0-9a-f]+";

    /** Pacemaker's default for {@code stonith-timeout}. */
    private static final long DEFAULT_MILLIS = 60_000;

    /** Call it when all dependencies are known. */
    void translate() {
        var all = resources.fenceDevices().stream()
                .map(each ->
                        new FenceDevice(each, cib.agentName(each).replaceFirst("^stonith:", ""), cib.parameters(each)))
                .toList();
        var levels = new FencingLevels(cib, nodes, all);
        var choice = levels.choose();
        var watchdog = option("watchdog-timeout")
                .filter(pair -> !pair.value().matches("0+\\D*"))
                .map(Attributes.Pair::line);
        option("action");
        if (option("enabled").filter(pair -> Cib.isFalse(pair.value())).isPresent()) {
            all.forEach(device -> leaveOut(device, "Pacemaker's fencing is switched off"));
            levels.remarkOnLevels(Map.of());
            return;
        }

        var sbd = all.stream().filter(FenceDevice::isWatchdog).toList();
        sbd.forEach(device -> leaveOut(device, "a node's guard uses the watchdog here"));
        var sbdLine =
                sbd.stream().map(device -> device.element().line()).findFirst().or(() -> watchdog);
        sbdLine.ifPresent(
                line -> cib.draft.holdAll(
                        Step.setup(
                                line,
                                "Replace SBD: disable it, and set ark.guard.watchdog = /dev/watchdog in ark.conf on each node: docs/guides/migrate.md#fence-devices")));
        var others = all.stream().filter(device -> !device.isWatchdog()).toList();
        levels.remarkOnLevels(choice.map(FencingLevels.Choice::targets).orElse(Map.of()));
        if (choice.isPresent()) {
            translate(choice.get(), others);
        } else if (!others.isEmpty()) {
            others.forEach(device -> leaveOut(device, "no kit can confirm with it that a machine is off"));
            holdAll(
                    line(others),
                    others.stream().map(FenceDevice::type).distinct().collect(Collectors.joining(" and ")));
        } else if (sbdLine.isEmpty()) {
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

    private void translate(FencingLevels.Choice choice, List<FenceDevice> all) {
        var targets = choice.targets();
        var used = all.stream()
                .filter(device -> targets.isEmpty()
                        ? device.kit().equals(Optional.of(choice.kit()))
                        : targets.values().stream()
                                .anyMatch(target -> target.device().equals(device)))
                .toList();
        all.stream()
                .filter(device -> !used.contains(device))
                .filter(device -> !device.hasTwoPlugs())
                .forEach(device -> leaveOut(device, "a cluster has one fencing kit, and each node one device"));
        all.stream()
                .filter(FenceDevice::hasTwoPlugs)
                .forEach(device -> leaveOut(device, "its plug contradicts its pcmk_host_map"));
        var command = new WrittenCommand("cluster", "set", "fencing", choice.kit()).option("--mode", "before");
        var isReady = switch (choice.kit()) {
            case FenceDevice.EC2 -> ec2(command, used, targets);
            case FenceDevice.VSPHERE -> vmware(command, used, targets);
            default -> standard(command, used, targets);
        };
        if (isReady) {
            cib.draft.set(command, List.of());
        } else {
            cib.draft.propose(command);
        }

        for (var hierarchy : cib.draft.hierarchies()) {
            if (hierarchy.stream().noneMatch(resources::blocksAfterFailedStop)) {
                var first = hierarchy.iterator().next();
                var policy = new WrittenCommand("resource", "set", first.tag).option("--policy", "failed-stop=fence");
                if (isReady) {
                    cib.draft.set(policy, List.of(first));
                } else {
                    cib.draft.propose(policy);
                }
            }
        }
    }

    // ---- the kits: each completes the command, and says whether it can be applied at once --------------------------

    private boolean standard(
            WrittenCommand command, List<FenceDevice> devices, Map<String, FencingLevels.Target> targets) {
        var secrets = new LinkedHashMap<String, String>();
        var byNode = new LinkedHashMap<String, Map<String, String>>();
        targets.forEach((node, target) -> {
            var arguments = target.device().arguments(node, target.plug());
            if (target.device().hasOwnTimeouts() && agentsRanWithoutTimeouts()) {
                arguments.putIfAbsent("disable_timeout", "true");
            }
            var id = target.device().element().id();
            arguments.replaceAll((name, value) -> ImportedPasswords.isSecret(name, value)
                    ? "secret:"
                            + secrets.computeIfAbsent(
                                    value.equals("lrm://") ? id + name : value, _ -> secret(target.device(), name))
                    : value);
            byNode.put(node, arguments);
        });
        var common = new LinkedHashMap<>(byNode.values().stream().findFirst().orElse(Map.of()));
        var missing = nodes.names().stream()
                .filter(node -> !targets.containsKey(node))
                .toList();
        common.entrySet()
                .removeIf(entry -> !missing.isEmpty()
                        || !byNode.values().stream()
                                .allMatch(own -> own.entrySet().contains(entry)));
        write(command, "", common);
        byNode.values().forEach(own -> own.keySet().removeAll(common.keySet()));
        byNode.forEach((node, own) -> write(command, node + "/", own));
        missing.forEach(node -> command.next().word(node + "/" + BLANK));
        if (allReboot(devices)) {
            command.next().word("start-again=true");
        }
        timeout(command, devices);

        var line = line(devices);
        var agent = devices.getFirst().kit().orElseThrow().replace(':', '_');
        cib.draft.step(Step.setup(
                line, "Keep the fence agent " + agent + " installed on each node, with the files that it reads"));
        if (!missing.isEmpty() || targets.isEmpty()) {
            holdForMissingDevices(devices);
        }
        return secrets.isEmpty() && missing.isEmpty() && !targets.isEmpty();
    }

    private void holdForMissingDevices(List<FenceDevice> devices) {
        var step = "Add the fence device of each node to cluster set fencing: docs/guides/fencing.md";
        for (var device : devices) {
            if (device.isOneForSeveral(nodes)) {
                var id = device.element().id();
                step = device.isNamedByPlug()
                        ? "Add the fence device of each node to cluster set fencing. The device " + id
                                + " has one plug, which cannot fence two machines: docs/guides/fencing.md"
                        : "Add the fence device of each node to cluster set fencing. The device " + id
                                + " has one address, which cannot fence two machines: docs/guides/fencing.md";
            }
        }
        cib.draft.holdAll(line(devices), step);
    }

    /** Whether the CIB is of Pacemaker 2.0 or later, where the agents notice who calls them, and leave the time limit to the caller. */
    private boolean agentsRanWithoutTimeouts() {
        return cib.options
                .get("dc-version")
                .filter(version -> version.matches("[2-9]\\..*"))
                .isPresent();
    }

    /** The longest time that a device had. An attempt must not end before it. */
    private void timeout(WrittenCommand command, List<FenceDevice> devices) {
        var given = devices.stream()
                .map(device -> device.get("pcmk_off_timeout", "pcmk_reboot_timeout", "stonith-timeout")
                        .or(() -> option("timeout").map(Attributes.Pair::value)))
                .map(text -> Interval.millis(text.orElse("")))
                .toList();
        if (given.stream().allMatch(OptionalLong::isEmpty)) {
            return;
        }
        var longest = given.stream()
                .mapToLong(millis -> millis.orElse(DEFAULT_MILLIS))
                .max()
                .orElseThrow();
        command.next().word("timeout=" + Interval.text(longest));
        if (longest > FencingSettings.TIMEOUT_MILLIS) {
            command.option("--attempt", Interval.text(longest));
        }
    }

    private String secret(FenceDevice device, String parameter) {
        var id = device.element().id();
        var name = cib.draft.nameSecret(id);
        cib.draft.holdAll(Step.setup(
                device.element().line(),
                "Put the " + parameter + " of the fence device " + id + " into /etc/ark/secrets/" + name
                        + " on each node"));
        return name;
    }

    private static void write(WrittenCommand command, String prefix, Map<String, String> arguments) {
        if (!arguments.isEmpty()) {
            command.next();
            arguments.forEach((name, value) -> command.word(prefix + name + "=" + value));
        }
    }

    private boolean ec2(WrittenCommand command, List<FenceDevice> devices, Map<String, FencingLevels.Target> targets) {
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
        if (allReboot(devices)) {
            command.next().word("start-again=true");
        }
        if (devices.stream()
                .anyMatch(device -> Cib.isFalse(device.get("skip_os_shutdown").orElse("")))) {
            command.next().word("skip-os-shutdown=false");
        }
        cib.draft.step(Step.permissions(line(devices), FenceDevice.EC2));
        if (!isComplete) {
            cib.draft.holdAll(line(devices), "Add the id of each node's EC2 instance to cluster set fencing");
        }
        return isComplete;
    }

    private boolean vmware(
            WrittenCommand command, List<FenceDevice> devices, Map<String, FencingLevels.Target> targets) {
        var first = devices.getFirst();
        var secrets = new ArrayList<>(List.of(cib.draft.nameSecret(VCENTER_SECRET)));
        command.next();
        login(first, devices).forEach(command::word);
        command.word("password=secret:" + secrets.getFirst());
        devices.forEach(device -> device.parameters().ignore(Set.of("password", "passwd")));
        for (var node : nodes.names()) {
            var target = targets.get(node);
            command.next().word(node + "/vm=" + (target == null ? BLANK : target.plug()));
            if (target != null && !login(target.device(), devices).equals(login(first, devices))) {
                secrets.add(cib.draft.nameSecret(VCENTER_SECRET + "-" + node));
                login(target.device(), devices).forEach(parameter -> command.word(node + "/" + parameter));
                command.word(node + "/password=secret:" + secrets.getLast());
            }
        }
        var files = secrets.stream().map(name -> "/etc/ark/secrets/" + name).collect(Collectors.joining(" and "));
        cib.draft.holdAll(Step.setup(
                line(devices),
                "Put vCenter's password into " + files + " on each node, and let the nodes trust its certificate:"
                        + " docs/guides/vmware.md"));
        if (!targets.keySet().equals(nodes.names())) {
            holdForMissingDevices(devices);
        }
        if (reboots(first)) {
            cib.remark(first.element(), about(first, "a fenced machine now stays off until you start it"));
        }
        return false;
    }

    /** The parameters that reach a device's vCenter. If one device names a port, all do, so that none inherits another's. */
    private static List<String> login(FenceDevice device, List<FenceDevice> all) {
        var login = new ArrayList<>(List.of(
                "vcenter=" + device.get("ip", "ipaddr").orElse(BLANK),
                "user=" + device.get("username", "login").orElse(BLANK)));
        if (all.stream().anyMatch(each -> each.get("ipport").isPresent())) {
            login.add("port=" + device.get("ipport").orElse("443"));
        }
        return login;
    }

    /** Reads the action of every device. */
    private boolean allReboot(List<FenceDevice> devices) {
        return !devices.stream().map(this::reboots).toList().contains(false);
    }

    private boolean reboots(FenceDevice device) {
        var own = device.get("pcmk_reboot_action", "action").orElse("reboot");
        return own.equals("reboot")
                && option("action").map(Attributes.Pair::value).orElse("reboot").equals("reboot");
    }

    /** Pacemaker 3.0.2 has renamed these options. */
    private Optional<Attributes.Pair> option(String name) {
        var former = cib.options.find("stonith-" + name);
        return cib.options.find("fencing-" + name).or(() -> former);
    }

    private static int line(List<FenceDevice> devices) {
        return devices.getFirst().element().line();
    }

    private void leaveOut(FenceDevice device, String why) {
        cib.leaveOut(device.element(), about(device, why));
    }

    private static String about(FenceDevice device, String text) {
        return "fence device " + device.element().id() + ": " + text;
    }
}
