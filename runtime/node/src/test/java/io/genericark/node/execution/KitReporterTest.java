package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.node.NodeEvent;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KitReporterTest {
    @Test
    void reportsTheTraitsThatKitsDeclare() {
        var events = new ArrayList<NodeEvent>();
        var kits = List.of(
                kit("share", "directory", Ability.MOUNT),
                kit("scsi", "reservation", Ability.MOUNT),
                kit("volume", "id", Ability.EXCLUSIVE_DISK, Ability.LINUX_ONLY),
                kit("hotel", "reservation", Ability.QUICK_CHECK));

        new KitReporter(events::add, OperatingSystem.LINUX)
                .ready(new FromHost.Ready(kits, List.of(), List.of(), List.of()));

        assertThat(events)
                .singleElement()
                .isInstanceOfSatisfying(
                        NodeEvent.KitsSeen.class,
                        seen -> assertThat(seen.report().traits())
                                .isEqualTo(Map.of(
                                        "share", Set.of(KitTrait.MOUNT),
                                        "scsi", Set.of(KitTrait.MOUNT, KitTrait.RESERVATION),
                                        "volume", Set.of(KitTrait.EXCLUSIVE_DISK, KitTrait.LINUX_ONLY))));
    }

    private static KitInfo kit(String name, String parameter, Ability... declared) {
        var parameters = List.of(ParameterSpec.optional(parameter, ParameterType.TEXT, ""));
        return new KitInfo(
                new KitDescriptor(name, "1.0", name, parameters, ActionTimeouts.DEFAULT),
                new TreeSet<>(List.of(declared)),
                "/kits/" + name,
                "1",
                List.of(),
                "");
    }
}
