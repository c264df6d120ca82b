package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the views say when {@code web} was stopped and its {@code vip} still runs. */
class StoppedServiceTest extends WithWebService {
    @BeforeEach
    void stopWeb() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        assertThat(ark("resource stop web --yes --reason ticket-7").code()).isZero();
    }

    @Test
    void aNodeListsOnlyWhatRuns() {
        assertThat(ark("status").out()).containsPattern("node-a +online .* vip\n");
        assertThat(ark("node show node-a").out()).containsPattern("in service:? +vip\n");
    }

    @Test
    void theStatusSaysInWordsWhoStoppedItAndWhy() {
        assertThat(onTerminal("status"))
                .containsPattern("web +web.sh +stopped .*stopped by test .*: ticket-7")
                .containsPattern("vip +ec2-routetable +running +node-a");
    }

    @Test
    void aPipeGetsTheCodesThatScriptsLookFor() {
        assertThat(ark("status").out()).containsPattern("web +web.sh +OSU").containsPattern("vip +ec2-routetable +ISP");
        assertThat(ark("resource tree").out()).contains("vip  ISP on node-a");
        assertThat(ark("resource show vip").out()).contains("ISP, priority 1");
    }

    private String onTerminal(String command) {
        var text = new StringWriter();
        var writer = new PrintWriter(text, true);
        var page = new Page(120, Paint.NONE, Branches.ASCII);
        var console = new Console(writer, writer, () -> page, Console.Person.NOBODY, new SteppedTime());
        ArkCommandLine.execute(console, Map.of("ARK_SOCKET", socket().toString()), List.of(command));
        return text.toString();
    }

    @Test
    void whyBeginsWithWhoStoppedItAlsoWhenTheEventIsGone() {
        for (var i = 0; i < ClusterState.EVENTS_KEPT; i++) {
            cluster.submit(new Command.ClearFailures(VIP));
        }

        assertThat(ark("why web").out())
                .containsPattern("^web was stopped by test .*: ticket-7")
                .contains("still in service on node-a: vip");
    }

    @Test
    void jsonKeepsItsFieldsAndAddsThoseWithThePlainMeaning() {
        assertThat(ark("status -o json").out())
                .contains("\"inService\":[\"web\"]", "\"serving\":[\"vip\"]")
                .contains("\"inService\":true", "\"serving\":false", "\"state\":\"OSU\"")
                .contains("\"by\":\"test\"", "\"reason\":\"ticket-7\"");
    }

    @Test
    void theReportSaysThatTheStopIsNotCounted() {
        assertThat(ark("history report").out()).contains("web was stopped by test", "not counted as downtime");
    }

    @Test
    void theReportListsAStopThatHasEndedWithoutCountingIt() {
        cluster.recordHistory();

        ark("resource start web");
        ark("resource stop web --yes");
        ark("resource start web");

        assertThat(ark("history report").out())
                .containsPattern("web +0 +0 +0 +0 +0 +0 +100.000%\n")
                .containsSubsequence("not counted as downtime", "remove of web", "restore of web");
        assertThat(ark("history report -o json").out())
                .containsSubsequence("\"interruptions\":[]", "\"stopsAndStarts\":", "REMOVE", "RESTORE");
    }

    @Test
    void aMoveHasTheNameOfTheService() {
        cluster.recordHistory();

        ark("switchover web node-b --yes");

        assertThat(ark("history").out()).contains("switchover of web").doesNotContain("vip");
    }

    @Test
    void aStartEndsTheRecordOfTheStop() {
        ark("resource start web");

        assertThat(ark("status").out())
                .containsPattern("node-a +online .* web\n")
                .doesNotContain("ticket-7");
        assertThat(ark("status -o json").out()).contains("\"serving\":true").doesNotContain("ticket-7");
    }
}
