package io.genericark.shell.render;

import io.genericark.admin.AdminReply;
import io.genericark.shell.render.Paint.Tone;
import java.util.Locale;

/** One traced action of a kit, as text. */
public final class KitRunText {
    private static final int INDENT = 2;

    private KitRunText() {}

    /** What the kit has printed is indented; calls of {@code ctx} begin with {@code +}, as in the trace of a shell. Lines are not wrapped. */
    public static String line(AdminReply.KitLogLine line, Page page) {
        return switch (line.level()) {
                    case "TRACE" -> page.paint().apply(Tone.QUIET, "+ " + line.text());
                    case "DEBUG" -> "    " + page.paint().apply(Tone.BAD, line.text());
                    case "WARN", "ERROR" ->
                        "  "
                                + page.paint()
                                        .apply(
                                                Tone.WARNING,
                                                line.level().toLowerCase(Locale.ROOT) + ": " + line.text());
                    default -> "  " + line.text();
                }
                + "\n";
    }

    /** The outcome with its reason, and the call stack of an error. */
    public static String result(String action, AdminReply.KitRan ran, Tone tone, Page page) {
        var text = new StringBuilder();
        ran.answer().forEach(line -> text.append(line).append('\n'));
        text.append(action + ": " + page.paint().apply(tone, ran.outcome()) + " (" + ran.tookMillis() + " ms)\n");
        if (!ran.reason().isEmpty()) {
            text.append(" ".repeat(INDENT)).append(page.painted(tone, page.relay(ran.reason()), INDENT));
        }
        if (tone != Tone.GOOD) { // a start repeats the check, whose first attempts may throw
            ran.log().stream().filter(KitRunText::isOfCallStack).forEach(line -> text.append(line(line, page)));
        }
        if (!ran.warning().isEmpty()) {
            text.append(" ".repeat(INDENT))
                    .append(page.painted(
                            Tone.WARNING, page.translate("warning: {}", page.relay(ran.warning())), INDENT));
        }
        return text.toString();
    }

    public static boolean isOfCallStack(AdminReply.KitLogLine line) {
        return line.level().equals("DEBUG") && line.text().startsWith("at ");
    }
}
