package io.genericark.shell.render;

import static io.genericark.shell.render.Table.cell;

import io.genericark.core.DurationText;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.AlertsView;
import java.util.List;

/** Alerts and their destinations as text. */
public final class AlertText {
    private AlertText() {}

    public static String list(AlertsView alerts, Page page) {
        if (alerts.destinations().isEmpty()) {
            return "nobody gets alerts\n";
        }
        var table = new Table("DESTINATION", "TYPE", "GETS", "TO", "LAST SUCCESS", "NOW");
        alerts.destinations()
                .forEach(each -> table.row(
                        each.destination(),
                        each.type(),
                        each.gets(),
                        each.to(),
                        page.say(DurationText.ago(each.lastSuccessMillisAgo())),
                        cell(now(each), each.reason().isEmpty() ? Tone.PLAIN : Tone.BAD)));
        return table.text(page)
                + letters("WAITING", alerts.waiting(), page)
                + letters("GIVEN UP", alerts.failed(), page)
                + letters("SENT", alerts.sent(), page);
    }

    private static String now(AlertsView.Destination destination) {
        var waiting = destination.waiting() == 0 ? "" : destination.waiting() + " waiting";
        if (waiting.isEmpty()) {
            return destination.reason();
        }
        return destination.reason().isEmpty()
                ? waiting
                : waiting + ": " + destination.reason() + "; next attempt " + DurationText.in(destination.nextMillis());
    }

    private static String letters(String title, List<AlertsView.Letter> letters, Page page) {
        if (letters.isEmpty()) {
            return "";
        }
        var table = new Table(title, "TO", "ALERT");
        letters.forEach(
                each -> table.row(page.say(DurationText.ago(each.millisAgo())), each.destination(), each.text()));
        return "\n" + table.text(page);
    }

    public static String tested(List<AlertsView.Test> tests, Page page) {
        var table = new Table("DESTINATION", "TO", "RESULT");
        tests.forEach(each -> table.row(
                each.destination(),
                each.to(),
                each.problem().isEmpty() ? cell("sent", Tone.GOOD) : cell("failed: " + each.problem(), Tone.BAD)));
        return table.text(page);
    }
}
