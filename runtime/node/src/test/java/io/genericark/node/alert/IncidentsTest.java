package io.genericark.node.alert;

import static io.genericark.node.alert.ThreeNodes.A;
import static io.genericark.node.alert.ThreeNodes.B;
import static io.genericark.node.alert.ThreeNodes.C;
import static io.genericark.node.alert.ThreeNodes.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.alert.AlertKind;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.NodeMode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private static final Diagnostic DISK = Diagnostic.warning(
            Message.of("the disk is almost full"), Message.of("1 % is free"), Message.of("delete files"));

    private final ThreeNodes log = new ThreeNodes();
    private final Incidents incidents = new Incidents();
    private int applied = log.commands.size();

    IncidentsTest() {
        incidents.resume(log.state(), log.now, log.now);
    }

    private void follow() {
        log.commands.subList(applied, log.commands.size()).forEach(command -> incidents.apply(command, log.now));
        applied = log.commands.size();
    }

    /** Lets time pass without commands, and returns the alerts that are then due and sent by default. */
    private List<String> due(long laterMillis) {
        follow();
        log.now += laterMillis;
        return incidents.notices(log.now).stream()
                .filter(notice -> notice.dueMillis() <= log.now)
                .filter(notice -> notice.alert().severity() != Severity.INFO)
                .map(notice -> notice.alert().line())
                .toList();
    }

    @Test
    void aFailoverIsOneAlertWhenItIsOver() {
        log.lose(A);
        assertThat(due(2_100)).isEmpty();
        log.inService();
        assertThat(due(0)).containsExactly("OK: web failed over from a to b in 4.1 s: a is lost");
        assertThat(incidents.notices(log.now))
                .filteredOn(notice -> notice.alert().kind() == AlertKind.FAILOVER)
                .singleElement()
                .satisfies(notice -> assertThat(notice.alert().next())
                        .isEqualTo("ark history " + notice.alert().id()));
    }

    @Test
    void aSwitchoverThatGoesBackIsAWarningWithANumberOfItsOwn() {
        log.apply(new Command.Switchover(ThreeNodes.WEB, ThreeNodes.B, ""));
        log.apply(new Command.Released(A, log.incarnation(A), log.epoch(), ThreeNodes.WEB));
        log.fail("port 80 is taken");
        log.inService();

        assertThat(due(0))
                .contains(
                        "WARNING: switchover of web from a to b: in service on a, not on b: restore of web failed on b: port 80 is taken");
        assertThat(incidents.notices(log.now))
                .filteredOn(notice -> notice.alert().kind() == AlertKind.REQUEST)
                .extracting(notice -> notice.alert().number())
                .containsExactly("ARK2316");
    }

    @Test
    void aSlowFailoverIsAnAlertAfterTenSecondsToo() {
        log.lose(A);
        assertThat(due(9_999)).isEmpty();
        assertThat(due(1))
                .containsExactly(
                        "ERROR: a is lost: suspected by b c, a majority of 3 voters",
                        "ERROR: web is not in service yet: it is failing over from a to b: a is lost");
        log.now += 20_000;
        log.inService();
        assertThat(due(0)).endsWith("OK: web failed over from a to b in 32 s: a is lost");
    }

    @Test
    void whatFailsOnEveryNodeIsAnAlertAtOnceAndItsEndAnother() {
        log.fail("the disk is full");
        log.fail("the disk is full");
        assertThat(due(0)).isEmpty();
        log.fail("no such address");
        assertThat(due(0))
                .containsExactly(
                        "ERROR: web is not in service on any node: a: restore of web failed on a: the disk is full;"
                                + " b: restore of web failed on b: the disk is full; c: restore of web failed on c: no such address");
        log.apply(new Command.Restore(WEB, B));
        log.now += 3_000;
        log.inService();
        assertThat(due(0))
                .last()
                .isEqualTo("OK: web failed over from a to b in 3.0 s: restore of web failed on a: the disk is full");
    }

    @Test
    void peopleWhoWaitForASlowFailoverAreToldThatItHasFailed() {
        log.fail("the disk is full");
        assertThat(due(10_000)).hasSize(1).first().asString().startsWith("ERROR: web is not in service yet");
        incidents.forget(notice -> true);
        log.fail("the disk is full");
        log.fail("the disk is full");
        assertThat(due(0)).hasSize(1).first().asString().startsWith("ERROR: web is not in service on any node");
    }

    @Test
    void aNodeThatIsLostIsAnAlertWithItsReturn() {
        log.lose(B);
        assertThat(due(10_000)).containsExactly("ERROR: b is lost: suspected by a c, a majority of 3 voters");
        log.now += 290_000;
        log.join(B);
        assertThat(due(0)).endsWith("OK: b is back after 5 min");
    }

    @Test
    void theEffectsOfALostNodeAreNoAlerts() {
        log.problems(A, linkToB());
        assertThat(due(5_000)).isEmpty();
        log.lose(B);
        assertThat(due(120_000)).containsExactly("ERROR: b is lost: suspected by a c, a majority of 3 voters");
    }

    @Test
    void anEffectThatOutlastsItsCauseByAMinuteIsAnAlert() {
        log.lose(B);
        log.problems(A, linkToB());
        assertThat(due(120_000)).hasSize(1);
        log.join(B);
        assertThat(due(59_000)).noneMatch(line -> line.contains("the link"));
        assertThat(due(1_000)).anyMatch(line -> line.startsWith("WARNING: on a, the link between a and b is down"));
    }

    @Test
    void aProblemThatWasReportedBeforeItsCauseGetsItsEnd() {
        log.problems(A, linkToB());
        assertThat(due(60_000)).hasSize(1);
        log.lose(B);
        assertThat(due(120_000)).noneMatch(line -> line.startsWith("OK"));
        log.problems(A);
        assertThat(due(60_000)).anyMatch(line -> line.startsWith("OK") && line.contains("the link"));
    }

    private static Diagnostic linkToB() {
        return Diagnostic.warning(Message.of(MessageId.LINK_DOWN, A, B), Message.EMPTY, Message.EMPTY);
    }

    @Test
    void aResourceThatIsRepairedOnItsNodeIsAnAlert() {
        log.report(ResourceState.OSF, "port 80 is closed");
        log.now += 1_500;
        log.inService();
        assertThat(due(0))
                .containsExactly(
                        "OK: web failed on a and was recovered there in 1.5 s: web had failed on a: port 80 is closed");
    }

    @Test
    void aWarningIsAnAlertWhenItLastsAndWhenItIsGoneForGood() {
        log.problems(B, DISK);
        assertThat(due(59_999)).isEmpty();
        assertThat(due(1)).containsExactly("WARNING: on b, the disk is almost full: 1 % is free");
        log.problems(B);
        assertThat(due(59_999)).hasSize(1);
        assertThat(due(1)).endsWith("OK: over after 60 s: on b, the disk is almost full");
    }

    @Test
    void aWarningThatComesAndGoesIsOneAlert() {
        for (var i = 0; i < 20; i++) {
            log.problems(B, DISK);
            follow();
            log.now += 10_000;
            log.problems(B);
            assertThat(due(10_000)).hasSizeLessThan(2).noneMatch(line -> line.startsWith("OK"));
        }
        assertThat(due(50_000)).containsExactly("OK: over after 6 min: on b, the disk is almost full");
    }

    @Test
    void whatAnOperatorAsksForIsNoAlertByDefault() {
        log.apply(new Command.Switchover(WEB, B, "maintenance"));
        log.apply(new Command.Released(A, 1, log.state().placementOf(WEB).epoch(), WEB));
        assertThat(log.owner()).isEqualTo(B);
        log.now += 30_000;
        log.inService();
        assertThat(due(0)).isEmpty();
        assertThat(incidents.notices(log.now))
                .extracting(notice -> notice.alert().line())
                .contains("INFO: switchover of web from a to b: in service");
    }

    @Test
    void aNodeThatBeganLaterDerivesTheSameNotices() {
        log.lose(A);
        follow();
        var late = new Incidents();
        late.resume(log.state(), log.now, log.now);
        var from = log.state().index();
        log.now += 1_000;
        log.inService();
        log.join(A);
        log.problems(B, DISK);
        log.commands.subList(applied, log.commands.size()).forEach(command -> late.apply(command, log.now));
        follow();
        assertThat(late.notices(log.now))
                .extracting(Notice::id)
                .filteredOn(id -> id.index() > from)
                .hasSize(4)
                .isEqualTo(incidents.notices(log.now).stream()
                        .map(Notice::id)
                        .filter(id -> id.index() > from)
                        .toList());
    }

    @Test
    void aNodeThatWasStoppedAndDoesNotReturnIsAnAlert() {
        log.apply(new Command.Leave(B, 1));
        assertThat(due(59_999)).isEmpty();
        assertThat(due(1)).containsExactly("WARNING: b was stopped");
    }

    @Test
    void twoShortRestartsWithinAMinuteAreNoAlert() {
        log.apply(new Command.Leave(B, 1));
        assertThat(due(5_000)).isEmpty();
        log.join(B);
        follow();
        log.now += 50_000;
        log.apply(new Command.Leave(B, 2));
        assertThat(due(10_000)).isEmpty();
        assertThat(due(50_000)).containsExactly("WARNING: b was stopped");
    }

    @Test
    void aServiceWithoutAStandbyIsAnAlert() {
        log.apply(new Command.SetMode(B, NodeMode.STANDBY));
        log.apply(new Command.SetMode(C, NodeMode.STANDBY));
        assertThat(due(60_000)).containsExactly("WARNING: web has no standby: b: it is drained; c: it is drained");
    }

    @Test
    void aLongFailoverIsNotToldAgainAsAProblem() {
        log.lose(A);
        assertThat(due(10_000)).hasSize(2);
        assertThat(due(120_000)).hasSize(2);
    }

    @Test
    void aSwitchoverThatHangsIsAnAlert() {
        log.apply(new Command.Switchover(WEB, B, "maintenance"));
        assertThat(due(60_000)).singleElement().asString().startsWith("WARNING: web is being removed on a");
    }

    @Test
    void eachCopyThatIsNotKnownToBeCurrentIsAnAlert() {
        var outdated = new DataCopy(DataState.OUTDATED, "it is not connected", "connect it");
        var copies = new TreeMap<>(Map.of(A, DataCopy.CURRENT, B, outdated));
        log.apply(new Command.ReportData(A, 1, log.state().placementOf(WEB).epoch(), WEB, 0, copies));
        follow();
        assertThat(incidents.notices(log.now))
                .extracting(
                        notice -> notice.alert().line() + " > " + notice.alert().next())
                .containsExactlyInAnyOrder(
                        "WARNING: b cannot take over: its copy of web is outdated: it is not connected > connect it",
                        "WARNING: c cannot take over: its copy of web is not known to be current: no check has reported it > ark data");
    }
}
