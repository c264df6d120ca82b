package io.genericark.shell.lifekeeper;

import io.genericark.shell.line.WrittenCommand;
import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that make an empty cluster do what a LifeKeeper cluster did.
 *
 * <pre>
 * gen/app               a kit of its own scripts, with id and info string
 * comm/ip               ip-address
 * other types           a remark with the commands to complete
 * priorities            nodes and priorities
 * dependencies          resource depend
 * ISP, ISU              restore
 * </pre>
 */
public final class LifeKeeperTranslation {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Cntrl}]+");
    private static final Pattern HEX_MASK = Pattern.compile("f[0-9a-f]{7}");

    private final StatusDisplay display;
    private final Map<String, WrittenCommand> created = new LinkedHashMap<>();
    private final List<Remark> remarks;

    private LifeKeeperTranslation(StatusDisplay display) {
        this.display = display;
        remarks = new ArrayList<>(display.remarks);
    }

    /** Translates the output of {@code lcdstatus}. */
    public static Translation of(String text) throws UnreadableConfigurationException {
        return new LifeKeeperTranslation(StatusDisplay.read(text)).translate();
    }

    private Translation translate() {
        display.resources.values().forEach(this::create);
        display.resources.values().stream()
                .filter(resource -> !created.containsKey(resource.tag))
                .forEach(resource -> remark(resource, untranslated(resource)));
        var commands = new ArrayList<WrittenCommand>(created.values());
        for (var resource : display.resources.values()) {
            for (var child : resource.children) {
                if (created.containsKey(resource.tag) && created.containsKey(child)) {
                    commands.add(depend(resource.tag, child));
                }
            }
        }
        display.resources.values().stream()
                .filter(resource -> created.containsKey(resource.tag))
                .forEach(resource -> {
                    if (resource.isInService() && parents(resource).noneMatch(ListedResource::isInService)) {
                        commands.add(new WrittenCommand("restore", resource.tag, "--no-wait"));
                    } else if (!resource.isInService()
                            && parents(resource).findAny().isEmpty()) {
                        remark(
                                resource,
                                resource.tag + " is " + resource.state + " on this machine, and stays out of service."
                                        + " If it runs on another one, add: restore " + resource.tag);
                    }
                });
        return new Translation(commands.stream().map(WrittenCommand::toString).toList(), remarks);
    }

    private void create(ListedResource resource) {
        switch (resource.type) {
            case "gen/app" -> {
                var command = command(resource, resource.tag).next().option("--id", resource.id);
                created.put(resource.tag, command.next().option("--param", "info=" + resource.info));
                remark(
                        resource,
                        resource.tag + " is run by scripts of your own. Copy them to scripts/" + resource.tag
                                + "/ as restore, remove, quickCheck and recover: docs/kits/adapters.md");
            }
            case "comm/ip" ->
                created.put(
                        resource.tag,
                        command(resource, "ip-address").next().option("--param", "ip=" + address(resource)));
            default -> {
                // below, when it is known which of its parents are translated
            }
        }
    }

    private static WrittenCommand command(ListedResource resource, String kit) {
        return new WrittenCommand("resource", "create", resource.tag)
                .option("--kit", kit)
                .next()
                .option("--extend", nodes(resource));
    }

    private static String nodes(ListedResource resource) {
        return resource.machines.entrySet().stream()
                .map(machine -> machine.getValue() + ":" + machine.getKey())
                .collect(Collectors.joining(","));
    }

    /** Its kit cannot be chosen here, and may need what the display does not show. */
    private String untranslated(ListedResource resource) {
        var create = new WrittenCommand("resource", "create", resource.tag);
        if (resource.type.startsWith("filesys/")) {
            create.option("--kit", "ocf:heartbeat:Filesystem").option("--param", "directory=" + resource.id);
            create.option("--param", "device=...").option("--param", "fstype=...");
        } else {
            create.option("--kit", "...");
        }
        var commands = Stream.of(
                        Stream.of(create.option("--extend", nodes(resource))),
                        resource.children.stream().map(child -> depend(resource.tag, child)),
                        parents(resource).map(parent -> depend(parent.tag, resource.tag)))
                .flatMap(each -> each);
        return resource.tag + " of type " + resource.type + ". If it is still needed: "
                + commands.map(WrittenCommand::toString).collect(Collectors.joining("; "));
    }

    private static WrittenCommand depend(String parent, String child) {
        return new WrittenCommand("resource", "depend", parent, child);
    }

    /** The info string has the address, and its mask in hexadecimal digits. */
    private static String address(ListedResource resource) {
        var address = resource.id.replaceFirst("^IP-", "");
        for (var word : SEPARATORS.split(resource.info, -1)) {
            if (HEX_MASK.matcher(word).matches() && !address.contains(":")) {
                return address + "/" + Long.bitCount(Long.parseLong(word, 16));
            }
        }
        return address;
    }

    /** Those that are translated. */
    private Stream<ListedResource> parents(ListedResource child) {
        return display.resources.values().stream()
                .filter(parent -> created.containsKey(parent.tag) && parent.children.contains(child.tag));
    }

    private void remark(ListedResource about, String text) {
        remarks.add(new Remark(about.line, text));
    }
}
