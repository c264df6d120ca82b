package io.genericark.shell.command.help;

import io.genericark.messages.Language;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;

/** A manual page in the macros of man(7): {@code ark(8)}, or one for a command with its subcommands. Pure. */
public final class ManualPage {
    private final Language language;
    private final StringBuilder roff = new StringBuilder();

    private ManualPage(Language language) {
        this.language = language;
    }

    /** The text of each page by its file name. */
    public static SortedMap<String, String> all(CommandSpec root, Language language, String version) {
        var pages = new TreeMap<String, String>();
        pages.put("ark.8", new ManualPage(language).overview(new CommandHelp(root, language), version));
        root.subcommands()
                .forEach((name, command) -> pages.put(
                        "ark-" + name + ".8",
                        new ManualPage(language)
                                .command(new CommandHelp(command.getCommandSpec(), language), version)));
        return pages;
    }

    private String overview(CommandHelp root, String version) {
        head(root, version);
        section("COMMANDS");
        for (var task : Task.of(root.command())) {
            macro(".SS", language.text(task.title()));
            task.below(root.command())
                    .forEach(each ->
                            item("ark-" + each.name() + "(8)", root.of(each).summary()));
        }
        section("FILES");
        item(
                "/etc/ark/ark.conf",
                language.text("the configuration of this node; /opt/ark/reference.conf explains each key"));
        item("/opt/ark/docs", language.text("the manual; begin with README.md"));
        return roff.toString();
    }

    private String command(CommandHelp help, String version) {
        head(help, version);
        if (!help.command().subcommands().isEmpty()) {
            section("COMMANDS");
            subcommands(help);
        }
        section("SEE ALSO");
        macro(".B", "ark(8)");
        return roff.toString();
    }

    private void subcommands(CommandHelp parent) {
        for (var task : Task.of(parent.command())) {
            for (var each : task.below(parent.command())) {
                var help = parent.of(each);
                macro(".SS", help.usage());
                body(help);
                subcommands(help);
            }
        }
    }

    private void head(CommandHelp help, String version) {
        var name = help.command().qualifiedName("-");
        roff.append(".\\\" -*- coding: UTF-8 -*-\n");
        roff.append(".TH " + name.toUpperCase(Locale.ROOT) + " 8 \"\" \"Generic ARK " + version + "\"\n.nh\n.ad l\n");
        section("NAME");
        roff.append(name).append(" \\- ");
        text(help.summary());
        section("SYNOPSIS");
        macro(".B", help.usage());
        section("DESCRIPTION");
        body(help);
    }

    private void body(CommandHelp help) {
        text(help.description());
        help.arguments().forEach(argument -> item(argument.label(), argument.meaning()));
        if (!help.notes().isEmpty()) {
            roff.append(".PP\n.nf\n");
            help.notes().lines().forEach(this::text);
            roff.append(".fi\n");
        }
    }

    private void section(String title) {
        macro(".SH", language.text(title));
    }

    private void item(String label, String meaning) {
        roff.append(".TP\n");
        macro(".B", label);
        text(meaning);
    }

    private void macro(String name, String argument) {
        roff.append(name).append(" \"").append(escaped(argument)).append("\"\n");
    }

    /** Appends a line of text. A leading period is escaped, because roff would take the line for a request. */
    private void text(String line) {
        roff.append(line.startsWith(".") ? "\\&" : "").append(escaped(line)).append('\n');
    }

    /** Escapes text for roff. Hyphens and quotes stay ASCII, so that commands can be pasted. */
    private static String escaped(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("\"", "\\(dq")
                .replace("'", "\\(aq")
                .replace("~", "\\(ti");
    }
}
