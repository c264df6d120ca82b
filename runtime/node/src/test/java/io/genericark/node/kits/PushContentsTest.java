package io.genericark.node.kits;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.core.Message;
import io.genericark.core.kit.PushedFile;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.node.kits.PushContents.Helpers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kit {@code pushgw} has been pushed with its helper {@code util.js}; now {@code api} is pushed. */
class PushContentsTest {
    @TempDir
    private Path root = Path.of("");

    private final List<RefusedFile> refused = new ArrayList<>();
    private Map<String, String> lastPushed = Map.of();

    @BeforeEach
    void pushTheOtherKit() throws IOException {
        write("api.js", "import './nats.json';");
        write("nats.json", "{}");
        write("pushgw.js", "import './util.js';");
        write("util.js", "");
        lastPushed = ScriptsDirectory.hashes(contents().files(root.resolve("pushgw.js"), List.of(), Helpers.OWN));
    }

    @Test
    void aKitGoesWithItsDataAndWithoutTheBrokenHelperOfAnother() throws IOException {
        breakTheHelper();

        assertThat(files(Helpers.OWN)).map(PushedFile::path).containsExactly("api.js", "nats.json");
        assertThat(harm(Helpers.OWN)).isEmpty();
    }

    @Test
    void duringAnUpgradeAllHelpersGoWithItUnlessThatBreaksAnotherKit() throws IOException {
        assertThat(files(Helpers.ALL)).map(PushedFile::path).containsExactly("api.js", "nats.json", "util.js");
        assertThat(harm(Helpers.ALL)).isEmpty();

        breakTheHelper();

        assertThat(harm(Helpers.ALL).orElseThrow()).contains("pushgw.js also uses util.js, and does not load");
    }

    @Test
    void aSharedHelperDoesNotGoWithoutTheChangesThatAnotherKitNeedsForIt() throws IOException {
        write("api.js", "import './util.js';");
        write("util.js", "export const renamed = 1;");
        assertThat(harm(Helpers.OWN))
                .as("pushgw loads as the other nodes have it")
                .isEmpty();

        write("pushgw.js", "import { renamed } from './util.js'; import './more.js';");
        write("more.js", "");

        assertThat(harm(Helpers.OWN).orElseThrow()).endsWith("Next: ark kit push api --with pushgw.js");
        assertThat(harm(Helpers.OWN, "pushgw.js")).isEmpty();
        assertThat(files(Helpers.OWN, "pushgw.js"))
                .map(PushedFile::path)
                .containsExactly("api.js", "util.js", "pushgw.js", "more.js");
    }

    private void breakTheHelper() throws IOException {
        write("util.js", "(;");
        refused.add(new RefusedFile(root.resolve("pushgw.js").toString(), "SyntaxError"));
    }

    private Optional<String> harm(Helpers which, String... more) throws IOException {
        return contents()
                .harm("api", root.resolve("api.js"), files(which, more), lastPushed)
                .map(Message::text);
    }

    private List<PushedFile> files(Helpers which, String... more) throws IOException {
        return contents().files(root.resolve("api.js"), List.of(more), which);
    }

    private PushContents contents() {
        var kits = Stream.of("api", "pushgw")
                .map(name -> new KitInfo(
                        new KitDescriptor(name, "1", "", List.of(), ActionTimeouts.DEFAULT),
                        new TreeSet<>(),
                        root.resolve(name + ".js").toString(),
                        "",
                        List.of(),
                        ""))
                .toList();
        return new PushContents(new ScriptsDirectory(root), new FromHost.Ready(kits, refused, List.of(), List.of()));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(root.resolve(name), text);
    }
}
