package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.IncarnationKitReport;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.kit.NamedKits;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A resource stays with one operating system: its parameters, paths and data do not fit the other. An extension to both is refused. It can
 * still come about when a node reports its system later; then the resource keeps to the system on which it last ran.
 *
 * <p>Without this rule, a failover could give a service to a node on which it can never start. A node whose system is not known is not
 * refused.
 */
public final class SystemAffinity {
    private SystemAffinity() {}

    /** Why the resource does not fit the system of this node; null when it does, or when that is not known. */
    static @Nullable Message mismatch(ClusterState state, Resource resource, NodeId node) {
        var kits = state.kits();
        var system = kits.systemOf(node);
        if (system == null || !hasWindows(state)) {
            return null;
        }
        var home = homes(state, resource)
                .flatMap(each -> Stream.ofNullable(kits.systemOf(each)))
                .findFirst()
                .orElse(system);
        return home == system ? null : Message.of(MessageId.SYSTEM_DIFFERS, system.text(), home.text());
    }

    /** Whether any node has reported Windows. Without one this rule does nothing, so earlier logs are applied as they always were. */
    private static boolean hasWindows(ClusterState state) {
        for (var known : state.kits().onNodes().values()) {
            if (known.report().system() != OperatingSystem.LINUX) {
                return true;
            }
        }
        return false;
    }

    /** The nodes that decide the system, in order: the owner, the last owner, then all by priority. */
    private static Stream<NodeId> homes(ClusterState state, Resource resource) {
        var last = state.lastOwners().get(resource.tag());
        var owners = Stream.concat(
                Stream.ofNullable(state.placementOf(resource.tag()).owner()),
                last == null ? Stream.empty() : Stream.of(last.node()));
        return Stream.concat(
                owners.filter(resource.priorities()::containsKey),
                resource.priorities().entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey));
    }

    /** Refuses a resource that is about to be created on, or extended to, a node whose system does not fit its own, or its kit. */
    public static void require(ClusterState state, Resource resource, NodeId node, Message next) {
        var mismatch = mismatch(state, resource, node);
        if (mismatch != null) {
            throw RejectedException.because(
                    "{} cannot run on {}: {}. A resource does not span Linux and Windows. Next: {}",
                    resource.tag(),
                    node,
                    mismatch,
                    next);
        }
        var known = state.kits().onNodes().get(node);
        if (known != null && hasWindows(state)) {
            var refusal = refusal(state, KitCompatibility.baseName(resource.kit()), known.report());
            if (refusal != null) {
                throw RejectedException.because("{} cannot run on {}: {}", resource.tag(), node, refusal);
            }
        }
    }

    /** A node that has a kit of this name decides alone: it may be another kit than that of the other system. */
    private static @Nullable Message refusal(ClusterState state, String kit, KitReport report) {
        var hasKit = report.kits().containsKey(kit);
        var byName = hasKit ? null : NamedKits.refusal(report.system(), kit);
        if (byName != null || report.system() == OperatingSystem.LINUX) {
            return byName;
        }
        var reports = hasKit
                ? Stream.of(report)
                : state.kits().onNodes().values().stream().map(IncarnationKitReport::report);
        return reports.anyMatch(each -> each.declares(kit, KitTrait.LINUX_ONLY))
                ? Message.of(
                        "kit {} declares that it runs only on Linux. Next: choose nodes that run Linux, or another kit",
                        kit)
                : null;
    }
}
