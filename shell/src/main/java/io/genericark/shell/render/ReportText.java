package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.shell.render.Document.Section;
import io.genericark.shell.view.MonthReport;
import io.genericark.shell.view.OperationRow;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** A {@link MonthReport} as plain text, or as one HTML page that needs no other file. */
public record ReportText(MonthReport report, Page page, ZoneId zone) {
    public String text() {
        return new Document(title(), notes(), sections(), page).text();
    }

    public String html() {
        return new Document(title(), notes(), sections(), page).html();
    }

    private String title() {
        return page.translate("Cluster {}: report for {}", report.cluster(), report.month());
    }

    private List<String> notes() {
        var period = Message.of(
                "From {} until {} ({}). Downtime counts from the last sign of life.",
                time(report.fromMillis()),
                time(report.untilMillis()),
                zone);
        var notes = new ArrayList<>(List.of(period));
        if (report.interruptions().stream().anyMatch(each -> each.shortestMillis() < each.tookMillis())) {
            notes.add(
                    Message.of(
                            "A range means that no node has recorded exactly when an outage began, as after a power cut or between two checks."));
        }
        notes.addAll(report.caveats());
        return notes.stream().map(page::translate).toList();
    }

    private List<Section> sections() {
        return List.of(
                Section.of(
                        page.translate("Services"),
                        List.of(
                                "SERVICE",
                                "FAILOVERS",
                                "RECOVERIES",
                                "SWITCHOVERS",
                                "DOWN",
                                "PLANNED DOWN",
                                "PARTLY DOWN",
                                "AVAILABLE"),
                        report.services(),
                        each -> List.of(
                                each.name(),
                                each.failovers(),
                                each.recoveries(),
                                each.switchovers(),
                                length(each.unplannedAtLeastMillis(), each.unplannedMillis()),
                                length(each.plannedMillis(), each.plannedMillis()),
                                length(each.partialMillis(), each.partialMillis()),
                                each.availablePercent() == null ? "-" : each.availablePercent() + "%")),
                Section.of(
                        page.translate("Time without protection"),
                        List.of("SERVICE", "NOT PROTECTED", "UNKNOWN"),
                        report.protection(),
                        each -> List.of(
                                each.name(),
                                length(each.notProtectedMillis(), each.notProtectedMillis()),
                                length(each.unknownMillis(), each.unknownMillis()))),
                operations(page.translate("Interruptions"), report.interruptions()),
                operations(page.translate("Stops and starts, not counted as downtime"), report.stopsAndStarts()),
                Section.of(
                        page.translate("Rehearsals"),
                        List.of("NODE", "DAYS", "WORSE", "WOULD FAIL"),
                        report.rehearsals(),
                        each -> List.of(each.node(), each.days(), each.daysWorse(), each.daysFailing())));
    }

    private Section operations(String title, List<OperationRow> rows) {
        return Section.of(
                title,
                List.of("TIME", "TOOK", "BY", "WHAT"),
                rows,
                each -> List.of(
                        time(each.atMillis()),
                        length(each.shortestMillis(), each.tookMillis()),
                        each.by(),
                        page.translate(each.textWithCause())));
    }

    private String time(long millis) {
        return Document.time(millis, zone);
    }

    private String length(long atLeastMillis, long atMostMillis) {
        return atMostMillis == 0 ? "0" : HistoryText.bounds(atLeastMillis, atMostMillis, page);
    }
}
