package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.genericark.admin.AdminReply;
import io.genericark.admin.ProtectionPeriod;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.history.PartialOutage;
import io.genericark.core.history.Steps;
import io.genericark.rehearsal.RehearsalDay;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.ReportText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.FilledHistory;
import io.genericark.shell.view.MonthReport;
import io.genericark.shell.view.MonthReport.KnownHistory;
import io.genericark.shell.view.MonthReport.Service;
import io.genericark.shell.view.ProtectionTime;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportTest extends WithWebService {
    private static final YearMonth NOVEMBER = YearMonth.of(2025, 11);
    private static final long SECOND_OF_DECEMBER =
            Instant.parse("2025-12-02T00:00:00Z").toEpochMilli();

    private static MonthReport report(YearMonth month, List<Message> caveats) {
        var seen = Scene.IN_SERVICE.snapshot();
        var worse = new TreeSet<>(Set.of(WEB));
        var days = List.of(
                new RehearsalDay("2025-10-31", worse, worse),
                new RehearsalDay("2025-11-01", new TreeSet<>(), worse),
                new RehearsalDay("2025-11-02", new TreeSet<>(), new TreeSet<>()));
        return MonthReport.of(
                new ClusterSnapshot(seen.state(), seen.report(), SECOND_OF_DECEMBER),
                month,
                ZoneOffset.UTC,
                known(story()),
                Map.of(Scene.A, days),
                List.of(),
                caveats);
    }

    /** The story, in which the other resources of web's service are created a minute after web. */
    private static List<Operation> story() {
        var all = new ArrayList<>(HistoryStory.operations());
        for (var tag : List.of("pg", "vip", "data-disk")) {
            var created = Message.of(MessageId.RESOURCE_CREATED, tag, "kit");
            var step = new ClusterEvent(6, HistoryStory.START_MILLIS + 120_200, Severity.INFO, tag, created, "alice");
            all.add(first(OperationKind.CHANGE).withSteps(new Steps(List.of(step), 0)));
        }
        return all;
    }

    private static KnownHistory known(List<Operation> operations) {
        return new KnownHistory(operations, 0, List.of());
    }

    private static MonthReport november(List<Operation> operations, long knownSinceMillis) {
        var seen = Scene.IN_SERVICE.snapshot();
        return MonthReport.of(
                new ClusterSnapshot(seen.state(), seen.report(), SECOND_OF_DECEMBER),
                NOVEMBER,
                ZoneOffset.UTC,
                new KnownHistory(operations, 0, List.of(new HistoryGap(0, knownSinceMillis, "the node is new"))),
                Map.of(),
                List.of(),
                List.of());
    }

    private record Figures(
            String name, int failovers, int recoveries, int switchovers, long down, long downAtLeast, long planned) {}

    private static List<Figures> figures(MonthReport report) {
        return report.services().stream()
                .map(each -> new Figures(
                        each.name(),
                        each.failovers(),
                        each.recoveries(),
                        each.switchovers(),
                        each.unplannedMillis(),
                        each.unplannedAtLeastMillis(),
                        each.plannedMillis()))
                .toList();
    }

    private static Operation first(OperationKind kind) {
        return HistoryStory.operations().stream()
                .filter(operation -> operation.kind() == kind)
                .findFirst()
                .orElseThrow();
    }

    /** The story creates web 6 days and 7:58:59.8 hours before December, and it is down for the last 5 days and 6:47:11 hours. */
    @Test
    void theAvailabilityCountsFromTheCreationOfTheService() {
        var report = november(story().stream().map(Operation::brief).toList(), 0);

        assertThat(report.services())
                .extracting(Service::name, Service::existedMillis, Service::availablePercent)
                .containsExactly(
                        tuple("mail", Duration.ofDays(30).toMillis(), new BigDecimal("100.000")),
                        tuple("web", 547_139_800L, new BigDecimal("16.576")));
        assertThat(new ReportText(report, Page.PLAIN, ZoneOffset.UTC).text())
                .contains("16.576%", "not in service on any node; restore of web failed on node-a: nginx: [emerg]");
    }

    @Test
    void aMonthBeforeTheServiceOrBeforeTheHistoryHasNoAvailability() {
        assertThat(report(NOVEMBER.minusMonths(1), List.of()).services())
                .extracting(Service::name, Service::availablePercent)
                .contains(tuple("web", null));
        assertThat(november(List.of(), SECOND_OF_DECEMBER).services())
                .extracting(Service::availablePercent)
                .containsOnlyNulls();
    }

    @Test
    void theShortestDowntimeIsLessThanFullAvailability() {
        assertThat(november(List.of(first(OperationKind.SWITCHOVER)), 0).services())
                .extracting(Service::name, Service::availablePercent)
                .contains(tuple("web", new BigDecimal("99.999")));
    }

    @Test
    void theTimeWithoutAPartIsShownApartAndLowersTheAvailability() {
        var failover = first(OperationKind.FAILOVER);
        var rest = new PartialOutage(failover.atMillis() + 20_000, new TreeSet<>(Set.of(WEB)));
        var report = november(List.of(failover.withPartial(rest).withEndMillis(rest.sinceMillis() + 259_180_000)), 0);

        assertThat(report.services())
                .extracting(Service::name, Service::unplannedMillis, Service::partialMillis, Service::availablePercent)
                .contains(tuple("web", 20_000L, 259_180_000L, new BigDecimal("90.000")));
        assertThat(report.interruptions().getFirst().text().text()).contains("it ran in part, without web");
    }

    @Test
    void aMoveIsAnOutageFromItsFirstFailure() {
        var move = first(OperationKind.SWITCHOVER);
        var failed = Message.of(MessageId.GIVEN_UP, "restore", WEB, Scene.A, "port 80 is taken");
        var failure = new ClusterEvent(1, move.atMillis() + 1_000, Severity.ERROR, "web", failed, "");
        var failing = move.withSteps(new Steps(List.of(failure), 0)).withEndMillis(move.atMillis() + 61_000);

        assertThat(figures(november(List.of(failing), 0))).contains(new Figures("web", 0, 0, 1, 60_000, 60_000, 1_000));
    }

    /** The story's last failure begins on 25 November at 17:12:48.955, and never ends. */
    @Test
    void anOutageCountsInEachMonthThatItLastsAndAsAFailoverOnlyInTheFirst() {
        var untilDecember =
                Duration.between(Instant.parse("2025-11-25T17:12:48.955Z"), Instant.parse("2025-12-01T00:00:00Z"));
        var down = 2_040 + 9_000 + 1_210 + untilDecember.toMillis();

        assertThat(figures(report(NOVEMBER, List.of())))
                .containsExactly(
                        new Figures("mail", 0, 0, 0, 0, 0, 0), new Figures("web", 2, 0, 1, down, down, 400 + 800));
        assertThat(figures(report(NOVEMBER.plusMonths(1), List.of())))
                .contains(new Figures(
                        "web",
                        0,
                        0,
                        0,
                        Duration.ofDays(1).toMillis(),
                        Duration.ofDays(1).toMillis(),
                        0));
        assertThat(report(NOVEMBER.minusMonths(1), List.of()).interruptions()).isEmpty();
    }

    @Test
    void anOutageWithAnUncertainStartIsARangeAlsoAcrossTheEndOfAMonth() {
        var midnight = Instant.parse("2025-12-01T00:00:00Z").toEpochMilli();
        var powerCut = HistoryStory.operations().stream()
                .filter(operation -> operation.kind() == OperationKind.FAILOVER)
                .findFirst()
                .orElseThrow()
                .with()
                .atMillis(midnight - 10_000)
                .uncertainMillis(14_000)
                .endMillis(midnight + 60_000)
                .build();
        var seen = Scene.IN_SERVICE.snapshot();
        var snapshot = new ClusterSnapshot(seen.state(), seen.report(), SECOND_OF_DECEMBER);
        var november = MonthReport.of(
                snapshot, NOVEMBER, ZoneOffset.UTC, known(List.of(powerCut)), Map.of(), List.of(), List.of());
        var december = MonthReport.of(
                snapshot,
                NOVEMBER.plusMonths(1),
                ZoneOffset.UTC,
                known(List.of(powerCut)),
                Map.of(),
                List.of(),
                List.of());

        assertThat(figures(november)).contains(new Figures("web", 1, 0, 0, 10_000, 0, 0));
        assertThat(figures(december)).contains(new Figures("web", 0, 0, 0, 60_000, 56_000, 0));
        assertThat(new ReportText(december, Page.PLAIN, ZoneOffset.UTC).text())
                .contains("56.0s to 60.0s", "56.0s to 70.0s", "A range means");
    }

    @Test
    void theTimeInWhichAServiceMayHaveBeenUnreachableIsUnplannedAndCountsOnce() {
        var begin = Instant.parse("2025-11-10T00:00:00Z").toEpochMilli();
        var failover = HistoryStory.operations().stream()
                .filter(operation -> operation.kind() == OperationKind.FAILOVER)
                .findFirst()
                .orElseThrow()
                .withAtMillis(begin + 20_000)
                .withEndMillis(begin + 30_000);
        var unreachable = failover.with()
                .kind(OperationKind.UNREACHABLE)
                .atMillis(begin)
                .uncertainMillis(25_000)
                .endMillis(begin + 25_000)
                .build();
        var seen = Scene.IN_SERVICE.snapshot();
        var snapshot = new ClusterSnapshot(seen.state(), seen.report(), SECOND_OF_DECEMBER);

        var report = MonthReport.of(
                snapshot,
                NOVEMBER,
                ZoneOffset.UTC,
                known(List.of(unreachable, failover)),
                Map.of(),
                List.of(),
                List.of());

        assertThat(figures(report)).contains(new Figures("web", 1, 0, 0, 30_000, 10_000, 0));
    }

    @Test
    void aMoveThatStoppedNothingIsNoInterruption() {
        var abandoned = HistoryStory.operations().stream()
                .filter(operation -> operation.kind() == OperationKind.SWITCHOVER)
                .map(operation -> operation.withResult(OperationResult.ABANDONED))
                .toList();

        assertThat(abandoned).isNotEmpty();
        assertThat(figures(november(abandoned, 0))).contains(new Figures("web", 0, 0, 0, 0, 0, 0));
    }

    private static ProtectionPeriod period(long fromMillis, long untilMillis, Set<Tag> notProtected, Set<Tag> unknown) {
        return new ProtectionPeriod(fromMillis, untilMillis, new TreeSet<>(notProtected), new TreeSet<>(unknown));
    }

    @Test
    void theNodesFillEachOthersGapsAndWhatNoneHasRecordedIsUnknown() {
        var first = MonthReport.begin(NOVEMBER, ZoneOffset.UTC);
        var seen = Scene.IN_SERVICE.snapshot();
        var periods = List.of(
                period(first + 400, first + 700, Set.of(WEB), Set.of()),
                period(first - 100, first + 500, Set.of(WEB), Set.of()),
                period(first + 700, first + 900, Set.of(new Tag("deleted")), Set.of(WEB)),
                period(first + 2_000, SECOND_OF_DECEMBER, Set.of(), Set.of()));

        var report = MonthReport.of(
                new ClusterSnapshot(seen.state(), seen.report(), SECOND_OF_DECEMBER),
                NOVEMBER,
                ZoneOffset.UTC,
                known(List.of()),
                Map.of(),
                periods,
                List.of());

        assertThat(report.protection())
                .containsExactly(
                        new ProtectionTime("deleted", 200, 1_100),
                        new ProtectionTime("mail", 0, 1_100),
                        new ProtectionTime("web", 700, 1_300));
    }

    @Test
    void onlyTheTimeInWhichAServiceExistedIsUnknown() {
        assertThat(report(NOVEMBER, List.of()).protection())
                .containsExactly(
                        new ProtectionTime("mail", 0, Duration.ofDays(30).toMillis()),
                        new ProtectionTime("web", 0, 547_139_800));
    }

    @Test
    void theCommandReadsTheWholeRecordOfEveryNode() {
        cluster.protectionPeriods.put(
                FakeCluster.A,
                List.of(
                        period(1_030_000, 1_050_000, Set.of(WEB), Set.of()),
                        period(1_050_000, 1_070_000, Set.of(WEB), Set.of())));
        cluster.protectionPeriods.put(FakeCluster.B, List.of(period(1_020_000, 1_050_000, Set.of(WEB), Set.of())));

        assertThat(ark("history report").out()).containsPattern("web +50.0s +17m 30s");
    }

    @Test
    void onlyTheRehearsalsOfTheMonthCount() {
        assertThat(report(NOVEMBER, List.of()).rehearsals())
                .containsExactly(new MonthReport.Rehearsals("node-a", 2, 1, 0));
    }

    @Test
    void inThePageTextIsText() {
        var html = new ReportText(
                        report(NOVEMBER, List.of(Message.of("<script>alert(1)</script> & more"))),
                        Page.PLAIN,
                        ZoneOffset.UTC)
                .html();

        assertThat(html)
                .contains(
                        "<p>&lt;script&gt;alert(1)&lt;/script&gt; &amp; more</p>",
                        "<td>failover of web from node-a to node-b: in service; node-a is lost</td>")
                .doesNotContain("<script");
    }

    @Test
    void whatThisNodeHasMissedComesFromAnother() {
        var failover = first(OperationKind.FAILOVER);
        var gap = new HistoryGap(failover.atMillis(), failover.endMillis(), "it has caught up from a snapshot");
        var guessed = failover.withKind(OperationKind.RESTORE);
        var own = new AdminReply.History(List.of(guessed), List.of(gap));

        assertThat(FilledHistory.of(
                        own, Map.of(gap, List.of(own, new AdminReply.History(List.of(failover), List.of())))))
                .isEqualTo(new AdminReply.History(List.of(failover), List.of()));
        assertThat(FilledHistory.of(own, Map.of(gap, List.of(own)))).isEqualTo(own);
    }

    @Test
    void theReportNamesAGapOnlyIfNoOtherNodeFillsIt() {
        cluster.gaps.add(new HistoryGap(1_000, 2_000, "it has caught up from a snapshot"));
        assertThat(ark("history report").out()).doesNotContain("Operations may be missing");

        cluster.silence(FakeCluster.A);

        assertThat(ark("history report").out()).contains("Operations may be missing");
    }

    @Test
    void aNodeThatDoesNotAnswerIsNamed() {
        cluster.silence(FakeCluster.A);

        assertThat(ark("history report --month").out())
                .contains("report for 1970-01", "The rehearsals of node-a are missing");
        assertThat(ark("history report --month last --html").out())
                .startsWith("<!doctype html>")
                .contains("1969-12");
    }

    @Test
    void theColumnsOfRelease060KeepTheirPositions() {
        assertThat(ark("history report --month -o csv").out())
                .startsWith("format,cluster,month,fromMillis,untilMillis,services,"
                        + "interruptions,stopsAndStarts,rehearsals,caveats,protection\n");
    }

    @ParameterizedTest
    @CsvSource({"November, is not a month", "2026-13, is not a month", "2999-01, has not begun"})
    void aWrongMonthIsRefused(String month, String why) {
        var ran = ark("history report --month " + month);

        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err()).contains(why, "Next: ark history report --month 1970-01");
    }
}
