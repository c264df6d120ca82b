package io.genericark.shell.render;

import io.genericark.shell.render.Paint.Tone;
import io.genericark.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Columns as wide as their widest cell; the last one is wrapped, or moved below its row, if the page is too narrow. */
public final class Table {
    private static final String GAP = "  ";
    private static final String BELOW = "    ";
    private static final int LEAST_LAST = 24;

    /** A text and what it means. */
    public record Cell(String text, Tone tone) {
        public Cell {
            text = Printable.of(text);
        }
    }

    private final List<List<Cell>> rows = new ArrayList<>();
    private int widestAligned = Integer.MAX_VALUE;

    public Table(String... headings) {
        rows.add(Stream.of(headings).map(heading -> cell(heading, Tone.HEADING)).toList());
    }

    public static Cell cell(String text) {
        return new Cell(text, Tone.PLAIN);
    }

    public static Cell cell(String text, Tone tone) {
        return new Cell(text, tone);
    }

    /** Limits the width of columns. A wider cell does not widen its column; it moves the rest of its own row. */
    public Table aligningUpTo(int columns) {
        widestAligned = columns;
        return this;
    }

    /** Adds a row. A value that is no {@link Cell} is shown as plain text. */
    public Table row(Object... values) {
        return row(List.of(values));
    }

    public Table row(List<?> values) {
        rows.add(values.stream()
                .map(value -> value instanceof Cell cell ? cell : cell(value.toString()))
                .toList());
        return this;
    }

    public String text(Page page) {
        var shown = new ArrayList<>(rows);
        shown.set(
                0,
                rows.getFirst().stream()
                        .map(heading -> cell(heading(heading.text(), page), heading.tone()))
                        .toList());
        var widths = widths(shown);
        var text = new StringBuilder();
        shown.forEach(row -> text.append(row(row, widths, page)));
        return text.toString();
    }

    /** Translates a heading, unless it has lower-case letters, which makes it the name of a node. */
    private static String heading(String text, Page page) {
        return text.chars().anyMatch(Character::isLowerCase) ? text : page.translate(text);
    }

    private int[] widths(List<List<Cell>> rows) {
        var widths = new int[rows.getFirst().size()];
        for (var row : rows) {
            for (var i = 0; i < widths.length; i++) {
                var width = Columns.of(row.get(i).text());
                widths[i] = width > widestAligned ? widths[i] : Math.max(widths[i], width);
            }
        }
        return widths;
    }

    private static String row(List<Cell> row, int[] widths, Page page) {
        var before = new StringBuilder();
        var column = 0;
        for (var i = 0; i < widths.length - 1; i++) {
            var cell = row.get(i);
            before.append(page.paint().apply(cell.tone(), cell.text()));
            var width = Math.max(widths[i], Columns.of(cell.text()));
            before.append(" ".repeat(width - Columns.of(cell.text()))).append(GAP);
            column += width + GAP.length();
        }
        var last = row.getLast();
        var room = page.width() - column;
        if (Columns.of(last.text()) <= room) {
            return (before + page.paint().apply(last.tone(), last.text())).stripTrailing() + "\n";
        }
        return room < LEAST_LAST
                ? before.toString().stripTrailing() + "\n" + BELOW
                        + page.painted(last.tone(), last.text(), BELOW.length())
                : before + page.painted(last.tone(), last.text(), column);
    }
}
