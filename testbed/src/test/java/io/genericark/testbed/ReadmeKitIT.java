package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.process.Signals;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script kit that README shows, and one without a type, on two nodes with a store. */
class ReadmeKitIT {
    private static final Tag SHOP = new Tag("shop");

    /**
     * The shop's control script. Both nodes serve at one address, so a second copy cannot start while the first one runs. A broken shop
     * exits at its first request, and so not before ark has seen it.
     */
    private static final String SHOPCTL = """
            #!/bin/sh
            cd "$(dirname "$0")"
            [ ! -e "$1-fails.$ARK_NODE" ] || { echo "cannot $1 the shop" >&2; exit 1; }
            [ ! -e "$1-lies.$ARK_NODE" ] || exit 0
            case $1 in
              start) set -- -m http.server PORT --bind HOST
                [ ! -e "broken.$ARK_NODE" ] || set -- -c 'import socket; socket.create_server(("HOST", PORT)).accept(); exit("no " + "catalogue")'
                nohup python3 "$@" >>"log.$ARK_NODE" 2>&1 & echo $! >"pid.$ARK_NODE" ;;
              stop) kill "$(cat "pid.$ARK_NODE")" && rm "pid.$ARK_NODE" ;;
            esac
            """;

    private static final String UNDECLARED_KIT = """
            function shopctl(ctx, verb) {
              const result = ctx.exec(['/opt/shop/shopctl', verb]);
              if (!result.ok) throw new Error(result.stderr);
            }
            export const restore = (ctx) => shopctl(ctx, 'start');
            export const remove = (ctx) => shopctl(ctx, 'stop');
            export const quickCheck = (ctx) => ctx.http('http://127.0.0.1:8080/').status === 200;
            """;

    private static final String SERVER = """
            #!/bin/sh
            cd "$(dirname "$0")"
            echo $$ >"pid.$ARK_NODE"
            exec python3 -m http.server PORT --bind HOST
            """;

    @TempDir
    private Path root;

    private final InetSocketAddress address = ScriptCluster.freeAddress();

    @SuppressWarnings("NullAway.Init") // set by the test
    private ScriptCluster cluster;

    @Test
    void theDaemonIsRestartedAfterACrashAndMoves() throws Exception {
        Prerequisites.requireProgram("python3", "python3");
        var readme = Files.readString(Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "README.md"));
        try (var nodes = start(readme.split("```js\n", 2)[1].split("```", 2)[0], "server", SERVER)) {
            cluster = nodes;
            ark("resource create shop --kit shop --policy check-interval=1s");
            assertThat(ark("resource start shop --on node-a"))
                    .contains("shop is in service on node-a")
                    .doesNotContain("warning");

            var first = pid(A);
            Signals.process(first, Signals.Signal.KILL);
            eventually().until(() -> pid(A) != first && isListening());
            awaitOnly(A);

            assertThat(ark("switchover shop --to node-b --yes"))
                    .contains("shop is in service on node-b")
                    .doesNotContain("warning");
            awaitOnly(B);
        }
    }

    @Test
    void theKitWithoutATypeIsRestartedOrFailsOverAfterEveryFault() throws Exception {
        Prerequisites.requireProgram("python3", "python3");
        try (var nodes = start(UNDECLARED_KIT, "shopctl", SHOPCTL)) {
            cluster = nodes;
            ark("resource create shop --kit shop --policy check-interval=1s --policy unanswered=2"
                    + " --policy restore-timeout=1h --policy remove-timeout=8s");
            assertThat(ark("resource start shop --on node-a"))
                    .contains("shop is in service on node-a")
                    .doesNotContain("warning");

            var first = pid(A);
            Signals.process(first, Signals.Signal.KILL);
            eventually().ignoreExceptions().until(() -> pid(A) != first && isListening());
            awaitOnly(A);

            ark("resource set shop --policy local-recovery=off");
            Signals.process(pid(A), Signals.Signal.KILL);
            awaitOnly(B);
            awaitAnswer(cluster.node(B), "status shop", "the check of shop passes on its former owner node-a");
            assertThat(ark("status shop")).doesNotContain("ARK3119");

            Signals.process(pid(B), Signals.Signal.STOP);
            awaitOnly(A);

            moveDespite("stop-fails", A, B);
            moveDespite("stop-lies", B, A);

            var broken = Files.createFile(root.resolve("broken." + B));
            assertThat(ark("switchover shop --to node-b --yes")).contains("no catalogue");
            Files.delete(broken);
            awaitOnly(A);

            restartByHand();
            var byHand = pid(A);
            assertThat(ark("resource restart shop --yes")).contains("shop is in service on node-a");
            assertThat(ProcFiles.isAlive(byHand)).isFalse();

            var last = pid(A);
            cluster.node(A).kill();
            cluster.awaitInService(SHOP, B);
            assertThat(ProcFiles.isAlive(last)).isFalse();
        } finally {
            endByHand();
        }
    }

    private ScriptCluster start(String kit, String name, String text) throws IOException {
        var program = Files.writeString(
                root.resolve(name),
                text.replace("PORT", Integer.toString(address.getPort())).replace("HOST", address.getHostString()));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(kit).contains("/opt/shop/" + name, "127.0.0.1:", "8080");
        var nodes = new ScriptCluster(
                root, List.of(A, B), "ark.store = \"" + Files.createDirectory(root.resolve("store")) + "\"\n");
        for (var id : List.of(A, B)) {
            Files.writeString(
                    nodes.node(id).home().resolve("scripts/shop.js"),
                    kit.replace("/opt/shop/" + name, program.toString())
                            .replace("127.0.0.1", address.getHostString())
                            .replace("8080", Integer.toString(address.getPort())));
        }
        nodes.start();
        nodes.awaitKit("shop", List.of(A, B));
        eventually().until(() -> nodes.node(B).snapshot().state().store() != null);
        return nodes;
    }

    private String ark(String command) {
        return cluster.node(B).ark(command.split(" ")).replaceAll("\\s+", " ");
    }

    private long pid(NodeId node) throws IOException {
        return Long.parseLong(Files.readString(root.resolve("pid." + node)).strip());
    }

    /** Waits until only the owner runs the shop, and clears the failures, so that the next fault has a node to fail over to. */
    private void awaitOnly(NodeId owner) throws IOException {
        cluster.awaitHealthy(SHOP, owner);
        var other = owner.equals(A) ? B : A;
        assertThat(ProcFiles.isAlive(pid(owner))).isTrue();
        assertThat(Files.exists(root.resolve("pid." + other)) && ProcFiles.isAlive(pid(other)))
                .isFalse();
        ark("resource clear shop");
    }

    private void moveDespite(String fault, NodeId from, NodeId to) throws IOException {
        var flag = Files.createFile(root.resolve(fault + "." + from));
        assertThat(ark("switchover shop --to " + to + " --yes")).contains("shop is in service on " + to, "warning: ");
        Files.delete(flag);
        awaitOnly(to);
    }

    private void restartByHand() throws IOException, InterruptedException {
        ark("resource maintenance shop on");
        var old = pid(A);
        eventually().until(() -> {
            var snapshot = cluster.node(A).snapshot();
            return snapshot.state().index()
                            >= cluster.node(B).snapshot().state().index()
                    && snapshot.node().resources().values().stream()
                            .allMatch(local -> local.running().isEmpty());
        });
        shopctl("stop");
        eventually().until(() -> !ProcFiles.isAlive(old));
        shopctl("start");
        eventually().until(this::isListening);
        ark("resource maintenance shop off");
    }

    private boolean isListening() throws IOException {
        try (var socket = new Socket(address.getHostString(), address.getPort())) {
            return socket.isConnected();
        }
    }

    private void shopctl(String verb) throws IOException, InterruptedException {
        Debian.must(List.of("env", "ARK_NODE=node-a", root.resolve("shopctl").toString(), verb));
    }

    /** Kills the server that was started by hand, which the cluster does not end. */
    private void endByHand() throws IOException {
        if (Files.exists(root.resolve("pid." + A))
                && ProcFiles.commandLine(pid(A)).contains("http.server")) {
            Signals.process(pid(A), Signals.Signal.KILL);
        }
    }
}
