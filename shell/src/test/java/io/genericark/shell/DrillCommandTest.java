package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.Command.DrillMeasured.Confidence;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.Drills;
import io.genericark.core.resource.Probe;
import io.genericark.core.state.NodeMode;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class DrillCommandTest extends WithWebService {
    private static final NodeId A = new NodeId("node-a");

    private Confidence confidence = Confidence.PLAUSIBLE;

    private DrillRun run() {
        return Objects.requireNonNull(cluster.state().drills().running());
    }

    /** What the nodes do, until the drill has ended. */
    private void carryOut(long outageMillis) {
        while (cluster.state().drills().running() != null) {
            var since = run().since();
            cluster.state().nodes().keySet().forEach(n -> cluster.submit(new Command.DrillReady(n, 1, since, "0.7.0")));
            cluster.work();
            cluster.submit(new Command.DrillMeasured(since, outageMillis, confidence));
        }
    }

    @Test
    void itShowsThePlanAndStartsNothingWithoutAYes() {
        var plan = ark("drill run web --case switchover,kill-node --plan");
        var unasked = ark("drill run web");

        assertThat(plan.code()).isEqualTo(10);
        assertThat(plan.out())
                .contains("1. switchover: move web from node-a to node-b", "2. kill-node", "the cluster's own view");
        assertThat(unasked.code()).isEqualTo(2);
        assertThat(cluster.state().drills()).isEqualTo(Drills.NONE);
    }

    @Test
    void thePlanNamesTheNeighboursThatItMayStop() {
        ark("resource create batch --kit web.sh port=1 --extend node-b:1 --policy never-with=web");
        ark("resource create other --kit web.sh port=2 --extend node-b:1");
        List.of("resource start batch", "resource start other").forEach(this::ark);

        assertThat(ark("drill run web --plan").out()).contains("It may also stop or move: batch. They return");
    }

    @Test
    void aFailedDrillThatWaitsCanBeCancelledAndStillReturnsItsService() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        ark("drill run web --yes --no-wait");
        var since = run().since();
        cluster.state().nodes().keySet().forEach(n -> cluster.submit(new Command.DrillReady(n, 1, since, "0.8.0")));
        cluster.work();
        cluster.submit(new Command.DrillStuck(since, DrillRun.Stage.RECOVERING, Message.of("no answer")));
        assertThat(owner()).isEqualTo("node-b");

        var late = new Command.CancelDrill(run().drill().id(), DrillResult.PASSED);
        assertThat(cluster.submit(late)).isInstanceOf(SubmitResult.Refused.class);
        assertThat(ark("drill cancel").code()).isZero();

        cluster.work();
        assertThat(cluster.state().drills().running()).isNull();
        assertThat(owner()).isEqualTo("node-a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "web --case return                       | 2 | there is no case return",
                "web --probe web.example                 | 2 | is no probe",
                "web --probe ftp://web.example:21        | 2 | is no probe",
                "web --probe http://me:pw@web.example/   | 2 | is no probe",
                "web --probe web:80 --probe-command true | 2 | one probe",
                "web --at 25:00                          | 2 | is not a time",
                "web --at 1969-01-01T00:00               | 2 | is not within the next year",
                "web --window 1h                         | 2 | needs --at",
                "web --timeout 0s                        | 2 | from 1s to 1d",
                "web --case kill-node --to node-b        | 2 | needs the case switchover",
                "db                                      | 4 | there is no resource db",
                "web --to node-c                         | 5 | it is a witness",
                "web --probe-from node-a                 | 5 | other than node-a",
                "web --case cut-store                    | 5 | needs a cluster with a store",
            })
    void aMistakeIsExplained(String words, int code, String text) {
        var ran = ark("drill run --yes " + words);

        assertThat(ran.err()).contains(text);
        assertThat(ran.code()).isEqualTo(code);
        assertThat(cluster.state().drills()).isEqualTo(Drills.NONE);
    }

    @Test
    void aWarningOfANodeRefusesItUnlessItIsForced() {
        cluster.submit(new Command.ReportNode(
                A, 1, List.of(Diagnostic.warning(Message.of("the disk is slow"), Message.EMPTY, Message.EMPTY))));

        var refused = ark("drill run web --yes --no-wait");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("degraded", "the disk is slow");
        assertThat(ark("drill run web --yes --no-wait --force").code()).isZero();
    }

    @Test
    void anOutdatedCopyRefusesItEvenIfItIsForced() {
        cluster.submit(new Command.OutdateData(WEB, A));

        var refused = ark("drill run web --yes --force");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("its copy of web is outdated");
    }

    @Test
    void theReportHasStepsSecondsAndVersionsAndAProbeStaysText() {
        Ran.ark(socket(), "drill", "run", "web", "--yes", "--no-wait", "--probe-command", "<b>curl</b> {} \u001b[2J");
        carryOut(1_230);

        assertThat(ark("drill report").out())
                .contains("of web has passed", "Requested by test", "1.23s", "0.7.0", "on node-c: <b>curl</b> {}")
                .doesNotContain("\u001b");
        assertThat(ark("drill report --html").out()).contains("&lt;b&gt;curl").doesNotContain("<b>");
        assertThat(Ran.inJapanese(socket(), "drill", "report").out()).contains("合格しました", "停止時間");
        assertThat(ark("drill report -o json").out())
                .contains("\"format\":\"ark.drill/1\"", "\"outageMillis\":1230", "\"result\":\"PASSED\"");
        assertThat(owner()).isEqualTo("node-a");
    }

    @Test
    void aFailedDrillIsAProblemUntilOnePassesOrItIsCleared() {
        ark("resource set web --policy rto=1s");
        for (var remedy : List.<Runnable>of(() -> ark("resource clear web"), () -> drill(900))) {
            drill(1_001);
            assertThat(ark("status").out()).contains("has failed: the outage of switchover was 1001 ms");
            assertThat(ark("status").code()).isEqualTo(3);

            remedy.run();
            assertThat(ark("status").code()).isZero();
        }
    }

    private void drill(long outageMillis) {
        assertThat(ark("drill run web --yes --no-wait").code()).isZero();
        carryOut(outageMillis);
    }

    @Test
    void aScheduledDrillIsListedAndCanBeCancelled() {
        assertThat(ark("drill run web --at 02:30 --probe tcp://[::1]:80 --yes").code())
                .isZero();

        assertThat(cluster.state().drills().scheduled().getFirst().plan().probe())
                .isEqualTo(new Probe(Probe.Kind.TCP, "[::1]:80"));
        assertThat(ark("drill").out()).contains("02:30:00", "scheduled");
        assertThat(ark("status").out()).contains("of web is scheduled");
        assertThat(ark("drill cancel").out()).contains("was cancelled");
        assertThat(ark("status").code()).isZero();
    }

    @Test
    void aScheduledDrillThatIsRefusedIsAProblem() {
        ark("drill run web --at 02:30 --yes");
        cluster.submit(new Command.SetMode(new NodeId("node-b"), NodeMode.STANDBY));
        cluster.submit(new Command.DrillDue(cluster.state().drills().lastId()));

        assertThat(ark("status").out()).contains("of web was refused: no other node would take web over");
    }

    @Test
    void aSecondCopyOfTheRequestStartsNothing() {
        var start = new Command.StartDrill(DrillPlan.of(WEB, List.of(DrillCase.SWITCHOVER), 60_000), 0);
        cluster.submit(start);
        carryOut(100);

        assertThat(cluster.submit(start)).isInstanceOf(SubmitResult.Refused.class);
    }

    @Test
    void theReportSaysWhenTheProbeHasNoticedNothing() {
        confidence = Confidence.DOUBTFUL;
        ark("drill run web --probe-command true --yes --no-wait");

        carryOut(30);

        assertThat(ark("drill report").out()).contains("no request of the probe failed");
    }

    @Test
    void aSwitchoverThatIsAboutToComeDueRefusesIt() {
        assertThat(ark("switchover web --to node-b --at +10m --yes").code()).isZero();

        var now = ark("drill run web --yes");

        assertThat(now.code()).isEqualTo(5);
        assertThat(now.err()).contains("would abort the drill", "ark switchover web --cancel");
        assertThat(ark("drill run web --at +1h --yes").code()).isZero();
    }
}
