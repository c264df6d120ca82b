package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.shell.view.RecoveryView;
import io.genericark.text.Printable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;

/** The plan of a recovery as text. */
public final class RecoveryText {
    private RecoveryText() {}

    public static String of(RecoveryView view, Page page) {
        var text = new StringBuilder();
        line(
                text,
                page,
                Message.of(
                        "The disk of {} holds cluster {} up to log entry {}; its last event was at {}.",
                        view.node(),
                        view.cluster(),
                        view.lastIndex(),
                        Instant.ofEpochMilli(view.lastEventMillis()).truncatedTo(ChronoUnit.SECONDS)));
        if (view.unconfirmed() > 0) {
            line(
                    text,
                    page,
                    Message.of("Entries that are not known to be committed are applied, too: {}.", view.unconfirmed()));
        }
        var table = new Table("RESOURCE", "KIT", "LAST ON", "AFTERWARDS");
        view.resources()
                .forEach(row -> table.row(
                        row.tag().value(),
                        row.kit(),
                        row.lastOn().isEmpty() ? "-" : row.lastOn(),
                        page.translate(row.afterwards())));
        text.append('\n').append(table.text(page)).append('\n');
        var voters = new ArrayList<>(view.dropped());
        if (!view.store().isEmpty()) {
            voters.add(view.store());
        }
        line(
                text,
                page,
                Message.of(
                        "{} becomes the only voter, without {}. Changes that it has missed are lost.",
                        view.node(),
                        String.join(", ", voters)));
        line(text, page, Message.of("The old log is kept in {}.", view.keptIn()));
        for (var node : view.dropped()) {
            var left = view.resources().stream()
                    .filter(row -> row.unprotected() && row.lastOn().equals(node))
                    .map(RecoveryView.Row::tag)
                    .toList();
            if (!left.isEmpty()) {
                line(
                        text,
                        page,
                        Message.of(
                                "warning: {} left {} running unprotected, so nothing stops that there. Next, before the recovery: switch {} off",
                                node,
                                Message.words(left),
                                node));
            }
        }
        return text.toString();
    }

    private static void line(StringBuilder text, Page page, Message message) {
        text.append(Printable.of(page.translate(message))).append('\n');
    }
}
