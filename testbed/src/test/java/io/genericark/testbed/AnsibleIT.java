package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The example of the Ansible role, with the {@code .rpm} on two machines. node-a is also the control machine. The tests build on each other. */
@Tag("long")
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AnsibleIT {
    private static final Pattern CHANGES = Pattern.compile("(?m)^node-. +: ok=\\d+ +changed=(\\d+) ");
    private static final String PAGE = "curl -fsS --max-time 5 http://10.0.0.10:8080/";

    @RegisterExtension
    private final InstalledCluster cluster = new InstalledCluster(List.of("node-a", "node-b"));

    @BeforeAll
    void boot(@TempDir Path store) throws Exception {
        RpmMachines.boot(
                cluster,
                "--bind=" + store + ":/mnt/ark",
                "--bind-ro=" + Machines.SCRIPTS.resolve("../../ansible").toRealPath() + ":/sources");
        cluster.on("node-a", "cp -r /sources /root/ansible");
    }

    @AfterAll
    void end() throws IOException {
        cluster.close();
    }

    private Debian.Said play(String options) throws Exception {
        return cluster.machines().run("node-a", """
                cd /root/ansible
                LC_ALL=C.UTF-8 ansible-playbook -u root -i example/inventory.ini example/site.yml \\
                  -e "ark_package=$(echo %s)" %s </dev/null
                """.formatted(RpmMachines.PACKAGE, options));
    }

    private String succeeds(String options) throws Exception {
        var said = play(options);
        assertThat(said.ok()).as(said.text()).isTrue();
        return said.text();
    }

    private String fails(String options) throws Exception {
        var said = play(options);
        assertThat(said.ok()).as(said.text()).isFalse();
        return said.text();
    }

    /** The numbers of changes in Ansible's recap, for node-a and node-b. */
    private static List<Integer> changes(String output) {
        return CHANGES.matcher(output)
                .results()
                .map(recap -> Integer.valueOf(String.valueOf(recap.group(1))))
                .toList();
    }

    @Test
    @Order(1)
    void checkModeLeavesNewMachinesAlone() throws Exception {
        assertThat(succeeds("--check")).contains("ark init would set node-a up", "ark init would set node-b up");

        cluster.onAll("test ! -e /opt/ark; test ! -e /etc/ark; test ! -e /var/cache/generic-ark");
    }

    @Test
    @Order(2)
    void someOfTheHostsDoNotBecomeACluster() throws Exception {
        assertThat(fails("--limit node-b")).contains("not all nodes take part");

        cluster.onAll("test ! -e /etc/ark/ark.conf");
    }

    @Test
    @Order(3)
    void theRoleBuildsTheClusterAndShowsNoKey() throws Exception {
        var output = succeeds("-vvv");

        cluster.awaitAllOnline();
        assertThat(cluster.on("node-b", PAGE)).matches("node-[ab]");
        cluster.onAll("rpm -q generic-ark; systemctl is-enabled ark; test ! -e /etc/ark/join.conf");
        var key = cluster.on("node-b", "grep -v '^#' /etc/ark/cluster.key | tail -n 1");
        assertThat(key).hasSizeGreaterThan(20);
        assertThat(output + cluster.onAll("journalctl --no-pager")).doesNotContain(key);
    }

    @Test
    @Order(4)
    void aSecondRunChangesNothingEvenAfterASwitchover() throws Exception {
        var other = cluster.on("node-a", PAGE).equals("node-a") ? "node-b" : "node-a";
        cluster.on("node-a", "ark switchover web --to " + other + " --yes");
        var state = "systemctl show ark --property=MainPID; pgrep -f 'server[.]py' || :; stat -c '%n %Y' /etc/ark/*";
        var before = cluster.onAll(state);

        assertThat(changes(succeeds(""))).containsExactly(0, 0);
        assertThat(changes(succeeds("--check"))).containsExactly(0, 0);

        assertThat(cluster.onAll(state)).isEqualTo(before);
        eventually().untilAsserted(() -> assertThat(cluster.on("node-a", PAGE)).isEqualTo(other));
    }

    @Test
    @Order(5)
    void checkModeShowsAChangeOfTheDefinitionAndARunMakesIt() throws Exception {
        cluster.on(
                "node-a",
                "echo 'resource create spare --kit http-echo --param port=8081' >>/root/ansible/example/cluster.ark");

        var check = succeeds("--check");
        assertThat(check).contains("spare");
        assertThat(changes(check)).containsExactly(1, 0);
        assertThat(cluster.on("node-a", "ark resource list")).doesNotContain("spare");

        assertThat(changes(succeeds(""))).containsExactly(1, 0);
        assertThat(cluster.on("node-a", "ark resource list")).contains("spare");
    }

    @Test
    @Order(6)
    void neitherAnInterruptionNorOtherSettingsAreAppliedUnasked() throws Exception {
        cluster.on("node-a", "sed -i 's/^resource start web/resource stop web/' /root/ansible/example/cluster.ark");

        assertThat(fails("")).contains("pass --yes");
        assertThat(fails("-e ark_cluster=other")).contains("this machine is set up differently");

        cluster.on("node-a", PAGE);
    }
}
