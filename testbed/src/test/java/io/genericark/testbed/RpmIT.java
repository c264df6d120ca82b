package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The life of the {@code .rpm} on two machines and a store, while a client is served. The tests build on each other. */
@Tag("long")
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RpmIT {
    private static final String INSTALL = "rpm --upgrade " + RpmMachines.PACKAGE;

    /** Builds a previous package: this one and its scripts with a lower version, and another name for a jar. */
    private static final String MAKE_PREVIOUS = """
            cd /previous
            package=$(echo /packages/generic-ark-*.x86_64.rpm)
            mkdir files
            rpm2archive --nocompression - <"$package" | tar -x -C files
            mv files/opt/ark/plugins/ip-address-*.jar files/opt/ark/plugins/ip-address-0.0.1.jar
            rm -r files/usr/share
            rpm -qp "$package" --queryformat 'Name: generic-ark
            Version: 0.0.1
            Release: 1
            Summary: the previous version
            License: none
            AutoReqProv: no
            %%description
            %%pre\\n%{PREIN}
            %%post\\n%{POSTIN}
            %%preun\\n%{PREUN}
            %%postun\\n%{POSTUN}
            %%posttrans\\n%{POSTTRANS}
            %%files
            /etc/ark
            %%config(noreplace) /etc/needrestart/conf.d/generic-ark.conf
            /opt/ark
            /usr/lib/systemd/system/*
            /usr/sbin/ark
            /var/lib/ark
            ' >previous.spec
            rpmbuild --quiet -bb --buildroot "$PWD/files" --define "_topdir $PWD/build" --define '_binary_payload w0.ufdio' \\
              --define '_build_id_links none' previous.spec
            mv build/RPMS/x86_64/generic-ark-0.0.1-1.x86_64.rpm previous.rpm
            """;

    @RegisterExtension
    private final InstalledCluster cluster = new InstalledCluster(List.of("node-a", "node-b"));

    @BeforeAll
    void installThePreviousPackage(@TempDir Path directory) throws Exception {
        RpmMachines.boot(
                cluster,
                "--bind=" + Files.createDirectory(directory.resolve("previous")) + ":/previous",
                "--bind=" + Files.createDirectory(directory.resolve("store")) + ":/mnt/ark");
        // Unlike dnf, rpm does not install what a package recommends.
        cluster.onAll(MinimalMachines.INSTALL_SSH_AND_CURL + "dnf install -y iputils");
        cluster.on("node-a", MAKE_PREVIOUS);
        assertThat(cluster.onAll("rpm --install /previous/previous.rpm")).contains("Next: ark init");
        cluster.on(
                "node-a",
                PageCommands.of("start/install.md")
                        .between("### 3. The cluster", "### 4. A service")
                        .commands());
        cluster.serve();
        cluster.watch(Duration.ofMillis(50), directory.resolve("answers"));
    }

    @AfterAll
    void end() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void awaitHealth() {
        cluster.awaitAllOnline();
        eventually()
                .untilAsserted(
                        () -> assertThat(cluster.on("node-b", "ark status")).containsPattern("web .*ISP"));
    }

    @Test
    @Order(1)
    void bothMachinesAreUpgradedAtOnceWhileTheServiceRuns() throws Exception {
        var served = cluster.observe("rpm: upgrade of both machines at once", owner -> {
            var before = cluster.servicePid(owner);
            assertThat(cluster.onAll(INSTALL))
                    .contains("node-a is now online", "node-b is now online")
                    .doesNotContain("scriptlet failed");
            awaitHealth();
            assertThat(cluster.servicePid(owner)).isEqualTo(before);
        });

        assertThat(served).hasSize(1);
        assertThat(cluster.onAll("rpm -q generic-ark; ls /opt/ark/plugins /var/lib/ark/upgrade /usr/bin/ark"))
                .doesNotContain("0.0.1", "ark.service");
    }

    @Test
    @Order(2)
    void theInstalledFilesAreThoseOfThePackageAndGetClassDataArchives() throws Exception {
        cluster.awaitArchives("node-a");
        assertThat(cluster.onAll("rpm --verify generic-ark")).isBlank();
    }

    @Test
    @Order(3)
    void aRemovalMovesTheServiceAndKeepsTheDataForTheNextInstallation() throws Exception {
        var served = cluster.observe("rpm: removal", owner -> {
            assertThat(cluster.on(owner, "rpm --erase generic-ark")).doesNotContain("scriptlet failed");
            eventually().until(() -> !cluster.client().awaitAnswer().equals(owner));
        });
        assertThat(served).hasSize(2);
        var node = served.getFirst();

        assertThat(cluster.on(node, "find /opt /usr/bin /usr/sbin /usr/lib/systemd -name ark -o -name ark.service"))
                .isBlank();
        cluster.on(node, "test -s /etc/ark/cluster.key; test -x /var/lib/ark/scripts/hello/restore");

        assertThat(cluster.on(node, INSTALL)).doesNotContain("Next: ark init");
        cluster.awaitAllOnline();
        assertThat(cluster.on(node, "systemctl is-enabled ark")).isEqualTo("enabled");
    }
}
