package io.genericark.shell.command.common;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.shell.render.Columns;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import io.genericark.text.Printable;

/** One line of progress on stderr: rewritten in place on a colour terminal, else printed when it changes. */
public final class ProgressLine {
    private static final String REWRITE = "\r\u001b[K";

    private final Console console;
    private final Page page;
    private String last = "";

    public ProgressLine(Console console) {
        this.console = console;
        page = console.page();
    }

    public void show(Message message, long waitedMillis) {
        var text = Printable.of(console.language().text(message));
        if (live()) {
            var line = text + " (" + DurationText.text(waitedMillis) + ")";
            console.err().print(REWRITE + line.substring(0, Columns.fitting(line, page.width() - 1)));
        } else if (!text.equals(last)) {
            console.err().println(text);
        }
        last = text;
        console.err().flush();
    }

    public void end() {
        if (live() && !last.isEmpty()) {
            console.err().print(REWRITE);
            console.err().flush();
        }
    }

    private boolean live() {
        return page.paint() == Paint.ANSI;
    }
}
