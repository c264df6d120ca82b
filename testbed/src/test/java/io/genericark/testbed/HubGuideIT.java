package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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
import tools.jackson.databind.JsonNode;

/**
 * The commands of docs/guides/hub.md on two Debian machines and a store. The hub then goes through ten moves, drains and power cuts, while
 * its job records its runs and a client connects to the SFTP server. The steps build on each other, so look at the first one that fails.
 */
@Tag("long")
@Tag("packages")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set by install
class HubGuideIT {

    private static final Duration PRECISION = Duration.ofSeconds(2);

    // Seconds of the minute.
    private static final int DURING_A_RUN = 4;
    private static final int BETWEEN_RUNS = 40;
    private static final int JUST_BEFORE_A_RUN = 57;

    /** Makes each run last 12 s, so that a disturbance can hit it, and has it write the lines that {@link JobRuns} reads. */
    private static final String RECORD_RUNS = """
            cat >/usr/local/bin/record <<'END'
            #!/bin/bash
            for ((i = 0; i < $2; i++)); do echo "$INVOCATION_ID $HOSTNAME $(date +%s%3N) $1" >>/mnt/nas/runs; sleep 0.25; done
            END
            chmod 755 /usr/local/bin/record
            touch /mnt/nas/runs && chmod 666 /mnt/nas/runs
            mkdir /etc/systemd/system/hub-import.{service,timer}.d
            cat >/etc/systemd/system/hub-import.service.d/record.conf <<'END'
            [Service]
            ExecStartPre=/usr/local/bin/record running 48
            ExecStartPost=/usr/local/bin/record complete 1
            END
            # With this setting, systemd would repeat the runs of the other node.
            printf '[Timer]\\nPersistent=true\\n' >/etc/systemd/system/hub-import.timer.d/persistent.conf
            """;

    private static final String UPLOAD = """
            echo '%s' >order.part
            printf '%%s\\n' 'put order.part' 'rename order.part %s' |
              sftp -b - -i /mnt/nas/partner_key -P 2222 -o UserKnownHostsFile=/mnt/nas/hub_host partner@10.0.0.10
            """;

    @RegisterExtension
    private final InstalledCluster cluster = new InstalledCluster(List.of("node-a", "node-b"));

    /** For its terminal. */
    private final WeekSite site = new WeekSite(cluster);

    private final YearMonth firstMonth = YearMonth.now(ZoneOffset.UTC);
    private final Set<String> events = new LinkedHashSet<>();
    private final List<String> uploads = new ArrayList<>(List.of("order-1.csv"));
    private PageCommands guide;
    private ReceivedAlerts alerts;
    private Greetings client;
    private Path runs;
    private Instant disturbedSince;

    @BeforeAll
    void install(@TempDir Path directory) throws Exception {
        guide = PageCommands.of("guides/hub.md");
        alerts = new ReceivedAlerts(directory.resolve("alerts"));
        client = new Greetings(directory.resolve("greetings"));
        runs = Files.createDirectory(directory.resolve("nas")).resolve("runs");
        cluster.boot(
                MinimalMachines.download("database-packages"),
                "--bind=" + Files.createDirectory(directory.resolve("store")) + ":/mnt/ark",
                "--bind=" + runs.getParent() + ":/mnt/nas");
        // A bridge otherwise takes the hardware address of a port, and changes it when that machine goes off.
        site.outside("ip link set machines address 02:00:00:00:00:01");
        alerts.receive(cluster.machines());

        // Both machines share the cores of one, so they get a longer lease, and make no class-data archives.
        var install = PageCommands.of("start/install.md");
        cluster.onAll("chmod 755 /mnt/nas; dpkg-statoverride --add root root 644 /opt/ark/make-archives; cd /packages\n"
                + install.between("### 2. The package", "### 3. The cluster").commands());
        site.type(
                "node-a",
                install.between("### 3. The cluster", "### 4. A service")
                        .commands()
                        .replace("--cluster office", "--cluster office --timing wan"));
        cluster.onAll("echo 'destinations = [{ type = webhook, url = \"http://%s:8000/\" }]' >/etc/ark/alerts.conf"
                .formatted(WeekSite.OUTSIDE));
    }

    @AfterAll
    void end() throws IOException {
        cluster.close();
    }

    @Test
    @Order(1)
    void theGuideBuildsAHubThatLoadsAFileAndMoves() throws Exception {
        // The mirror of the machines lacks PostgreSQL, so apt is also given its files.
        cluster.onAll("export DEBIAN_FRONTEND=noninteractive\n{\n"
                + guide.between("## 1. ", "## 2. ")
                        .commands()
                        .replace("apt-get install", "apt-get install /database-packages/*.deb")
                + "} </dev/null\n" + RECORD_RUNS);
        site.type("node-a", guide.between("## 2. ", "## 3. ").commands());
        site.type("node-a", guide.between("## 3. ", "## 4. ").commands());

        assertThat(site.type("node-a", guide.between("## 4. ", "\nNext, ").commands()))
                .containsPattern("order-1.csv +\\| 4711 +\\| +3");
        assertThat(site.owner("sftp")).isEqualTo("node-b");
        cluster.on("node-a", "cp ~/partner_key ~/hub_host /mnt/nas/");
    }

    @Test
    @Order(2)
    void aFailedRunIsAnAlertAndMovesNothing() throws Exception {
        client.start(cluster.machines(), "10.0.0.10", 2222);
        var uploaded = Instant.now();
        site.type("node-a", UPLOAD.formatted("4711,many", "wrong.csv"));
        site.await("node-b", "systemctl is-failed hub-import");
        site.type("node-b", "rm /srv/spool/in/wrong.csv");

        eventually()
                .untilAsserted(() -> assertThat(alerts.lines())
                        .anyMatch(line -> line.contains("a run of hub-import.service has failed")));

        assertThat(site.owner("import")).isEqualTo("node-b");
        assertThat(client.outages()).isEmpty();
        awaitRunSince(uploaded);
    }

    @Test
    @Order(3)
    void theHubGoesThroughTenMovesDrainsAndPowerCuts() throws Exception {
        disturbedSince = Instant.now();
        disturb(BETWEEN_RUNS, this::switchOver);
        disturb(DURING_A_RUN, this::switchOver);
        disturb(JUST_BEFORE_A_RUN, this::cutPower);
        disturb(JUST_BEFORE_A_RUN, owner -> drain(owner, ""));
        disturb(BETWEEN_RUNS, this::cutPower);
        disturb(DURING_A_RUN, owner -> drain(owner, ""));
        disturb(JUST_BEFORE_A_RUN, this::switchOver);
        disturb(DURING_A_RUN, this::cutPower);
        disturb(DURING_A_RUN, owner -> drain(owner, "--force"));
        disturb(JUST_BEFORE_A_RUN, this::cutPower);
        awaitRunSince(Instant.now());

        assertThat(cluster.on(site.owner("pg"), "cd /; runuser -u partner -- psql -At hub -c 'select file from orders'")
                        .lines())
                .containsExactlyInAnyOrderElementsOf(uploads);
    }

    @Test
    @Order(4)
    void noRunOverlapsOrIsRepeatedAndEachMissingOneIsReported() throws IOException {
        var recorded = JobRuns.read(runs);
        recorded.runs().forEach(System.out::println);
        alerts.lines().forEach(System.out::println);

        recorded.assertNoneOverlapsOrIsRepeated();
        assertThat(recorded.missingSince(disturbedSince))
                .as("the missing runs, and the events %s", events)
                .isNotEmpty()
                .allMatch(due -> JobRuns.isReported(due, events), "is reported");
    }

    @Test
    @Order(5)
    void eachOutageInTheReportContainsThatOfTheClient() throws Exception {
        var seen = client.outages();
        seen.forEach(System.out::println);
        assertThat(seen).hasSizeGreaterThanOrEqualTo(10);
        for (var node : List.of("node-a", "node-b")) {
            var reports = new ArrayList<JsonNode>();
            for (var month : Stream.of(firstMonth, YearMonth.now(ZoneOffset.UTC))
                    .distinct()
                    .toList()) {
                site.type(node, "ark history report --month " + month);
                reports.add(site.json(node, "ark history report --month " + month));
            }
            var reported =
                    ReportedOutages.of("sftp", reports).since(disturbedSince).periods();
            reported.forEach(System.out::println);

            assertThat(seen)
                    .as("the client's outages, and the report of %s: %s", node, reported)
                    .allMatch(outage -> reported.stream().anyMatch(period -> contains(period, outage)));
            assertThat(reported)
                    .as("the report of %s, and the client's outages: %s", node, seen)
                    .allMatch(period -> seen.stream().anyMatch(outage -> contains(period, outage)));
        }
    }

    private static boolean contains(ReportedOutages.Period period, Greetings.Outage outage) {
        return !outage.from().isBefore(period.from().minus(PRECISION))
                && !outage.until().isAfter(period.until().plus(PRECISION));
    }

    /** Uploads a file, disturbs the owner at this second of a minute, and waits until the hub could fail over again. */
    private void disturb(int second, InstalledCluster.Disturbance disturbance) throws Exception {
        var owner = site.owner("import");
        uploads.add("order-" + (uploads.size() + 1) + ".csv");
        site.type(owner, UPLOAD.formatted("4711,1", uploads.getLast()));
        var moment = Instant.now()
                .minusSeconds(second)
                .truncatedTo(ChronoUnit.MINUTES)
                .plusSeconds(60L + second);
        eventually().until(() -> Instant.now().isAfter(moment));

        disturbance.on(owner);

        awaitHubOn(other(owner));
        site.await("node-a", "[ $(ark data | grep -cE '^pg +node-. +current') = 2 ]");
        site.json(other(owner), "ark history events import")
                .get("events")
                .forEach(event -> events.add(event.get("text").asString()));
    }

    private void switchOver(String owner) throws IOException, InterruptedException {
        site.type(owner, "ark switchover hub --yes");
    }

    private void drain(String owner, String option) throws IOException, InterruptedException {
        site.type(owner, "ark node drain " + owner + " --yes " + option);
        awaitHubOn(other(owner));
        site.type(owner, "ark node resume " + owner);
    }

    private void cutPower(String owner) throws IOException {
        System.out.println(Instant.now() + " " + owner + " loses its power");
        cluster.machines().unplug(owner);
        awaitHubOn(other(owner));
        cluster.machines().on(owner);
        cluster.awaitAllOnline();
    }

    private void awaitHubOn(String node) {
        site.await(node, "systemctl is-active hub-sftp.service; systemctl is-active hub-import.timer");
        client.awaitNext();
    }

    private void awaitRunSince(Instant time) {
        eventually().alias("a complete run").until(() -> JobRuns.read(runs).hasCompletedSince(time));
    }

    private static String other(String node) {
        return node.equals("node-a") ? "node-b" : "node-a";
    }
}
