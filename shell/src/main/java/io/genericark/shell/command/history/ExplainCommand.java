package io.genericark.shell.command.history;

import io.genericark.messages.CatalogueEntry;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.ExplanationText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ExplanationRow;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ark explain}: the message catalogue. */
@Command(
        name = "explain",
        description = {
            "Shows the cause of a numbered event, problem or alert, and what to do. Contacts no node.",
            "Without a number, lists all messages."
        })
public final class ExplainCommand extends Subcommand implements Callable<Integer> {
    private record Explained(List<ExplanationRow> messages) {}

    @Parameters(paramLabel = "NUMBER", arity = "0..1", description = "such as ARK1105, or 1105")
    private @Nullable String number;

    @Override
    public Integer call() {
        var entries = number == null ? MessageCatalogue.get().entries() : List.of(entry(number));
        var page = page();
        print(
                () -> number == null
                        ? ExplanationText.list(entries, page)
                        : ExplanationText.one(entries.getFirst(), page),
                () -> Json.document(
                        "ark.explain/1",
                        new Explained(entries.stream()
                                .map(entry -> ExplanationRow.of(entry, Language.ENGLISH))
                                .toList())),
                () -> entries.stream().map(CatalogueEntry::number).toList());
        return Exit.OK.code();
    }

    private static CatalogueEntry entry(String typed) {
        return MessageCatalogue.get()
                .entry(typed)
                .orElseThrow(() -> Exit.NOT_FOUND.failure(
                        "no message has the number {} in this version of ark. Next, for the list: ark explain", typed));
    }
}
