package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.ResourceState;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An address and its service on real nodes, when all programs of the owner stand still but its kernel still answers for the address. */
@org.junit.jupiter.api.Tag("long")
class FrozenOwnerIT {
    private static final Tag WEB = new Tag("web");
    private static final String VIP = "10.0.0.10";
    private static final String WARNING = "node-a is lost, but its kernel still answers for " + VIP;

    private NamespaceCluster cluster;

    @BeforeEach
    void serveOnNodeA(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws Exception {
        cluster = new NamespaceCluster(root);
        Debian.need(Path.of("/usr/bin/arping"), "iputils-arping");
        Debian.need(Path.of("/usr/bin/curl"), "curl");
        cluster.start();
        cluster.node(A).arkFile(Files.writeString(root.resolve("web.ark"), """
                resource create vip --kit ip-address --param ip=%1$s
                resource create web --kit http-echo --param address=%1$s --param port=8080
                resource depend web vip
                resource start web
                """.formatted(VIP)));
        awaitClientServedBy(A);
    }

    @AfterEach
    void end() throws IOException {
        if (cluster != null) { // null if the machine cannot run the test
            cluster.close();
        }
    }

    @Test
    void theFirstRestoreTakesTheAddressFromTheOldOwnerButNoneFromAStranger() throws Exception {
        cluster.signalAll(A, Signal.STOP);

        assertFirstRestoreSucceedsOn(B);
        awaitClientServedBy(B);
        awaitAnswer(cluster.node(C), "resource show vip", WARNING);

        assertTheAddressOfAStrangerIsRefused();

        var kitHost = cluster.node(B).kitHost().orElseThrow();
        Signals.process(kitHost, Signal.KILL);
        eventually().until(() -> !ProcFiles.isAlive(kitHost) && !isAnnouncedByAProgram(B));
        onClient("ip neigh replace " + VIP + " lladdr 02:00:00:00:00:99 dev switch nud stale");
        eventually().until(() -> !onClient("ip neigh show " + VIP).contains("02:00:00:00:00:99"));

        cluster.node(C).ark("switchover", "web", "--to", C.value(), "--yes");
        assertFirstRestoreSucceedsOn(C);
        awaitClientServedBy(C);
        awaitAnswer(cluster.node(C), "resource show vip", WARNING);

        cluster.signalAll(A, Signal.CONT);
        eventually().until(() -> !cluster.node(C).ark("resource", "show", "vip").contains(WARNING));
        cluster.run(A, "root", "! ip addr show | grep -F " + VIP + "/");
        awaitClientServedBy(C);
    }

    private void assertTheAddressOfAStrangerIsRefused() throws IOException, InterruptedException {
        cluster.node(B).ark("resource", "create", "taken", "--kit", "ip-address", "ip=" + NamespaceCluster.CLIENT);
        var said = cluster.node(B).ark("resource", "start", "taken");

        assertThat(said).contains("has it already");
        cluster.run(B, "root", "! ip addr show | grep -F " + NamespaceCluster.CLIENT + "/");
        cluster.node(B).ark("resource", "stop", "taken", "--yes");
    }

    private void assertFirstRestoreSucceedsOn(NodeId node) throws IOException {
        var owner = cluster.node(node);
        eventually().until(() -> {
            var state = owner.snapshot().state();
            return state.statusOf(WEB, node).state() == ResourceState.ISP
                    || state.placementOf(WEB).failedOn().containsKey(node);
        });
        assertThat(owner.log().lines()).noneMatch(line -> line.contains("restore of vip failed"));
        assertThat(owner.snapshot().state().placementOf(WEB).owner()).isEqualTo(node);
    }

    /** The announcements of a restore outlive their kit-host by a few seconds. */
    private boolean isAnnouncedByAProgram(NodeId node) {
        return cluster.node(node).marked().stream()
                .anyMatch(pid -> ProcFiles.commandLine(pid).contains("arping"));
    }

    private void awaitClientServedBy(NodeId node) {
        eventually()
                .until(() -> onClient("curl --noproxy * --silent --max-time 1 http://" + VIP + ":8080/")
                        .contains(node.value()));
    }

    private String onClient(String words) throws IOException, InterruptedException {
        return Debian.must(cluster.onClient(words.split(" ")));
    }
}
