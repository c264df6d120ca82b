package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.OperationResult;
import io.genericark.core.history.Steps;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.HistoryView;
import io.genericark.shell.view.OperationRow;
import io.genericark.shell.view.OperationView;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Operations as text: a table, or one with its steps. */
public final class HistoryText {
    private final Page page;
    private final DateTimeFormatter times;

    public HistoryText(Page page, ZoneId zone) {
        this.page = page;
        times = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(zone);
    }

    public String list(HistoryView history) {
        var table = new Table("ID", "TIME", "TOOK", "BY", "WHAT");
        for (var row : history.operations()) {
            table.row(
                    Table.cell(row.id()),
                    Table.cell(time(row.atMillis())),
                    Table.cell(row.tookMillis() == 0 ? "" : took(row)),
                    Table.cell(row.by()),
                    Table.cell(
                            page.translate(row.failedParts().isEmpty() ? row.text() : row.textWithCause()), tone(row)));
        }
        var text = new StringBuilder(
                history.operations().isEmpty() ? page.translate("no operations") + "\n" : table.text(page));
        history.gaps().forEach(gap -> text.append(gap(gap)));
        return text.toString();
    }

    public String one(OperationView shown) {
        var row = shown.operation();
        var text = new StringBuilder(page.painted(tone(row), row.id() + ": " + page.translate(row.text()), 0));
        var took =
                row.tookMillis() == 0 ? "" : page.translate(row.isOpen() ? ", goes on for {}" : ", took {}", took(row));
        var by = row.by().isEmpty() ? "" : page.translate(", asked by {}", row.by());
        text.append("  " + time(row.atMillis()) + took + by + "\n");
        for (var i = 0; i < shown.steps().size(); i++) {
            if (i == Steps.FIRST && shown.stepsLeftOut() > 0) {
                text.append("            " + page.translate("... {} more steps ...", shown.stepsLeftOut()) + "\n");
            }
            text.append(step(shown.steps().get(i)));
        }
        if (row.shortestMillis() < row.tookMillis()) {
            text.append(note(Message.of(
                    "the outage began between {} and {}; no node has recorded the exact time",
                    time(row.atMillis()),
                    time(row.latestStartMillis()))));
        }
        if (shown.clocksApartMillis() > 0) {
            text.append(note(Message.of(
                    "the clocks of the nodes differ by {} or more, so these times are not exact. Next: synchronize the clocks",
                    seconds(shown.clocksApartMillis()))));
        }
        return text.toString();
    }

    private String step(OperationView.Step step) {
        var mark = step.severity() == Severity.INFO ? "  " : "! ";
        var before = String.format(Locale.ROOT, "%+10.3f  ", step.afterMillis() / 1e3)
                + EventText.number(step.number())
                + mark;
        var text = page.translate(EventText.by(step.text(), step.by()));
        return before + page.painted(EventText.tone(step.severity()), text, before.length());
    }

    private String gap(HistoryGap gap) {
        var from = time(gap.fromMillis());
        var until = time(gap.untilMillis());
        Message missing;
        if (gap.fromMillis() == 0) {
            missing = gap.untilMillis() == 0
                    ? Message.of("operations may be missing here")
                    : Message.of("operations until {} may be missing here", until);
        } else {
            missing = gap.untilMillis() == 0
                    ? Message.of("operations from {} may be missing here", from)
                    : Message.of("operations from {} until {} may be missing here", from, until);
        }
        return note(Message.of("{}: {}. Next, on another node: ark history", missing, Message.unstructured(gap.why())));
    }

    private String note(Message text) {
        return page.paint().apply(Tone.WARNING, "!") + " " + page.painted(Tone.PLAIN, page.translate(text), 2);
    }

    private String time(long millis) {
        return times.format(Instant.ofEpochMilli(millis));
    }

    private String took(OperationRow row) {
        return bounds(row.shortestMillis(), row.tookMillis(), page);
    }

    /** A duration, or its two bounds if they differ. */
    static String bounds(long atLeastMillis, long atMostMillis, Page page) {
        var least = seconds(atLeastMillis);
        var most = seconds(atMostMillis);
        return least.equals(most) ? most : page.translate("{} to {}", least, most);
    }

    /** {@code 0.310s}, {@code 12.4s}, {@code 1h 32m}. */
    static String seconds(long millis) {
        var minutes = millis / 60_000;
        if (minutes >= 60) {
            return minutes / 60 + "h " + minutes % 60 + "m";
        }
        return minutes >= 2
                ? minutes + "m " + millis / 1_000 % 60 + "s"
                : String.format(Locale.ROOT, millis < 10_000 ? "%.2fs" : "%.1fs", millis / 1e3);
    }

    private static Tone tone(OperationRow row) {
        var result = OperationResult.valueOf(row.result());
        return result == OperationResult.NOWHERE
                ? Tone.BAD
                : result == OperationResult.PARTIAL ? Tone.WARNING : Tone.PLAIN;
    }
}
