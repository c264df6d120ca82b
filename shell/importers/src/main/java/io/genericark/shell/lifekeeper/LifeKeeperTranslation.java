package io.genericark.shell.lifekeeper;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.shell.migration.Draft;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.TranslatedResource;
import io.genericark.shell.migration.TranslatedResource.Goal;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The commands that make an empty cluster do what a LifeKeeper cluster did.
 *
 * <pre>
 * gen/app               a kit of its own scripts, with id and info string
 * comm/ip               ip-address
 * gen/filesys           filesystem, whose device a person adds; it stands for its disks, too
 * ec2, route53          {@link AwsResources}
 * other types           commands to complete
 * priorities            nodes and priorities
 * dependencies          resource depend
 * ISP, ISU              resource start
 * flags                 {@link MachineSettings}
 * </pre>
 */
public final class LifeKeeperTranslation {
    private static final Pattern HEX_MASK = Pattern.compile("f[0-9a-f]{7}", Pattern.CASE_INSENSITIVE);
    private static final Set<String> DISKS = Set.of("scsi/device", "scsi/disk", "scsi/hostadp");
    private static final String FILESYSTEM = "filesystem";
    private static final int HOST_PREFIX = 32;

    /**
     * How LifeKeeper calls the scripts by default. It checks only what is in service, so a quickCheck may start what it finds missing. A check
     * that times out is no failure, and the other actions have no timeout.
     */
    private static final List<Map.Entry<String, String>> DEFAULT_POLICIES = List.of(
            Map.entry("check-after-remove", "off"),
            Map.entry("check-interval", "120s"),
            Map.entry("check-timeout", "22s"),
            Map.entry("unanswered", "0"),
            Map.entry("restore-timeout", "1h"),
            Map.entry("remove-timeout", "1h"),
            Map.entry("recover-timeout", "1h"));

    private final StatusDisplay display;
    private final Draft draft;
    private final AwsResources aws;
    /** The name here of each machine. */
    private final Map<String, String> nodes;

    private final Map<ListedResource, TranslatedResource> translated = new LinkedHashMap<>();

    private LifeKeeperTranslation(StatusDisplay display) {
        this.display = display;
        draft = new Draft(display.resources.keySet());
        aws = new AwsResources(display, draft);
        var lines = new LinkedHashMap<>(Map.of(display.machine(), 1));
        for (var listed : display.resources.values()) {
            listed.machines.values().forEach(machine -> lines.putIfAbsent(machine, listed.line));
        }
        nodes = draft.nameNodes(lines);
    }

    /** Translates the output of {@code lcdstatus}. */
    public static Translation of(String text) throws UnreadableConfigurationException {
        return new LifeKeeperTranslation(StatusDisplay.read(text)).translate();
    }

    private Translation translate() {
        display.remarks.forEach(remark -> draft.remark(remark.line(), remark.text()));
        for (var listed : display.resources.values()) {
            if (listed.type.equals("database/hana")) {
                draft.step(
                        Step.unsupported(
                                listed.line,
                                "Keep " + listed.tag
                                        + " on LifeKeeper, with all that needs it. It cannot be migrated: there is no kit for HANA system replication"));
            } else if (DISKS.contains(listed.type)) {
                draft.remark(listed.line, listed.tag + " of type " + listed.type + ": disks are not resources here");
            } else if (aws.isOwnAddress(listed)) {
                draft.remark(listed.line, listed.tag + " is each node's own address, which needs no resource here");
            } else {
                translated.put(listed, create(listed));
            }
        }
        translated.forEach(this::depend);
        display.resources.values().stream().filter(aws::isOwnAddress).forEach(this::bridge);
        translated.forEach(this::place);
        display.settings.translate(draft, display.machine(), nodes);
        return draft.finish();
    }

    private TranslatedResource create(ListedResource listed) {
        if (AwsResources.isEc2(listed)) {
            return aws.ec2(listed);
        }
        if (AwsResources.isRoute53(listed)) {
            return aws.route53(listed);
        }
        return switch (listed.type) {
            case "gen/app" -> application(listed);
            case "comm/ip" -> address(listed);
            case "gen/filesys" -> fileSystem(listed);
            default -> {
                var resource = draft.add(listed.tag, BLANK, listed.line);
                draft.leaveIncomplete(
                        resource,
                        "Choose a kit for " + resource.tag + " of type " + listed.type + ": docs/reference/kits.md");
                yield resource;
            }
        };
    }

    private TranslatedResource application(ListedResource listed) {
        var resource = draft.addWithOwnKit(listed.tag, listed.id, listed.line);
        resource.parameters.put("info", listed.info);

        DEFAULT_POLICIES.forEach(policy -> resource.policies.put(policy.getKey(), policy.getValue()));
        draft.step(Step.setup(
                listed.line,
                "Copy the scripts of " + listed.tag + " to scripts/" + resource.kit
                        + "/ as restore, remove, quickCheck and recover: docs/kits/adapters.md"));
        draft.step(Step.setup(
                listed.line,
                "Measure restore and remove of " + resource.tag
                        + ", and lower their timeouts: docs/guides/migrate.md#times"));
        return resource;
    }

    private TranslatedResource fileSystem(ListedResource listed) {
        var resource = draft.add(listed.tag, FILESYSTEM, listed.line);
        resource.parameters.put("directory", listed.id);
        resource.parameters.put("device", BLANK);
        draft.leaveIncomplete(
                resource,
                "Add the device and the mount options of " + resource.tag + ", as findmnt " + listed.id
                        + " shows them: docs/guides/filesystem.md");
        return resource;
    }

    /** Translates an IP resource, whose info string has the mask in hexadecimal digits. */
    private TranslatedResource address(ListedResource listed) {
        var resource = draft.add(listed.tag, "ip-address", listed.line);
        var address = listed.address();
        var prefix = listed.infoWords().stream()
                .filter(word -> HEX_MASK.matcher(word).matches() && !address.contains(":"))
                .map(mask -> Long.bitCount(Long.parseLong(mask, 16)))
                .findFirst();
        resource.parameters.put("ip", address + prefix.map(bits -> "/" + bits).orElse(""));
        var link = listed.link();
        var isRouted = aws.isRouted(listed);
        if (link.isEmpty()) {
            draft.remark(listed.line, "the interface of " + resource.tag + " is not in its info string");
        } else if (isRouted || prefix.orElse(0) == HOST_PREFIX) {
            // interface=auto needs a subnet
            resource.parameters.put("interface", link.get());
            draft.remark(listed.line, resource.tag + " uses " + link.get() + " on the other nodes, too");
        } else {
            resource.parameters.put(node(display.machine()) + "/interface", link.get());
        }
        if (isRouted) { // routes move the address, not ARP
            resource.parameters.put("duplicate-check", "false");
            resource.parameters.put("announce", "0");
        }
        return resource;
    }

    /** Keeps together what only this address has connected. The DNS record takes its place. */
    private void bridge(ListedResource ownAddress) {
        var parents = translated.entrySet().stream()
                .filter(each -> each.getKey().children.contains(ownAddress.tag))
                .toList();
        var record = parents.stream()
                .filter(each -> AwsResources.isRoute53(each.getKey()))
                .findFirst()
                .orElseThrow()
                .getValue();
        depend(ownAddress, record);
        for (var parent : parents) {
            if (!draft.dependencies.hierarchy(record).contains(parent.getValue())) {
                draft.dependencies.add(parent.getValue(), record);
            }
        }
    }

    private void depend(ListedResource listed, TranslatedResource parent) {
        for (var tag : listed.children) {
            var child = display.resources.get(tag);
            if (child != null && aws.isOwnAddress(child)) {
                continue;
            }
            var resource = child == null ? null : translated.get(child);
            if (resource != null) {
                draft.dependencies.add(parent, resource);
            } else if (child == null) {
                hold(parent, listed.line, "Add " + tag + ", which " + parent.tag + " needs and the file does not list");
            } else if (!DISKS.contains(child.type)) {
                hold(parent, listed.line, "Make sure that " + parent.tag + " is safe without " + tag);
            } else if (parent.kit.equals(FILESYSTEM)) {
                hold(
                        parent,
                        child.line,
                        "Add --param reservation=true to " + parent.tag + ", or set up fencing, because nothing"
                                + " reserves its shared disk " + tag + ": docs/guides/filesystem.md#reservations");
            } else {
                hold(
                        parent,
                        child.line,
                        "Set up fencing, because nothing reserves the shared disk " + tag + " of " + parent.tag
                                + ": docs/guides/fencing.md");
            }
        }
        // such as the rest of a list of dependencies that was wrapped
        listed.unread.forEach(line -> hold(
                parent, line.line(), "Check " + parent.tag + ", because this line was not understood: " + line.text()));
    }

    private void place(ListedResource listed, TranslatedResource resource) {
        listed.machines.forEach((priority, machine) -> resource.nodes.put(node(machine), priority));
        if (resource.nodes.isEmpty()) {
            hold(resource, listed.line, "Add the nodes of " + resource.tag + ": the file gives no priorities");
        }
        resource.goal = listed.isInService() ? Goal.STARTED : Goal.UNKNOWN;
        if (!listed.isInService() && draft.dependencies.above(resource).size() == 1) {
            draft.remark(
                    listed.line,
                    resource.tag + " is " + listed.state + " on this machine, and stays out of service."
                            + " If it runs on another one, import the display of that machine");
        }
    }

    private String node(String machine) {
        return nodes.getOrDefault(machine, machine);
    }

    private void hold(TranslatedResource resource, int line, String text) {
        draft.hold(List.of(resource), line, text);
    }
}
