package io.genericark.shell.render;

import static io.genericark.shell.render.Table.cell;

import io.genericark.api.Preflight.Finding;
import io.genericark.core.Message;
import io.genericark.shell.render.Paint.Tone;
import java.util.List;
import java.util.Locale;

/** The findings of a preflight, as a table. */
public final class FindingsText {
    private static final int WIDEST_CHECK = 50;

    private FindingsText() {}

    public static String of(List<Finding> findings, Page page) {
        if (findings.isEmpty()) {
            return "";
        }
        var table = new Table("", "CHECK", "RESULT").aligningUpTo(WIDEST_CHECK);
        findings.forEach(f -> table.row(
                cell(page.translate(f.severity().name().toLowerCase(Locale.ROOT)), tone(f)),
                cell(page.relay(f.what())),
                cell(found(f, page))));
        return table.text(page);
    }

    private static String found(Finding finding, Page page) {
        var why = finding.why().isEmpty() ? "-" : finding.why();
        return finding.next().isEmpty()
                ? page.relay(why)
                : page.translate("{}. Next: {}", Message.unstructured(why), Message.unstructured(finding.next()));
    }

    private static Tone tone(Finding finding) {
        return switch (finding.severity()) {
            case OK -> Tone.GOOD;
            case WARNING, UNKNOWN, HELD, DEPENDENT, ABSENT -> Tone.WARNING;
            case ERROR -> Tone.BAD;
        };
    }
}
