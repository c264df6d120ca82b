package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.admin.Permission;
import io.genericark.demo.cluster.Waiting;
import io.genericark.manual.ServedCluster;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.ui.PageServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** {@code ark ui} on a thread of this process, in front of a {@link ServedCluster}, whose clock it has. */
final class SimulatedPage implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("https?://127\\.0\\.0\\.1:\\d+/(#\\w+)?");

    final ServedCluster cluster;
    private final StringWriter printed = new StringWriter();
    private final Thread command;

    SimulatedPage(Path directory, String steps, String... options) throws IOException {
        cluster = new ServedCluster(directory, steps);
        var words = new ArrayList<>(List.of("ui", "--port", "0"));
        words.addAll(List.of(options));
        var out = new PrintWriter(printed);
        command = Thread.ofPlatform()
                .name("ark ui")
                .start(() -> ArkCommandLine.execute(
                        new NodeAccess(cluster.socket(), cluster), Console.plain(out, out, cluster), words));
    }

    /** The newest link that the command has printed; for a service, its address. */
    URI link() {
        await().atMost(Waiting.GENEROUS)
                .untilAsserted(() -> assertThat(printed.toString()).containsPattern(ADDRESS));
        return URI.create(
                ADDRESS.matcher(printed.toString()).results().toList().getLast().group());
    }

    /** The service's link for a user who has this role. */
    URI link(Permission role) {
        return PageServer.link(link(), new NodeAccess(role.socket(cluster.socket()), cluster).issueToken());
    }

    @Override
    public void close() throws IOException {
        command.interrupt();
        await().atMost(Waiting.GENEROUS).until(() -> !command.isAlive());
        cluster.close();
    }
}
