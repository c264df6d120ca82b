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
            return page.translate("alerts have no destination") + "\n";
        }
        var table = new Table("DESTINATION", "TYPE", "GETS", "TO", "LAST SUCCESS", "NOW");
        alerts.destinations()
                .forEach(each -> table.row(
                        each.destination(),
                        each.type(),
                        page.language().ownText(each.gets()),
                        each.to(),
                        page.translate(DurationText.ago(each.lastSuccessMillisAgo())),
                        cell(now(each, page), each.reason().isEmpty() ? Tone.PLAIN : Tone.BAD)));
        return table.text(page)
                + letters("WAITING", alerts.waiting(), page)
                + letters("GIVEN UP", alerts.failed(), page)
                + letters("SENT", alerts.sent(), page);
    }

    private static String now(AlertsView.Destination destination, Page page) {
        var reason = page.language().ownText(destination.reason());
        if (destination.waiting() == 0) {
            return reason;
        }
        return reason.isEmpty()
                ? page.translate("{} waiting", destination.waiting())
                : page.translate(
                        "{} waiting: {}; next attempt {}",
                        destination.waiting(),
                        reason,
                        DurationText.in(destination.nextMillis()));
    }

    private static String letters(String title, List<AlertsView.Letter> letters, Page page) {
        if (letters.isEmpty()) {
            return "";
        }
        var table = new Table(title, "TO", "ALERT");
        letters.forEach(each -> table.row(
                page.translate(DurationText.ago(each.millisAgo())), each.destination(), page.relay(each.text())));
        return "\n" + table.text(page);
    }

    public static String tested(List<AlertsView.Test> tests, Page page) {
        var table = new Table("DESTINATION", "TO", "RESULT");
        tests.forEach(each -> table.row(
                each.destination(),
                each.to(),
                each.problem().isEmpty()
                        ? cell(page.translate("sent"), Tone.GOOD)
                        : cell(page.translate("failed: {}", page.language().ownText(each.problem())), Tone.BAD)));
        return table.text(page);
    }
}
