package io.genericark.shell.lifekeeper;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resources and the {@link MachineSettings} that {@code lcdstatus} lists for one machine.
 *
 * <pre>
 * Resource hierarchies for machine "MACHINE":
 * ROOT of RESOURCE HIERARCHY
 * TAG: id=ID app=APPLICATION type=TYPE state=STATE
 *      info=INFO
 *      depends on resources: TAG,TAG
 *      Local priority = 1
 *      SHARED equivalency with "TAG" on "MACHINE", priority = 10
 * Communication Status Information
 * </pre>
 */
final class StatusDisplay {
    private static final String QUOTE = "[\"\u201c\u201d]";
    private static final Pattern MACHINE =
            Pattern.compile("Resource hierarchies for machine " + QUOTE + "(.+)" + QUOTE + ":?");
    private static final Pattern RESOURCE = Pattern.compile("(\\S+): id=(.*) app=(\\S+) type=(\\S+) state=(\\S+)");
    private static final Pattern INFO = Pattern.compile("info=(.*)");
    private static final Pattern CHILDREN = Pattern.compile("depends on resources: *(.*)");
    private static final Pattern LOCAL = Pattern.compile("Local priority *= *(\\d{1,9})");
    private static final Pattern SHARED = Pattern.compile("SHARED equivalency with " + QUOTE + ".+" + QUOTE + " on "
            + QUOTE + "(.+)" + QUOTE + ", *priority *= *(\\d{1,9})");
    private static final Pattern NO_CONFIGURATION = Pattern.compile("|ROOT of RESOURCE HIERARCHY|initialize=.*"
            + "|reason=.*|these resources are dependent:.*|FAILOVER ALLOWED|Resource Hierarchy Information");
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[0-9;]*[mK]");
    private static final Pattern FAILOVER = Pattern.compile("FAILOVER [A-Z ]+");
    private static final Pattern END =
            Pattern.compile("Communication Status Information|The following LifeKeeper .*|LifeKeeper Flags"
                    + "|Shutdown Strategy|The shutdown strategy .*");

    final Map<String, ListedResource> resources = new LinkedHashMap<>();
    final List<Remark> remarks = new ArrayList<>();
    final MachineSettings settings = new MachineSettings();
    private @Nullable String machine;
    private @Nullable ListedResource current;

    private StatusDisplay() {}

    static StatusDisplay read(String text) throws UnreadableConfigurationException {
        var display = new StatusDisplay();
        var number = 0;
        var isPastResources = false;
        for (var line : COLOUR.matcher(text).replaceAll("").split("\\R", -1)) {
            number++;
            isPastResources |= END.matcher(line.strip()).matches();
            if (!isPastResources) {
                display.read(number, line.strip());
            }
            display.settings.read(number, line.strip());
        }
        if (display.machine == null) {
            throw new UnreadableConfigurationException(
                    "it is not a detailed status display of LifeKeeper for Linux: it does not name the machine");
        }
        if (display.resources.isEmpty()) {
            throw new UnreadableConfigurationException("it lists no resource of " + display.machine);
        }
        return display;
    }

    /** The machine that printed the display. */
    String machine() {
        return Objects.requireNonNull(machine);
    }

    private void read(int number, String line) {
        var resource = RESOURCE.matcher(line);
        if (resource.matches()) {
            current = resources.computeIfAbsent(
                    group(resource, 1),
                    tag -> new ListedResource(
                            number,
                            tag,
                            group(resource, 2),
                            group(resource, 3) + "/" + group(resource, 4),
                            group(resource, 5)));
            return;
        }
        var header = MACHINE.matcher(line);
        if (header.matches()) {
            machine = group(header, 1);
        } else if (!NO_CONFIGURATION.matcher(line).matches() && !isRead(line)) {
            var to = current;
            (to == null || FAILOVER.matcher(line).matches() ? remarks : to.unread).add(new Remark(number, line));
        }
    }

    /** A property of the current resource. */
    private boolean isRead(String line) {
        var to = current;
        if (to == null || machine == null) {
            return false;
        }
        var info = INFO.matcher(line);
        var children = CHILDREN.matcher(line);
        var local = LOCAL.matcher(line);
        var shared = SHARED.matcher(line);
        if (info.matches()) {
            to.info = group(info, 1);
        } else if (children.matches()) {
            Stream.of(group(children, 1).split(",", -1))
                    .map(String::strip)
                    .filter(tag -> !tag.isEmpty())
                    .forEach(to.children::add);
        } else if (local.matches()) {
            to.machines.put(Integer.parseInt(group(local, 1)), machine);
        } else if (shared.matches()) {
            to.machines.put(Integer.parseInt(group(shared, 2)), group(shared, 1));
        } else {
            return false;
        }
        return true;
    }

    private static String group(Matcher matched, int number) {
        return String.valueOf(matched.group(number));
    }
}
