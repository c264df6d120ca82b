package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.KitFamily;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kithost.child.Children;
import io.genericark.process.Platform;
import io.genericark.process.Services;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Creates kits on demand for OCF agents ({@code ocf:PROVIDER:NAME}), fence agents ({@code fence:NAME}), systemd units
 * ({@code systemd:UNIT}) and Windows services ({@code service:NAME}) of this machine. Thread-safe; blocks while an agent describes itself for the first time.
 */
public final class Adapters {

    private static final String OCF = "ocf:";
    private static final String SYSTEMD = "systemd:";

    private final AdapterSettings settings;
    private final Children children;
    private final DiskGuards disks;
    private final OcfAgents agents;
    private final FenceAgents fenceAgents;
    private final UnitHistory units = new UnitHistory();

    private final UnitOrder order = UnitOrder.ofThisNode();

    /**
     * Reads no kit yet.
     *
     * @param scripts the directory of the shipped kits
     */
    public Adapters(AdapterSettings settings, Path scripts, Children children) {
        this(settings, scripts, FenceAgents.DIRECTORIES, children);
    }

    Adapters(AdapterSettings settings, Path scripts, List<Path> fenceDirectories, Children children) {
        this.settings = settings;
        this.children = children;
        this.disks = new DiskGuards(scripts, settings.state());
        this.agents = new OcfAgents(settings, children, disks);
        this.fenceAgents = new FenceAgents(fenceDirectories, settings, children);
    }

    /** Whether the name has the form of an adapted kit. */
    public static boolean isAdapted(String name) {
        return name.indexOf(':') >= 0;
    }

    /**
     * Returns the kit for a name that {@link #isAdapted}.
     *
     * @throws KitException of kind DENIED when this machine has no such agent or unit
     * @throws InterruptedException when the calling thread was interrupted while an agent described itself
     */
    public AdapterKit find(String name) throws KitException, InterruptedException {
        if (name.startsWith(ServiceKit.PREFIX)) {
            Services services = Services.ofMachine()
                    .orElseThrow(() -> unusable(
                            name,
                            "service:NAME is a service of Windows",
                            "run this command on a Windows node, or write systemd:UNIT for a unit"));
            return ServiceKit.of(name.substring(ServiceKit.PREFIX.length()), services, children);
        }
        if (name.startsWith(FenceAgents.PREFIX)) {
            if (Platform.isWindows()) {
                throw unusable(
                        name,
                        "fence agents are not supported on Windows",
                        "use ec2-fencing, or write a fencing kit as batch files or in JavaScript");
            }
            return fenceAgents.find(name.substring(FenceAgents.PREFIX.length()));
        }
        if (Platform.isWindows()) {
            throw unusable(
                    name,
                    "OCF agents and systemd units are not supported on Windows",
                    "write service:NAME for a service, or run this command on a Linux node");
        }
        if (name.startsWith(OCF)) {
            return agents.find(name.substring(OCF.length()));
        }
        if (name.startsWith(SYSTEMD)) {
            return SystemdKit.of(name.substring(SYSTEMD.length()), settings, children, units, order, disks);
        }
        throw unusable(
                name,
                "the name is not valid",
                "write ocf:PROVIDER:NAME for an OCF agent, systemd:UNIT for a unit, fence:NAME for a fence agent");
    }

    /**
     * Describes the kit with this name.
     *
     * @throws KitException as {@link #find}
     * @throws InterruptedException as {@link #find}
     */
    public KitInfo describe(String name) throws KitException, InterruptedException {
        AdapterKit kit = find(name);
        return new KitInfo(
                kit.describe(),
                new TreeSet<>(kit.abilities()),
                kit.source(),
                kit.hash(),
                List.of(),
                "",
                List.of(),
                List.of(),
                kit.agentParameters(),
                Optional.empty(),
                List.of());
    }

    /** Everything on this machine that can be adapted now. */
    public List<KitFamily> families() {
        if (Platform.isWindows()) {
            return List.of(ServiceKit.FAMILY);
        }
        List<KitFamily> families = new ArrayList<>(agents.families());
        fenceAgents.family().ifPresent(families::add);
        SystemdKit.family(settings).ifPresent(families::add);
        return families;
    }

    static KitException unusable(String kit, String why, String next) {
        return new KitException(KitException.Kind.DENIED, "kit " + kit + " cannot be used on this node", why, next);
    }
}
