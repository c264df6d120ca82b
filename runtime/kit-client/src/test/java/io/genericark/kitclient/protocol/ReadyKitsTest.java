package io.genericark.kitclient.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadyKitsTest {
    private static List<KitInfo> kits(String... names) {
        return Stream.of(names)
                .map(name -> new KitDescriptor(name, "1.0", "for a test", List.of(), ActionTimeouts.DEFAULT))
                .map(descriptor -> new KitInfo(descriptor, new TreeSet<>(), "", "", List.of(), ""))
                .toList();
    }

    @Test
    void aKitIsUnknownToAKitHostOnlyIfThatNeitherHasItNorCouldLoadIt() {
        var shipped = new UnloadedKit("shipped", "1.0", "", "", "");
        var present = new FromHost.Ready(kits("kept", "gone"), List.of(), List.of(), List.of(shipped));
        var next = new FromHost.Ready(kits("kept", "shipped", "installed"), List.of(), List.of(), List.of());

        assertThat(next.kitsUnknownTo(present)).containsExactly("installed");
    }
}
