package io.genericark.node.execution;

import io.genericark.api.Ability;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.node.NodeEvent;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Combines the kit-host's list of kits with the pushes that were written, and reports both to the node. Thread-safe.
 */
public final class KitReporter {
    private final Consumer<NodeEvent> events;
    private final OperatingSystem system;
    private @Nullable SortedMap<String, KitVersion> kits;
    private final SortedMap<String, SortedSet<String>> liveParameters = new TreeMap<>();
    private final SortedMap<String, SortedSet<KitTrait>> traits = new TreeMap<>();
    private SortedMap<String, Long> taken = new TreeMap<>();

    KitReporter(Consumer<NodeEvent> events, OperatingSystem system) {
        this.events = events;
        this.system = system;
    }

    synchronized void ready(FromHost.Ready ready) {
        var found = new TreeMap<String, KitVersion>();
        ready.kits()
                .forEach(k -> found.put(
                        k.descriptor().name(),
                        new KitVersion(
                                k.descriptor().version(), k.hash(), k.ownHash().orElse(""))));
        ready.unloaded().forEach(k -> found.put(k.name(), new KitVersion(k.version(), k.hash())));
        kits = found;
        liveParameters.clear();
        ready.kits().forEach(k -> liveParameters.put(k.descriptor().name(), k.liveParameters()));
        liveParameters.values().removeIf(SortedSet::isEmpty);
        traits.clear();
        ready.kits().forEach(k -> traits.put(k.descriptor().name(), traitsOf(k)));
        traits.values().removeIf(SortedSet::isEmpty);
        report();
    }

    private static SortedSet<KitTrait> traitsOf(KitInfo kit) {
        var found = new TreeSet<KitTrait>();
        if (kit.abilities().contains(Ability.MOUNT)) {
            found.add(KitTrait.MOUNT);
            if (kit.descriptor().parameters().stream()
                    .anyMatch(each -> each.name().equals("reservation"))) {
                found.add(KitTrait.RESERVATION);
            }
        }
        if (kit.abilities().contains(Ability.EXCLUSIVE_DISK)) {
            found.add(KitTrait.EXCLUSIVE_DISK);
        }
        if (kit.abilities().contains(Ability.LINUX_ONLY)) {
            found.add(KitTrait.LINUX_ONLY);
        }
        return found;
    }

    public synchronized void taken(SortedMap<String, Long> pushes) {
        taken = new TreeMap<>(pushes);
        report();
    }

    /** Reports nothing before the kit-host has listed its kits. */
    private void report() {
        if (kits != null) {
            events.accept(new NodeEvent.KitsSeen(new KitReport(kits, taken, system, liveParameters, traits)));
        }
    }
}
