package io.genericark.shell.render;

import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.AuditRow;
import io.genericark.shell.view.AuditView;
import java.time.ZoneId;
import java.util.Locale;

/** Requests of administrators as a table. */
public record AuditText(Page page, ZoneId zone) {

    public String list(AuditView audit) {
        if (audit.requests().isEmpty()) {
            return page.translate("no requests") + "\n";
        }
        var table = new Table("TIME", "BY", "NODE", "RESULT", "REQUEST");
        for (var row : audit.requests()) {
            var done = row.result().equals("DONE");
            table.row(
                    Document.time(row.atMillis(), zone),
                    row.by(),
                    row.node().isEmpty() ? "-" : row.node(),
                    Table.cell(
                            page.translate(row.result().toLowerCase(Locale.ROOT).replace('_', ' ')),
                            done ? Tone.PLAIN : Tone.WARNING),
                    what(row, done));
        }
        return table.text(page);
    }

    private String what(AuditRow row, boolean done) {
        var request = page.language().ownText(row.request());
        return done || row.answer().isEmpty() ? request : request + ": " + page.translate(row.answer());
    }
}
