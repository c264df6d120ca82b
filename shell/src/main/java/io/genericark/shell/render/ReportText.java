package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.MonthReport;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@link MonthReport} as plain text, or as one HTML page that needs no other file. */
public final class ReportText {
    private static final String STYLE = """
            body { max-width: 50rem; margin: 2rem auto; padding: 0 1rem; color: #1b2230; font: 10.5pt/1.5 system-ui, sans-serif; }
            h1 { margin-bottom: 0; font-size: 18pt; }
            h2 { margin-top: 2rem; font-size: 12pt; break-after: avoid; }
            p { color: #566074; }
            table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
            th, td { padding: 0.3rem 0.8rem 0.3rem 0; border-bottom: 1px solid #dde2ea; text-align: left; vertical-align: top; }
            th { font-size: 8.5pt; }
            td:not(:last-child) { white-space: nowrap; }
            tr { break-inside: avoid; }
            """;

    /** @param headings in English */
    private record Section(String title, List<String> headings, List<List<String>> rows) {}

    private final MonthReport report;
    private final Page page;
    private final DateTimeFormatter times;
    private final ZoneId zone;

    public ReportText(MonthReport report, Page page, ZoneId zone) {
        this.report = report;
        this.page = page;
        this.zone = zone;
        times = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(zone);
    }

    public String text() {
        var text = new StringBuilder(page.painted(Tone.HEADING, title(), 0));
        notes().forEach(note -> text.append(page.wrapped(Printable.of(note), 0)));
        for (var section : sections()) {
            var table = new Table(section.headings().toArray(String[]::new));
            section.rows()
                    .forEach(row -> table.row(
                            row.stream().map(Printable::of).map(Table::cell).toArray(Table.Cell[]::new)));
            text.append('\n')
                    .append(page.painted(Tone.HEADING, section.title(), 0))
                    .append(section.rows().isEmpty() ? page.say("None.") + "\n" : table.text(page));
        }
        return text.toString();
    }

    public String html() {
        var html = new StringBuilder("<!doctype html>\n<html lang=\""
                        + (page.language() == Language.JAPANESE ? "ja" : "en") + "\">\n<meta charset=\"utf-8\">\n")
                .append(element("title", title()))
                .append("\n<style>\n")
                .append(STYLE)
                .append("</style>\n")
                .append(element("h1", title()))
                .append('\n');
        notes().forEach(note -> html.append(element("p", note)).append('\n'));
        for (var section : sections()) {
            html.append(element("h2", section.title()))
                    .append('\n')
                    .append(section.rows().isEmpty() ? element("p", page.say("None.")) + "\n" : table(section));
        }
        return html.append("</html>\n").toString();
    }

    private String table(Section section) {
        return "<table>\n<thead>"
                + row("th", section.headings().stream().map(page::say).toList()) + "</thead>\n"
                + section.rows().stream().map(cells -> row("td", cells) + "\n").collect(Collectors.joining())
                + "</table>\n";
    }

    private static String row(String name, List<String> cells) {
        return cells.stream().map(cell -> element(name, cell)).collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    private static String element(String name, String text) {
        return "<" + name + ">"
                + Printable.of(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") + "</" + name
                + ">";
    }

    private String title() {
        return page.say("Cluster {}: report for {}", report.cluster(), report.month());
    }

    private List<String> notes() {
        var period = Message.of(
                "From {} until {} ({}). Downtime counts from when the cluster noticed a cause.",
                time(report.fromMillis()),
                time(report.untilMillis()),
                zone);
        return Stream.concat(Stream.of(period), report.caveats().stream())
                .map(page::say)
                .toList();
    }

    private List<Section> sections() {
        return List.of(
                new Section(
                        page.say("Services"),
                        List.of("SERVICE", "FAILOVERS", "RECOVERIES", "SWITCHOVERS", "DOWN", "PLANNED DOWN"),
                        rows(
                                report.services(),
                                each -> List.of(
                                        each.name(),
                                        each.failovers(),
                                        each.recoveries(),
                                        each.switchovers(),
                                        length(each.unplannedMillis()),
                                        length(each.plannedMillis())))),
                new Section(
                        page.say("Interruptions"),
                        List.of("TIME", "TOOK", "BY", "WHAT"),
                        rows(
                                report.interruptions(),
                                each -> List.of(
                                        time(each.atMillis()),
                                        length(each.tookMillis()),
                                        each.by(),
                                        page.say(each.text())))),
                new Section(
                        page.say("Rehearsals"),
                        List.of("NODE", "DAYS", "WORSE", "WOULD FAIL"),
                        rows(
                                report.rehearsals(),
                                each -> List.of(each.node(), each.days(), each.daysWorse(), each.daysFailing()))));
    }

    private static <T> List<List<String>> rows(List<T> items, Function<T, List<Object>> cells) {
        return items.stream()
                .map(item -> cells.apply(item).stream().map(Object::toString).toList())
                .toList();
    }

    private String time(long millis) {
        return times.format(Instant.ofEpochMilli(millis));
    }

    private static String length(long millis) {
        return millis == 0 ? "0" : HistoryText.seconds(millis);
    }
}
