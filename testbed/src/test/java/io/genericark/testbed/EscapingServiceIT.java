package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A service that gets out of its environment, its session, its control group and its user in every way that is usual, with an
 * address, a mount and a wrapper unit. However its node loses it, nothing of that is left when the next node restores: the kit
 * itself looks, then.
 */
@org.junit.jupiter.api.Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EscapingServiceIT {
    private static final Tag SERVICE = new Tag("escaping");
    private static final Tag UNIT = new Tag("wrapped");

    private EscapingService service;
    private ScriptCluster cluster;

    /** How a node loses the right to act. */
    enum Loss {
        KILLED {
            @Override
            void of(NodeId owner, ScriptCluster cluster) {
                cluster.node(owner).kill();
            }
        },
        STOPPED {
            @Override
            void of(NodeId owner, ScriptCluster cluster) {
                cluster.node(owner).signal(Signal.STOP);
            }

            @Override
            void end(NodeId owner, ScriptCluster cluster) {
                cluster.node(owner).signal(Signal.CONT);
            }
        },
        WITHOUT_QUORUM {
            @Override
            void of(NodeId owner, ScriptCluster cluster) {
                ScriptCluster.NODES.stream()
                        .filter(node -> !node.equals(owner))
                        .forEach(node -> cluster.node(node).kill());
            }
        };

        abstract void of(NodeId owner, ScriptCluster cluster);

        void end(NodeId owner, ScriptCluster cluster) {}
    }

    @BeforeAll
    void bringInService(@TempDir Path root) throws Exception {
        Debian.need(Path.of("/usr/sbin/setcap"), "libcap2-bin");
        Debian.need(Path.of("/usr/sbin/nginx"), "nginx");
        Debian.need(Path.of("/usr/sbin/ip"), "iproute2");
        Debian.need(Path.of("/usr/bin/sudo"), "sudo");
        require(EscapingService.missing().isEmpty(), EscapingService.missing());
        Files.setPosixFilePermissions(
                root, PosixFilePermissions.fromString("rwx--x--x")); // the service has other users
        cluster = new ScriptCluster(root, "ark.scripts-dir = scripts\n");
        service = EscapingService.install(root, cluster);
        cluster.start();
        cluster.create(SERVICE, EscapingService.KIT, ScriptCluster.NODES, new TreeMap<>(), new TreeMap<>());
        cluster.create(UNIT, "systemd:" + EscapingService.UNIT, ScriptCluster.NODES, new TreeMap<>(), new TreeMap<>());
        TestCluster.accepted(cluster.anyNode(), new Command.Depend(UNIT, SERVICE));
        cluster.restore(UNIT, TestCluster.A);
    }

    @AfterAll
    void end() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
        if (service != null) {
            service.removeAll(cluster);
        }
    }

    @Test
    void nothingOfItIsLeftWhenItsNodeIsKilled() throws Exception {
        nothingOfItIsLeftWhenTheNextNodeRestores(Loss.KILLED);
    }

    @ParameterizedTest
    @EnumSource(names = "KILLED", mode = EnumSource.Mode.EXCLUDE)
    void nothingOfItIsLeftWhenTheNextNodeRestores(Loss loss) throws Exception {
        cluster.start();
        NodeId owner = owner();
        eventually().until(() -> service.traces(owner).containsAll(EscapingService.TRACES));
        long restores = service.restores();

        loss.of(owner, cluster);

        eventually().until(() -> service.traces(owner).isEmpty() || service.restores() > restores);
        if (loss == Loss.WITHOUT_QUORUM) {
            assertThat(service.restores()).as("nobody restores without quorum").isEqualTo(restores);
            cluster.start();
        }
        eventually().until(() -> service.restores() > restores);
        assertThat(service.clashes()).as(cluster::tails).isEmpty();
        loss.end(owner, cluster);
    }

    /** Waits until the unit is in service somewhere, and returns its owner. */
    private NodeId owner() {
        eventually().until(() -> {
            var state = cluster.anyNode().snapshot().state();
            var owner = state.placementOf(UNIT).owner();
            return owner != null && state.statusOf(UNIT, owner).state().inService();
        });
        try {
            return java.util.Objects.requireNonNull(
                    cluster.anyNode().snapshot().state().placementOf(UNIT).owner());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
