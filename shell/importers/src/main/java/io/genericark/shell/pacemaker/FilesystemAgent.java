package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Translates a primitive of {@code ocf:heartbeat:Filesystem} into the kit {@code filesystem}, if that does the same. For one use. */
final class FilesystemAgent {
    static final String KIT = "filesystem";

    /** The level at which the agent's monitor writes a file. */
    private static final String WRITES = "20";

    /** The agent runs no fsck for these, unless it is told to. */
    private static final Set<String> UNCHECKED = Set.of("ext3", "ext4", "xfs", "jfs", "vfat");

    private static final Set<String> CHECKED = Set.of("", "auto", "ext2", "btrfs");
    private static final Set<String> NFS = Set.of("nfs", "nfs4");
    private static final String BIND = "none";

    /** The agent takes these options of {@code mount} in place of a device. */
    private static final Pattern BY_NAME = Pattern.compile("(?:(-U|--uuid[ =])|-L|--label[ =]) *(.+)");

    private final Cib cib;
    private final XmlElement primitive;
    private final Attributes given;
    private final Map<String, String> values;
    private final String type;

    FilesystemAgent(Cib cib, XmlElement primitive) {
        this.cib = cib;
        this.primitive = primitive;
        given = cib.parameters(primitive);
        values = given.peek();
        type = value("fstype");
    }

    /** Empty for any other agent, and with a remark if the resource has to keep this one. */
    Optional<TranslatedResource> translate() {
        if (!cib.agentName(primitive).equals("ocf:heartbeat:Filesystem")) {
            return Optional.empty();
        }
        var obstacle = obstacle();
        if (obstacle.isPresent()) {
            cib.remark(primitive, primitive.id() + " keeps its agent: " + obstacle.get());
            return Optional.empty();
        }
        given.ignore(values.keySet().stream()
                .filter(name -> !AgentResources.isOfPacemaker(name))
                .toList());
        var resource = cib.draft.add(primitive.id(), KIT, primitive.line());
        resource.parameters.put("device", device());
        resource.parameters.put("directory", value("directory"));
        if (!type.isEmpty()) {
            resource.parameters.put("type", type.equals(BIND) ? "bind" : type);
        }
        if (!type.equals(BIND)) {
            given.copy("options", "options", resource);
        }
        if (skipsFsck()) {
            resource.parameters.put("fsck", "false");
        }
        resource.parameters.put("check", "read");
        checksAt(value("OCF_CHECK_LEVEL"), resource);
        return Optional.of(resource);
    }

    /** Makes the kit's one check as thorough as a monitor of this level. It always reads the device, as level 10 does. */
    static void checksAt(String level, TranslatedResource resource) {
        if (level.equals(WRITES)) {
            resource.parameters.put("check", "write");
        }
    }

    private Optional<String> obstacle() {
        if (given.entries().stream().anyMatch(entry -> entry.applies() != Truth.YES)) {
            return Optional.of("its parameters have rules");
        } else if (value("device").isEmpty() || value("directory").isEmpty()) {
            return Optional.of("it lacks a device or a directory");
        }
        var name = isOnDisk() || NFS.contains(type) || type.equals(BIND)
                ? values.keySet().stream().filter(each -> !isKept(each)).reduce((_, last) -> last)
                : Optional.of("fstype");
        return name.map(
                each -> "the kit filesystem has nothing equivalent to " + ImportedPasswords.shown(each, value(each)));
    }

    /** Whether the kit can do what this parameter asks for. */
    private boolean isKept(String name) {
        var value = value(name);
        return !ImportedPasswords.isSecret(name, value)
                && switch (name) {
                    case "device" -> !isOnDisk() || device().matches("(/dev/|(PART)?(UUID|LABEL)=).+");
                    case "directory" -> value.matches("/+[^/].*");
                    case "fstype" -> !type.equals(BIND) || values.containsKey("options");
                    case "options" ->
                        type.equals(BIND) ? value.equals("bind") : !value.matches("(.*,)?(r?bind|loop)([,=].*)?");
                    case "force_unmount" -> value.isEmpty() || value.equals("safe") || Cib.isTrue(value);
                    // the kit always stops fast, and has a file of its own for its check
                    case "run_fsck", "fast_stop", "statusfile_prefix", "force_clones", "OCF_CHECK_LEVEL" -> true;
                    default -> AgentResources.isOfPacemaker(name);
                };
    }

    private boolean isOnDisk() {
        return UNCHECKED.contains(type) || CHECKED.contains(type);
    }

    private boolean skipsFsck() {
        var wanted = value("run_fsck");
        return isOnDisk() && (wanted.equals("no") || (!wanted.equals("force") && UNCHECKED.contains(type)));
    }

    private String device() {
        var byName = BY_NAME.matcher(value("device"));
        return byName.matches() ? (byName.group(1) == null ? "LABEL=" : "UUID=") + byName.group(2) : value("device");
    }

    private String value(String name) {
        return values.getOrDefault(name, "");
    }
}
