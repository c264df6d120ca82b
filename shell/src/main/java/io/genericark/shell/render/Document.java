package io.genericark.shell.render;

import io.genericark.shell.render.Paint.Tone;
import io.genericark.text.Printable;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A report as plain text, or as one HTML page that needs no other file. Whatever its texts contain stays text. */
record Document(String title, List<String> notes, List<Section> sections, Page page) {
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
    record Section(String title, List<String> headings, List<List<String>> rows) {
        static <T> Section of(
                String title, List<String> headings, Collection<T> items, Function<T, List<Object>> cells) {
            return new Section(
                    title,
                    headings,
                    items.stream()
                            .map(item -> cells.apply(item).stream()
                                    .map(Object::toString)
                                    .toList())
                            .toList());
        }
    }

    String text() {
        var text = new StringBuilder(page.painted(Tone.HEADING, title(), 0));
        notes().forEach(note -> text.append(page.wrapped(note, 0)));
        for (var section : sections()) {
            var table = new Table(section.headings().toArray(String[]::new));
            section.rows().forEach(table::row);
            text.append('\n')
                    .append(page.painted(Tone.HEADING, section.title(), 0))
                    .append(section.rows().isEmpty() ? page.translate("None.") + "\n" : table.text(page));
        }
        return text.toString();
    }

    String html() {
        var html = new StringBuilder(
                        "<!doctype html>\n<html lang=\"" + page.language().code() + "\">\n<meta charset=\"utf-8\">\n")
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
                    .append(section.rows().isEmpty() ? element("p", page.translate("None.")) + "\n" : table(section));
        }
        return html.append("</html>\n").toString();
    }

    private String table(Section section) {
        return "<table>\n<thead>"
                + row("th", section.headings().stream().map(page::translate).toList()) + "</thead>\n"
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

    static String time(long millis, ZoneId zone) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(zone).format(Instant.ofEpochMilli(millis));
    }
}
