package io.genericark.core.kit;

import io.genericark.core.Message;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What ark knew about kits by their names until format level 9. <b>Frozen: a new kit declares its {@link KitTrait}s.</b>
 *
 * <p>The replay of a stored log decides by these names. They also serve where there is no declaration to read: in a user's copy of an
 * old shipped kit, in an OCF agent, and for a kit that the package for Windows leaves out.
 */
public final class NamedKits {
    private static final Map<String, Set<KitTrait>> TRAITS = Map.of(
            "filesystem", Set.of(KitTrait.MOUNT, KitTrait.RESERVATION),
            "ocf:heartbeat:Filesystem", Set.of(KitTrait.MOUNT),
            "drbd", Set.of(KitTrait.EXCLUSIVE_DISK),
            "ebs-volume", Set.of(KitTrait.EXCLUSIVE_DISK));

    private NamedKits() {}

    public static boolean has(String kit, KitTrait trait) {
        return TRAITS.getOrDefault(kit, Set.of()).contains(trait);
    }

    /** Why a node of that system lacks a kit that comes with ark, or that ark adapts; null if nothing is known against it. */
    public static @Nullable Message refusal(OperatingSystem system, String kit) {
        var family = kit.replaceFirst(":.*", ":");
        if (system == OperatingSystem.LINUX) {
            return family.equals("service:")
                    ? Message.of("kit {} is for a service of Windows. Next: use systemd:UNIT", kit)
                    : null;
        }
        return switch (family) {
            case "ip-address", "ec2-routetable", "cross-region-tgw" ->
                Message.of("kit {} is missing, although it comes with ark. Next: ark kit list on that node", kit);
            case "private-ip" ->
                Message.of(
                        "kit {} is not supported on Windows. Next: lead clients to the node with ec2-routetable, route53, elastic-ip or nlb-health",
                        kit);
            case "filesystem", "ebs-volume", "drbd" ->
                Message.of(
                        "kit {} is not supported on Windows: ark cannot move or replicate a disk there. Next: keep the data on a file share, or let the application replicate it",
                        kit);
            case "ocf:", "systemd:", "postgresql", "mariadb", "redis", "nginx", "haproxy", "nfs-server", "samba" ->
                Message.of(
                        "kit {} is not supported on Windows: it needs the programs of Linux. Next: use service:NAME, or write a kit as batch files or in JavaScript",
                        kit);
            default -> null;
        };
    }
}
