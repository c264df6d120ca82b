package io.genericark.simulation;

import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.node.NodeEvent;
import java.util.SortedMap;
import java.util.TreeMap;

/** The kits on one machine's disk. Its kit-host reports them to the node process soon after each start and change. */
final class KitFiles {
    private final Machine machine;
    private final World world;
    private final SortedMap<String, KitVersion> files = new TreeMap<>();

    KitFiles(Machine machine) {
        this.machine = machine;
        this.world = machine.world;
        put(KitHost.PLAIN, 1);
        put(KitHost.BARE, 1);
    }

    boolean has(String kit) {
        return files.containsKey(kit);
    }

    SortedMap<String, KitVersion> files() {
        return files;
    }

    void put(String kit, int edition) {
        files.put(kit, new KitVersion("1." + edition, "hash" + edition));
    }

    void delete(String kit) {
        files.remove(kit);
    }

    /** Sends the node a report of its kits, as they are at the time of its delivery; a later change sends another report. */
    void report() {
        if (world.plan.kitGapMillis() == 0) {
            return;
        }
        var addressee = machine.process();
        world.agenda.in(
                world.kitChance.mostlyShort(20, world.isCalm() ? 500 : 5_000),
                () -> machine.whenItRuns(() -> {
                    if (addressee != null && addressee == machine.process()) {
                        addressee.receive(new NodeEvent.KitsSeen(
                                new KitReport(files, new TreeMap<>(), MixedSystems.systemOf(world, machine.id))));
                    }
                }));
    }
}
