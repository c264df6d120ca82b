package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminRequest;
import io.genericark.shell.session.Console.Person;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryCommandTest {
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
    void eachOperationIsALineWithItsIdAndWhoAskedForIt() {
        var ran = ark("history");
        assertThat(ran.code()).isZero();
        assertThat(ran.out().lines())
                .anyMatch(line -> line.matches("5 +2025-.* 2\\.35s +alice +restore of web on node-a: in service"))
                .anyMatch(line -> line.matches("7 .* bob +node-a was lost"))
                .anyMatch(line -> line.matches("8 .* bob +failover of web from node-a to node-b: in service"));
        assertThat(cluster.askedForHistory).isEqualTo(new AdminRequest.Operations("", "", 0, 20));
    }

    @Test
    void anIdShowsTheStepsWithTheirTime() {
        var ran = ark("history", "8");
        assertThat(ran.code()).isZero();
        assertThat(ran.out())
                .contains("8: failover of web from node-a to node-b: in service\n", ", took 12.3s, asked by bob\n")
                .contains(
                        "+2.040  ARK1104 ! node-a is suspected by node-b",
                        "+12.250  ARK2106   web is in service on node-b, epoch 2\n");
    }

    @Test
    void textOfUsersMovesNoCursor() {
        assertThat(ark("history", "11").out())
                .contains("requested: new disk [2J no operations (by alice)\n")
                .doesNotContain("\u001b");
        assertThat(ark("history").out()).doesNotContain("\u001b");
    }

    @Test
    void whatIsWantedIsAskedOfTheNode() {
        assertThat(ark("history", "--tag", "web", "--node", "node-b", "--since", "10s", "-n", "30")
                        .code())
                .isZero();
        assertThat(cluster.askedForHistory).isEqualTo(new AdminRequest.Operations("web", "node-b", 1_090_000, 30));
    }

    @Test
    void jsonHasTheFieldsOfItsDocumentation() {
        assertThat(ark("history", "-o", "json").out())
                .startsWith("{\"format\":\"ark.history/1\",\"cluster\":\"demo\",\"node\":\"node-b\",\"quorum\":\"yes\","
                        + "\"history\":{\"operations\":[{\"id\":\"1\",")
                .contains(
                        "{\"id\":\"8\",\"kind\":\"FAILOVER\",\"subject\":\"web\",\"text\":\"failover of web from"
                                + " node-a to node-b: in service\",\"tags\":[\"web\"],\"from\":\"node-a\",\"to\":\"node-b\","
                                + "\"by\":\"bob\",\"atMillis\":1764003665505,\"tookMillis\":12250,\"tookAtLeastMillis\":12250,\"result\":\"DONE\",\"times\":1,\"failedParts\":[],\"cause\":\"node-a is lost\"}")
                .endsWith("\"gaps\":[]}}\n");
        assertThat(ark("history", "8", "-o", "json").out())
                .startsWith("{\"format\":\"ark.operation/1\",\"operation\":{\"id\":\"8\",")
                .contains("\"steps\":[{\"afterMillis\":2040,\"index\":7,")
                .endsWith("\"stepsLeftOut\":0,\"clocksApartMillis\":0}\n");
        assertThat(ark("history", "-o", "name").out()).startsWith("1\n2\n3\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "history 4711          | 4 | there is no operation 4711",
                "history web --tag vip | 2 | both web and vip are given. Next: name one of them",
                "history 5 --tag web   | 2 | an ID names one operation",
                "history -n 0          | 2 | --count must be from 1 to 1000, not 0",
                "history --since soon | 2 | --since: 'soon' is not a time"
            })
    void whatCannotBeShownSaysWhy(String line, int code, String problem) {
        var ran = ark(line.split(" "));
        assertThat(ran.code()).isEqualTo(code).isNotEqualTo(Exit.OK.code());
        assertThat(ran.err()).startsWith("ark: " + problem);
    }

    @Test
    void aPeriodThatIsCutShortSaysSo() {
        assertThat(ark("history", "--since", "2020-01-01", "-n", "2").err()).contains("only the latest 2");
        assertThat(ark("history", "--since", "2020-01-01").err()).isEmpty();
        var all = ark("history", "--since", "2020-01-01", "-o", "name")
                .out()
                .lines()
                .count();
        assertThat(ark("history", "--since", "2020-01-01", "-n", Long.toString(all))
                        .err())
                .isEmpty();
    }

    @Test
    void aMonthBeforeTheHistoryIsNotCalledFlawless() {
        var time = new SteppedTime();
        time.pause(Instant.parse("2026-12-31T00:00:00Z").toEpochMilli());
        Function<String, String> report = month -> Ran.as(
                        Person.answering(_ -> ""),
                        time,
                        dir.resolve("admin.sock"),
                        "history",
                        "report",
                        "--month",
                        month)
                .out();

        assertThat(report.apply("2020-01")).contains("begins after this month");
        assertThat(report.apply("2026-11")).contains("2026-11").doesNotContain("begins after this month");
    }

    @Test
    void theAuditHasNothingFromBeforeItsPeriod() {
        assertThat(ark("history", "audit").out()).contains("alice");
        assertThat(ark("history", "audit", "--since", "2030-01-01").out()).doesNotContain("alice");
    }
}
