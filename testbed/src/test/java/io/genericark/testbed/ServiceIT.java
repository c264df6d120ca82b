package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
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
import tools.jackson.databind.ObjectMapper;

/** The life of the Debian package and its service on three machines, while a client is served: from an upgrade to the purge. */
@Tag("long")
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServiceIT {

    @RegisterExtension
    private final InstalledCluster cluster = new InstalledCluster(InstalledCluster.THREE);

    @BeforeAll
    void installThePreviousPackage(@TempDir Path directory) throws Exception {
        cluster.bootWithPrevious(directory, Optional.empty());
        assertThat(cluster.machines().run("node-a", "ark status").text()).contains("Next: ark init");
        cluster.on("node-a", InstalledCluster.commandsForThreeNodes());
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
                        () -> assertThat(cluster.on("node-c", "ark status")).containsPattern("web .*ISP"));
    }

    @Test
    @Order(1)
    void allMachinesAreUpgradedAtOnceWhileTheServiceRuns() throws Exception {
        assertUninterrupted(
                "upgrade of all machines at once",
                _ -> assertThat(cluster.onAll(InstalledCluster.INSTALL))
                        .contains(
                                "waiting: without",
                                "node-a is now online",
                                "node-b is now online",
                                "node-c is now online"));

        assertThat(cluster.onAll("ls /opt/ark/plugins /var/lib/ark/upgrade")).doesNotContain("0.0.1", "ark.service");
        assertThat(cluster.on("node-b", "ark kit list")).contains("hello");
        assertThat(cluster.on("node-b", "ark node list")).containsPattern("node-a +online +voter +\\d+\\.\\d+");
    }

    @Test
    void theNodeMakesTheClassDataArchivesThatItNeedsAndStartsFromThem() throws Exception {
        cluster.awaitArchives("node-a");
        var withShellKitsOnly = cluster.on("node-a", """
                /opt/ark/make-archives /opt/ark /opt/ark/java kit-host-small
                du -s --apparent-size --block-size=1MB --exclude=kit-host.jsa /opt/ark | cut -f1
                """);
        assertThat(Long.parseLong(withShellKitsOnly)).isLessThanOrEqualTo(540);

        cluster.on("node-a", "/opt/ark/systemd/restart");

        cluster.assertArchivesAreUsed("node-a");
        assertThat(cluster.on("node-a", "ARK_JVM_ARGS=-Xlog:class+load ark version | grep 'ArkMain source'"))
                .contains("shared objects file");
    }

    @Test
    void thePackageInstallsManualPagesAndCompletionAndAnyUserFindsArk() throws Exception {
        // these machines do not unpack manual pages
        assertThat(cluster.on("node-a", "dpkg-deb --contents /packages/generic-ark_*_amd64.deb | grep usr/share/man"))
                .contains("man/man8/ark.8.gz", "man/man8/ark-resource.8.gz", "man/ja/man8/ark.8.gz");
        // on a busy machine, Tab gives up
        eventually().untilAsserted(() -> assertThat(cluster.on("node-a", """
                source /usr/share/bash-completion/completions/ark
                COMP_LINE='ark resource create x --kit systemd:ss' COMP_POINT=99
                _ark ark ss
                echo "${COMPREPLY[@]}"
                """)).contains("ssh.service"));
        assertThat(cluster.on("node-a", "cd /; runuser -u nobody -- env PATH=/usr/bin:/bin ark help"))
                .contains("ark switchover TAG");
    }

    @Test
    void theShellSpeaksOfThisMachine() throws Exception {
        assertThat(cluster.on("node-c", "ark config show"))
                .contains("ark.node.name = node-c", "ark.scripts-dir = /var/lib/ark/scripts");
        assertThat(cluster.on("node-c", "ark config check -o json || [ $? = 3 ]"))
                .contains("\"file\":\"/etc/ark/ark.conf\"", "\"changed\":[]");
        assertThat(cluster.machines().run("node-c", "ark move web node-c").text())
                .contains("Did you mean: ark switchover web node-c?");
        assertThat(cluster.on("node-c", "ark status web -o json || [ $? = 3 ]"))
                .doesNotContainPattern("\"epoch\":\\d{10}");
        var owner = cluster.client().awaitAnswer();
        assertThat(cluster.onAll("ark resource check web --node " + owner).lines())
                .filteredOn(line -> line.startsWith("web on " + owner + ": HEALTHY"))
                .hasSize(3);
    }

    @Test
    void thePageRunsAsAServiceWithTlsAndRestartsWithItsNode(@TempDir Path directory) throws Exception {
        var address = cluster.address("node-c");
        var certificate = PageCertificate.make(directory, address);
        cluster.onAll("cat >/tmp/ui.crt <<'END'\n" + Files.readString(certificate.file()) + "END");
        cluster.on("node-c", """
                cp /tmp/ui.crt /etc/ark/ui.crt
                install -m 600 /dev/stdin /etc/ark/ui.key <<'END'
                %sEND
                echo 'ARK_UI_OPTIONS=--listen 0.0.0.0 --name %s --tls-cert /etc/ark/ui.crt --tls-key /etc/ark/ui.key' >/etc/ark/ui.env
                systemctl enable --now ark-ui
                """.formatted(Files.readString(certificate.key()), address));
        try {
            var key = logInToThePage();
            assertThat(askThePage(key, "overview", "")).contains("\"permission\":\"CHANGE\"", "\"tag\":\"web\"");
            assertThat(askThePage(key, "plan", "{\"action\":\"restart\",\"tag\":\"web\",\"reason\":\"\"}"))
                    .contains("ark resource restart web");

            cluster.on("node-c", "systemctl restart ark");

            eventually()
                    .untilAsserted(
                            () -> assertThat(askThePage(key, "overview", "")).contains("Your session has ended"));
            assertThat(askThePage(logInToThePage(), "overview", "")).contains("\"tag\":\"web\"");
        } finally {
            cluster.on("node-c", "systemctl disable --now ark-ui; rm /etc/ark/ui.*");
        }
    }

    /** Returns the key of the session. */
    private String logInToThePage() throws Exception {
        var link = eventually()
                .until(() -> cluster.machines().run("node-c", "ark ui --link"), Debian.Said::ok)
                .text()
                .strip();
        assertThat(link).startsWith("https://" + cluster.address("node-c") + ":7780/#");
        var session =
                askThePage("", "session", "{\"token\":\"" + URI.create(link).getFragment() + "\"}");
        return new ObjectMapper().readTree(session).required("key").asString();
    }

    /** Asks node-c's page from another machine, as a browser does. A request with a body is a POST. */
    private String askThePage(String key, String path, String body) throws Exception {
        var page = "https://" + cluster.address("node-c") + ":7780";
        var curl =
                "curl -sS --cacert /tmp/ui.crt -b /tmp/cookies -c /tmp/cookies -H 'Origin: %s' -H 'X-Ark-Key: %s' %s %s/api/%s"
                        .formatted(page, key, body.isEmpty() ? "" : "-d '" + body + "'", page, path);
        return cluster.machines().run("node-a", curl).text();
    }

    @Test
    void aRestartUnderLoadLeavesTheServiceRunning() throws Exception {
        assertUninterrupted("systemctl restart ark, all cores busy", owner -> {
            var before = process(owner, "AgentMain");
            cluster.on(owner, """
                    trap 'kill $(jobs -p)' EXIT
                    for i in $(seq "$(nproc)"); do timeout 300 sh -c 'while :; do :; done' & done
                    systemctl restart ark
                    """);
            assertThat(process(owner, "AgentMain")).isNotEqualTo(before);
        });
    }

    @Test
    void nodesThatAreRestartedAtOnceTakeTurns() throws Exception {
        assertUninterrupted(
                "systemctl restart ark on all machines at once", _ -> cluster.onAll("systemctl restart ark"));
    }

    @Test
    void theScriptRestartRefusesWhileAnotherNodeIsAway() throws Exception {
        assertUninterrupted("/opt/ark/systemd/restart", owner -> {
            var away = owner.equals("node-c") ? "node-b" : "node-c";
            var before = process(owner, "AgentMain");
            cluster.on(away, "systemctl stop ark");
            assertThat(cluster.machines()
                            .run(owner, "/opt/ark/systemd/restart 5s")
                            .text())
                    .contains("keeps running. Next: repeat the restart");
            assertThat(process(owner, "AgentMain")).isEqualTo(before);

            cluster.on(away, "systemctl start ark");
            cluster.on(owner, "/opt/ark/systemd/restart");
            assertThat(process(owner, "AgentMain")).isNotEqualTo(before);
            cluster.on(owner, "cmp /opt/ark/systemd/needrestart.conf /etc/needrestart/conf.d/generic-ark.conf");
        });
    }

    @Test
    void aTypoStopsNothingAndAStartByHandEndsTheMaintenanceOfAFailedRestart() throws Exception {
        assertUninterrupted("a restart that fails", owner -> {
            var before = process(owner, "AgentMain");
            cluster.on(owner, "echo 'ark.metrics.listen = 10.0.0.11:9405' >>/etc/ark/ark.conf");
            var refusal =
                    cluster.machines().run(owner, "/opt/ark/systemd/restart").text();
            cluster.on(owner, "sed -i '$d' /etc/ark/ark.conf");
            assertThat(refusal).contains("nothing was restarted");
            assertThat(process(owner, "AgentMain")).isEqualTo(before);

            cluster.on(owner, """
                    mkdir -p /etc/systemd/system/ark.service.d
                    printf '[Service]\\nExecStartPre=/bin/false\\nRestart=no\\n' >/etc/systemd/system/ark.service.d/broken.conf
                    systemctl daemon-reload
                    """);
            var failure =
                    cluster.machines().run(owner, "/opt/ark/systemd/restart").text();
            cluster.on(owner, """
                    rm /etc/systemd/system/ark.service.d/broken.conf
                    systemctl daemon-reload
                    systemctl start ark
                    """);
            assertThat(failure).contains("ark.service does not start");
        });
    }

    @Test
    void aStopMovesTheService() throws Exception {
        assertMoves("systemctl stop ark", owner -> {
            cluster.on(owner, "systemctl stop ark");
            assertThat(cluster.machines().run(owner, "ark status").text()).contains("Next: systemctl start ark");
        });
        cluster.onAll("systemctl start ark");
    }

    @Test
    void theServiceFailsOverWhenItsMachineLosesPower() throws Exception {
        cluster.machines().on(assertMoves("power loss", cluster.machines()::unplug));
    }

    @Test
    void theServiceStartsAgainAfterItsNodeWasKilled() throws Exception {
        assertRestarted("kill -9 of the node", owner -> kill(owner, "AgentMain"));
    }

    @Test
    void aKilledServiceIsStartedAgain() throws Exception {
        assertRestarted("kill -9 of the service", owner -> cluster.on(owner, "kill -9 " + cluster.servicePid(owner)));
        cluster.on("node-c", "ark resource clear web");
    }

    @Test
    void theServiceStartsAgainAfterItsGuardWasKilled() throws Exception {
        assertRestarted("kill -9 of the guard", owner -> kill(owner, "GuardMain"));
    }

    @Test
    void theUnitStopsTheServiceWhenAllProcessesOfItsNodeAreKilledAtOnce() throws Exception {
        assertRestarted("kill -9 of node, guard and kit-host", owner -> cluster.on(owner, "kill -9 $(pgrep -x java)"));
    }

    @Test
    void theServiceOutlivesItsKitHost() throws Exception {
        assertUninterrupted("kill -9 of the kit-host", owner -> kill(owner, "KitHostMain"));
    }

    @Test
    void aRestartKeepsTheMaintenanceOfAnOperatorAndAUnitThatWouldKillTheGuardIsReported() throws Exception {
        var idle = cluster.client().awaitAnswer().equals("node-c") ? "node-b" : "node-c";
        cluster.on(idle, """
                mkdir -p /etc/systemd/system/ark.service.d
                printf '[Service]\\nKillMode=mixed\\n' >/etc/systemd/system/ark.service.d/mixed.conf
                systemctl daemon-reload
                ark node maintenance "$(hostname)" on
                systemctl restart ark
                """);

        eventually()
                .untilAsserted(() -> assertThat(
                                cluster.machines().run("node-a", "ark status").text())
                        .containsPattern(idle + " +maintenance")
                        .containsIgnoringWhitespaces("systemd would kill the guard"));
        cluster.on(idle, """
                rm -r /etc/systemd/system/ark.service.d
                systemctl daemon-reload
                ark node maintenance "$(hostname)" off
                systemctl restart ark
                """);
    }

    @Test
    void ofTwoMachinesThatRebootTheSecondWaitsUntilTheFirstIsBack() throws Exception {
        cluster.on("node-b", "ark switchover web --to node-b --yes");
        cluster.client().awaitAnswerOf("node-b");

        assertMoves("reboot of two machines at once", _ -> {
            cluster.machines().run("node-a", "systemctl reboot");
            cluster.machines().run("node-b", "systemctl reboot");
            awaitStopped("node-a");
            eventually()
                    .untilAsserted(() -> assertThat(cluster.on("node-b", "systemctl show ark --property=StatusText"))
                            .contains("node-a is stopped"));
            assertThat(cluster.client().awaitAnswer()).isEqualTo("node-b");
            powerOn("node-a");
            awaitStopped("node-b");
        });
        powerOn("node-b");
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aRemovedNodeStaysStoppedAndCanBeAddedAgain() throws Exception {
        cluster.on("node-a", "ark node remove node-c --yes --timeout 4m");

        eventually()
                .untilAsserted(() -> assertThat(cluster.on("node-c", "systemctl show ark --property=ActiveState"))
                        .contains("ActiveState=inactive"));
        assertThat(cluster.machines().run("node-a", "ark status").text()).doesNotContain("ARK1311");

        cluster.on("node-c", "rm -r /var/lib/ark; systemctl start --no-block ark");
        cluster.on("node-a", "ark node add node-c 10.0.0.13 --timeout 4m; ark resource extend web node-c:3");
        cluster.awaitAllOnline();
        cluster.on("node-c", "systemctl restart ark");
        cluster.awaitAllOnline();
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void removeKeepsTheDataAndPurgeDoesNot() throws Exception {
        var node = assertMoves("apt remove", owner -> cluster.on(owner, "apt-get remove -y generic-ark"));
        cluster.on(node, "[ ! -e /opt/ark ]; [ -x /var/lib/ark/scripts/hello/restore ]");
        cluster.on(node, InstalledCluster.INSTALL);
        cluster.awaitAllOnline();

        cluster.on(node, "apt-get purge -y generic-ark");
        assertThat(
                        cluster.on(
                                node,
                                "find /opt /etc /var/lib /run /usr/sbin /usr/bin /usr/share -name ark -o -name ark.service 2>/dev/null || :"))
                .isBlank();
    }

    /** Asserts that the same process serves after the disturbance, and is protected. */
    private void assertUninterrupted(String what, InstalledCluster.Disturbance disturbance) throws Exception {
        var served = cluster.observe(what, owner -> {
            var before = cluster.servicePid(owner);
            disturbance.on(owner);
            awaitHealth();
            assertThat(cluster.servicePid(owner)).isEqualTo(before);
        });
        assertThat(served).hasSize(1);
    }

    /** Asserts that another process serves after the disturbance, on any node. */
    private void assertRestarted(String what, InstalledCluster.Disturbance disturbance) throws Exception {
        cluster.observe(what, owner -> {
            var before = owner + " " + cluster.servicePid(owner);
            disturbance.on(owner);
            eventually().until(() -> {
                var now = cluster.client().awaitAnswer();
                return !before.equals(now + " " + cluster.servicePid(now));
            });
            awaitHealth();
        });
    }

    /** Returns the former owner. */
    private String assertMoves(String what, InstalledCluster.Disturbance disturbance) throws Exception {
        var served = cluster.observe(what, owner -> {
            disturbance.on(owner);
            eventually().until(() -> !cluster.client().awaitAnswer().equals(owner));
        });
        assertThat(served).hasSize(2);
        return served.getFirst();
    }

    /** Returns when the process has been replaced. */
    private void kill(String node, String mainClass) throws Exception {
        var pid = process(node, mainClass);
        cluster.on(node, "kill -9 " + pid);
        eventually().untilAsserted(() -> assertThat(process(node, mainClass)).isNotEqualTo(pid));
    }

    private String process(String node, String mainClass) throws Exception {
        return cluster.on(node, "pgrep -f 'io[.]genericark[.].*[.]" + mainClass + "'");
    }

    /** A container that reboots ends instead. */
    private void powerOn(String node) throws IOException {
        cluster.machines().unplug(node);
        cluster.machines().on(node);
    }

    private void awaitStopped(String node) {
        eventually()
                .untilAsserted(
                        () -> assertThat(cluster.on("node-c", "ark node list")).containsPattern(node + " +stopped"));
    }
}
