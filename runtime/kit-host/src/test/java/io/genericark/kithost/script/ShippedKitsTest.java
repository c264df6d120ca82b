package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.Ability;
import io.genericark.core.kit.PushRules;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.ShippedImports;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.UnloadedKit;
import io.genericark.kithost.SampleKits;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ShippedKitsTest {
    /** Otherwise a node would report another kit after it has loaded one. */
    @Test
    void whatIsReadFromTheTextOfEachShippedKitIsWhatLoadingItShows(@TempDir Path work) {
        var children = new Children(
                work, new ProcessMarker("ARK_RUN", UUID.randomUUID().toString()));
        var shipped = new ShippedKits(SampleKits.DIRECTORY, children, Python.SYSTEM, work.resolve("copies"));
        List<UnloadedKit> loaded = new ArrayList<>();
        List<String> standalone = new ArrayList<>();
        Map<String, Set<Ability>> abilities = new HashMap<>();
        List<RefusedFile> refused = new ArrayList<>();
        var read =
                shipped.load(_ -> false, kit -> assertThat(kit).as("requested").isNull(), refused::add);
        assertThat(read).extracting(UnloadedKit::name).contains("postgresql", "redis", "filesystem");

        read.forEach(kit -> shipped.request(kit.name()));
        await().atMost(Duration.ofMinutes(5)).until(() -> isDecided(shipped));
        var left = shipped.load(
                _ -> false,
                found -> {
                    var said = found.kit().descriptor();
                    loaded.add(
                            new UnloadedKit(said.name(), said.version(), said.summary(), found.source(), found.hash()));
                    abilities.put(said.name(), found.kit().abilities());
                    if (found.kit().abilities().contains(Ability.STANDALONE_PREFLIGHT)) {
                        standalone.add(said.name());
                    }
                },
                refused::add);

        assertThat(refused).isEmpty();
        assertThat(left).isEmpty();
        assertThat(loaded).containsExactlyInAnyOrderElementsOf(read);
        assertThat(standalone).contains("filesystem", "nfs-server", "samba");
        assertThat(abilities.keySet())
                .filteredOn(kit -> Observation.ServiceType.declaredBy(abilities.getOrDefault(kit, Set.of()))
                        == Observation.ServiceType.UNDECLARED)
                .containsExactly("vsphere"); // it only fences
        assertThat(abilities.get("filesystem")).contains(Ability.MOUNT, Ability.LINUX_ONLY);
        assertThat(abilities.get("drbd")).contains(Ability.EXCLUSIVE_DISK, Ability.LINUX_ONLY);
        assertThat(List.of("postgresql", "mariadb", "redis", "nginx", "haproxy", "nfs-server", "samba"))
                .allSatisfy(kit -> assertThat(abilities.get(kit)).contains(Ability.LINUX_ONLY));
    }

    @Test
    void aHashCoversWhatTheKitImportsAndNothingElse(@TempDir Path scripts) throws IOException {
        var plain = Files.writeString(scripts.resolve("plain.py"), "import json\n");
        var kit = Files.writeString(scripts.resolve("kit.py"), "def restore(ctx):\n    from lib import first\n");
        Files.writeString(
                Files.createDirectory(scripts.resolve("lib")).resolve("first.py"), "from lib.second import x\n");
        Files.writeString(scripts.resolve("lib/second.py"), "x = 1\n");
        var before = ScriptLoader.shippedHash(kit);

        Files.writeString(scripts.resolve("lib/other.py"), "x = 1\n");
        assertThat(ScriptLoader.shippedHash(kit)).isEqualTo(before);
        Files.writeString(scripts.resolve("lib/second.py"), "x = 2\n");
        assertThat(ScriptLoader.shippedHash(kit)).isNotEqualTo(before);
        assertThat(ScriptLoader.shippedHash(plain)).isEqualTo(ContentHash.of(plain));
    }

    @Test
    void aCopyOfADatabaseKitCanBePushedAndHasRoomForChanges() throws IOException {
        for (var name : List.of("postgresql", "mariadb")) {
            var kit = SampleKits.DIRECTORY.resolve(name + ".py");
            long bytes = Files.size(kit);
            for (var helper : ShippedImports.of(kit)) {
                bytes += Files.size(helper);
            }
            assertThat(bytes).as(name).isLessThanOrEqualTo(PushRules.LARGEST_KIT - 16 * 1024);
        }
    }

    /** Whether no load is left to retry. On a busy machine, the first start of a script engine may time out. */
    private static boolean isDecided(ShippedKits shipped) {
        return shipped.load(_ -> false, _ -> {}, _ -> {}).isEmpty();
    }
}
