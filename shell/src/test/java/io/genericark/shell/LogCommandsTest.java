package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCommandsTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    @Test
    void theLogsOfAllNodesComeInOrderOfTimeAndASilentNodeIsNamed() {
        var ran = ark("logs");
        assertThat(ran.code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(ran.out().lines().map(line -> line.replaceAll("^.*?(node-.) +(\\w+) .*line (\\d).*$", "$1 $2 $3")))
                .containsExactly("node-a info 1", "node-b info 1", "node-a warn 2", "node-b warn 2");
        assertThat(ran.out()).contains("(java.io.IOException: no)").doesNotContain("at a.B.c");
        assertThat(ran.err()).isEqualTo("note: no log of node-c: node-c does not answer: Connection refused\n");
    }

    @Test
    void whatIsWantedIsChosen() {
        assertThat(ark("logs", "--node", "node-a", "--level", "warn").out().lines())
                .singleElement()
                .asString()
                .contains("node-a  warn   KitHosts: web: line 2");
        assertThat(ark("logs", "-n", "1").out().lines())
                .singleElement()
                .asString()
                .contains("node-b  warn");
        var silent = ark("logs", "--node", "node-c");
        assertThat(silent.code()).isEqualTo(Exit.UNREACHABLE.code());
        assertThat(silent.err()).isEqualTo("ark: node-c does not answer: Connection refused\n");
        assertThat(ark("logs", "--node", "node-x").code()).isEqualTo(Exit.NOT_FOUND.code());
        assertThat(ark("logs", "-n", "0").err()).startsWith("ark: --count must be from 1 to 10000");
    }

    @Test
    void aTagAddsWhatItsDaemonHasPrintedEvenIfANodeIsTooOldToTell() {
        var ran = ark("logs", "--tag", "web");

        assertThat(ran.out().lines().map(line -> line.replaceAll("^.*?(node-.) .*web: (\\w+( \\d)?).*$", "$1 $2")))
                .containsExactly(
                        "node-a line 1", "node-a listening", "node-b line 1", "node-a line 2", "node-b line 2");
        assertThat(ran.err()).doesNotContain("node-b");
        assertThat(ark("logs", "--tag", "web", "--level", "warn").out()).doesNotContain("listening");
    }

    @Test
    void eachLineIsADocument() {
        assertThat(ark("logs", "--node", "node-a", "-o", "json").out().lines())
                .first()
                .asString()
                .startsWith("{\"format\":\"ark.log/1\",\"node\":\"node-a\",\"atMillis\":1000010,\"level\":\"info\","
                        + "\"source\":\"KitHosts\",\"text\":\"web: line 1")
                .endsWith("\"trace\":\"\"}");
    }

    @Test
    void theAdviceOnTimingShowsItsEvidenceAndTheCommandThatAppliesIt() {
        var ran = ark("config", "timing", "--advise");
        assertThat(ran.code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(ran.out().lines())
                .anyMatch(line -> line.matches("node-a +2h +12 ms +1380 ms +410 ms +1410 ms at 2025-.*"))
                .anyMatch(line -> line.matches("node-b +2h +8 ms +- +- +9 ms at 2025-.*"))
                .containsSubsequence(
                        "advised: lease 2650 ms, fence 850 ms: a failover starts after 3570 ms",
                        "Not counted as delays: 1 outage of more than 10 s.",
                        "Less than a week was measured: backups and peaks of load may be missing.",
                        "Next: ark cluster set timing lease=2650ms fence=850ms");
        assertThat(ran.err()).contains("no measurements of node-c: node-c does not answer");
        assertThat(ark("config", "timing", "--advise", "-o", "json").out())
                .contains("\"neededLeaseMillis\":1660,\"limit\":\"DELAYS\"", "\"missing\":[\"node-c\"]");
    }

    @Test
    void onEc2TheAdvisedLeaseIsOneThatTheDoctorAccepts() throws IOException {
        assertThat(Ran.onEc2(dir.resolve("admin.sock"), "config", "timing", "--advise")
                        .out())
                .contains("On EC2, the lease", "Next: ark cluster set timing lease=12000ms");
    }

    @Test
    void withoutAdviceTimingShowsTheBudget() {
        assertThat(ark("config", "timing").out()).isEqualTo("250 ms + 1500 ms\n");
        var ran = ark("config", "timing", "--since", "2d");
        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err()).contains("--since needs --advise");
    }

    @Test
    void theAuditNamesWhoAskedWhichNodeForWhatAndWithWhatResult() {
        var ran = ark("history", "audit");
        assertThat(ran.code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(ran.out().lines())
                .anyMatch(line -> line.matches("2025-.* alice +node-a +done +restore web on node-a"))
                .anyMatch(line -> line.matches("2025-.* eve +node-b +not permitted +delete web: read-only access"))
                .anyMatch(line -> line.matches("2025-.* bob +- +done +failover of web .*"));
        assertThat(ran.err()).contains("node-c does not answer");
        assertThat(ark("history", "audit", "--by", "eve").out().lines()).hasSize(2);
        assertThat(ark("history", "audit", "--node", "node-a").out().lines()).hasSize(2);
        assertThat(ark("history", "audit", "--tag", "nothing").out()).isEqualTo("no requests\n");
        assertThat(ark("history", "audit", "--by", "eve", "-o", "json").out())
                .startsWith("{\"format\":\"ark.audit/1\",\"cluster\":\"demo\"")
                .contains("{\"requests\":[{\"atMillis\":1764003600500,\"by\":\"eve\",\"node\":\"node-b\","
                        + "\"request\":\"delete web\",\"result\":\"NOT_PERMITTED\",\"answer\":\"read-only access\",\"index\":0}],"
                        + "\"missing\":[{\"node\":\"node-c\",\"why\":\"");
    }
}
