package io.genericark.shell.session;

import org.jline.terminal.Size;
import org.jline.terminal.Terminal;

/**
 * Gives a terminal that reports no size, such as a serial console, 80 columns and 24 rows until it is closed. JLine would show neither
 * prompts nor typed text on it. A dumb terminal needs no size.
 */
public final class AssumedSize implements AutoCloseable {
    private static final int COLUMNS = 80;
    private static final int ROWS = 24;

    private final Terminal terminal;
    private final Size reported;
    private final Size assumed;

    public AssumedSize(Terminal terminal) {
        this.terminal = terminal;
        reported = terminal.getSize();
        assumed = terminal.getType().startsWith(Terminal.TYPE_DUMB)
                ? reported
                : new Size(
                        reported.getColumns() > 0 ? reported.getColumns() : COLUMNS,
                        reported.getRows() > 0 ? reported.getRows() : ROWS);
        if (!assumed.equals(reported)) {
            terminal.setSize(assumed);
        }
    }

    /** Restores the terminal's reported size, unless it has got another one in the meantime. */
    @Override
    public void close() {
        if (!assumed.equals(reported) && assumed.equals(terminal.getSize())) {
            terminal.setSize(reported);
        }
    }
}
