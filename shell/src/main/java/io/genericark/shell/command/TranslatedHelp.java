package io.genericark.shell.command;

import io.genericark.shell.render.Language;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** The help of the grammar in another language than English. */
final class TranslatedHelp {
    private final Language language;

    TranslatedHelp(Language language) {
        this.language = language;
    }

    /** Changes the texts of this command and of all below it. */
    void apply(CommandLine command) {
        var usage = command.getCommandSpec().usageMessage();
        usage.description(paragraph(usage.description()))
                .footer(paragraph(usage.footer()))
                .synopsisHeading(language.text("Usage: "))
                .commandListHeading(language.text("Commands:") + "%n");
        command.setHelpFactory(this::help);
        command.getSubcommands().values().forEach(this::apply);
    }

    /** Lines that belong together are one entry of the catalogue. */
    private String[] paragraph(String[] lines) {
        return lines.length == 0
                ? lines
                : language.text(String.join("\n", lines)).split("\n", -1);
    }

    /** The description of an option cannot be changed, so it is translated where it is laid out. */
    private Help help(CommandSpec command, Help.ColorScheme colours) {
        return new Help(command, colours) {
            @Override
            public IOptionRenderer createDefaultOptionRenderer() {
                var english = super.createDefaultOptionRenderer();
                return (option, labels, scheme) -> translated(english.render(option, labels, scheme), scheme);
            }

            @Override
            public IParameterRenderer createDefaultParameterRenderer() {
                var english = super.createDefaultParameterRenderer();
                return (parameter, labels, scheme) -> translated(english.render(parameter, labels, scheme), scheme);
            }
        };
    }

    /** The description is the last cell of each row. */
    private Help.Ansi.Text[][] translated(Help.Ansi.Text[][] rows, Help.ColorScheme scheme) {
        for (var row : rows) {
            row[row.length - 1] = scheme.text(language.text(row[row.length - 1].plainString()));
        }
        return rows;
    }
}
