package io.genericark.shell.migration;

import io.genericark.core.Message;
import io.genericark.messages.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A translation as a definition file: the steps, the commands, the commands that wait for a step, and the other remarks. */
public final class TranslationText {
    private final List<String> lines = new ArrayList<>();

    private final Language language;

    private TranslationText(Language language) {
        this.language = language;
    }

    public static String of(Translation translation, Language language) {
        var text = new TranslationText(language);
        text.summary(translation);
        text.lines.addAll(translation.commands());
        text.waiting(translation);
        text.remarks(translation);
        return String.join("\n", text.lines) + "\n";
    }

    private void summary(Translation translation) {
        comment(language.text(
                "Translated from another cluster. To see what it would change: ark cluster apply FILE --plan"));
        if (translation.steps().isEmpty()) {
            return;
        }
        paragraph("To do, with the lines of the imported file:");
        var number = 0;
        for (var step : translation.steps()) {
            comment("  " + ++number + ". " + language.text("{} (line {})", language.ownText(step.text()), step.line()));
        }
        if (!translation.held().isEmpty()) {
            comment(language.text("This file does not start:"));
            translation
                    .held()
                    .forEach(held -> comment("  " + language.text("{}, because of {}", tags(held), steps(held))));
        }
        lines.add("");
    }

    private void waiting(Translation translation) {
        if (!translation.incomplete().isEmpty()) {
            paragraph(
                    "Uncomment these commands when their steps are done. Fill in any {} first:",
                    TranslatedResource.BLANK);
            translation.incomplete().forEach(this::commentOut);
        }
        for (var held : translation.held()) {
            paragraph("After {}, uncomment:", steps(held));
            held.commands().forEach(this::commentOut);
        }
    }

    private void remarks(Translation translation) {
        var steps = translation.steps().stream().map(Step::asRemark).collect(Collectors.toSet());
        var others = translation.remarks().stream()
                .filter(remark -> !steps.contains(remark))
                .toList();
        if (!others.isEmpty()) {
            paragraph("Not translated, or not exactly, by line of the imported file:");
            others.forEach(remark -> comment(remark.line() + ": " + language.ownText(remark.text())));
        }
    }

    private String tags(Translation.Held held) {
        return String.join(language == Language.JAPANESE ? "、" : " and ", held.tags());
    }

    private static Message steps(Translation.Held held) {
        return Message.of(
                held.steps().size() == 1 ? "step {}" : "steps {}",
                held.steps().stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }

    private void paragraph(String heading, Object... values) {
        if (!lines.getLast().isEmpty()) {
            lines.add("");
        }
        comment(language.text(heading, values));
    }

    private void commentOut(String command) {
        command.lines().forEach(this::comment);
    }

    /** Adds a comment, always on one line: what the imported file contains must not become a command. */
    private void comment(String text) {
        lines.add("# " + text.replaceAll("[\\p{Cntrl}\\v]", " "));
    }
}
