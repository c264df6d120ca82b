package io.genericark.shell.command.help;

import io.genericark.messages.Language;
import io.genericark.shell.command.help.CommandHelp.Argument;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.render.Columns;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** The help as text. Lines are wrapped between words, never cut. Pure. */
public final class HelpText {
    /** The commands that the launcher starts as programs of their own; the grammar does not have them. */
    public static final List<String> PROGRAMS = List.of("agent", "demo");

    private static final int WITHOUT_TERMINAL = 80;
    private static final int WIDEST = 100;
    /** The widest label that has its text next to it; that of a wider one begins on the next line. */
    private static final int LONGEST_LABEL = 36;

    private static final List<Argument> EVERY_DAY = List.of(
            new Argument("ark status", "show nodes, services and problems"),
            new Argument("ark why TAG|NODE|NUMBER", "explain a state, or a message such as ARK1105"),
            new Argument("ark resource start TAG", "start a service"),
            new Argument("ark resource stop TAG", "stop a resource; with --service, all its parts"),
            new Argument("ark switchover TAG [NODE]", "move a service to another node, now or later"),
            new Argument("ark node drain NODE", "move all services off a node, to work on it"),
            new Argument("ark node resume NODE", "let that node run services again"),
            new Argument("ark doctor [TAG] [--deep]", "check whether a takeover would work"),
            new Argument("ark history [audit|report]", "what happened, who did it, a month's downtime"),
            new Argument("ark logs [TAG|NODE]", "show the logs of all nodes"));

    /** Every other command, with the subcommands that people look for most. */
    private static final List<Argument> BY_SUBJECT = List.of(
            new Argument("Services", "resource create|set|prefer|restart|delete|clear|maintenance|list"),
            new Argument("Nodes", "node list|add|replace|remove|maintenance|fence"),
            new Argument("Cluster", "cluster quorum|stop|start|backup|restore|store|set|finish-upgrade"),
            new Argument("Failures", "alert, simulate, drill, failover approve|reject, support-bundle"),
            new Argument("Setup", "init, import, config, kit, plugin, secret, service, completion"),
            new Argument("Other", "data, diff, vip, ui, agent, demo, version"));

    private static final List<Argument> MORE = List.of(
            new Argument("ark help COMMAND|all|shell", "one command, all, scripts and exit codes"),
            new Argument("ark help policies|pcs|crm|lkcli", "policies, or the words of other tools"));

    private static final List<Argument> FOR_POLICIES = List.of(
            new Argument("ark resource set TAG NAME=VALUE", "change a policy"),
            new Argument("ark resource unset TAG NAME", "reset it to its default"),
            new Argument("ark resource show TAG", "show the present values"));

    private final Page page;
    private final Language language;

    public HelpText(Page terminal) {
        var width = terminal.width() == Page.UNLIMITED ? WITHOUT_TERMINAL : Math.min(terminal.width(), WIDEST);
        language = terminal.language();
        page = new Page(width, terminal.paint(), terminal.branches()).in(language);
    }

    /** The help of a command. That of {@code ark} itself fits 24 lines of 80 columns. */
    public String of(CommandSpec command) {
        var help = new CommandHelp(command, language);
        if (command.parent() == null) {
            return overview(help);
        }
        var general = help.of(command.root()).arguments().stream()
                .map(Argument::label)
                .map(label -> label.replaceFirst(", --\\w+", ""));
        return heading(help)
                + section(columns(help.arguments()))
                + section(subcommands(help))
                + section(
                        help.arguments().isEmpty()
                                ? ""
                                : paragraph(language.text(
                                        "For all commands: {}", general.collect(Collectors.joining(", ")))))
                + section(lines(help.notes()));
    }

    /** The text of {@code ark help NAME}, if the name is that of a topic. */
    public Optional<String> topic(CommandSpec root, String name) {
        var help = new CommandHelp(root, language);
        return switch (name) {
            case "all" -> Optional.of(subcommands(help));
            case "policies", "policy" -> Optional.of(policies());
            case "shell" -> Optional.of(lines(help.notes()) + section(columns(help.arguments())));
            default ->
                OtherTools.named(name)
                        .map(rows -> columns(rows.stream()
                                .map(row -> new Argument(row.words(), String.join("\n", row.ours())))
                                .toList()));
        };
    }

    private String policies() {
        var rows = PolicyTable.rows()
                .map(row -> new Argument(
                        row.name() + "=" + row.type().sample(),
                        language.text(row.summary()).replace("`", "")))
                .toList();
        return columns(rows) + examples(FOR_POLICIES);
    }

    private String overview(CommandHelp root) {
        var subjects = BY_SUBJECT.stream()
                .map(row -> new Argument(language.text(row.label()), row.meaning()))
                .toList();
        return heading(root) + examples(EVERY_DAY) + section(columns(subjects)) + examples(MORE);
    }

    private String examples(List<Argument> rows) {
        return section(columns(rows.stream()
                .map(row -> new Argument(row.label(), language.text(row.meaning())))
                .toList()));
    }

    private String heading(CommandHelp help) {
        return paragraph(language.text("Usage: ") + help.usage()) + paragraph(help.description());
    }

    private String subcommands(CommandHelp parent) {
        var longest = parent.command().subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        var text = new StringBuilder();
        for (var task : Task.of(parent.command())) {
            text.append(page.painted(Tone.HEADING, language.text(task.title()) + ":", 0));
            task.below(parent.command())
                    .forEach(each -> text.append(
                            row(new Argument(each.name(), parent.of(each).summary()), longest)));
        }
        return text.toString();
    }

    private String columns(List<Argument> rows) {
        var room = Math.min(LONGEST_LABEL, page.width() / 2);
        var longest = rows.stream()
                .mapToInt(row -> Columns.of(row.label()))
                .filter(width -> width <= room)
                .max()
                .orElse(0);
        return rows.stream().map(row -> row(row, longest)).collect(Collectors.joining());
    }

    private String row(Argument row, int labelColumns) {
        var indent = " ".repeat(labelColumns + 4);
        var gap = labelColumns - Columns.of(row.label());
        return "  " + row.label() + (gap < 0 ? "\n" + indent : " ".repeat(gap + 2))
                + row.meaning()
                        .lines()
                        .map(line -> page.painted(Tone.PLAIN, line, indent.length()))
                        .collect(Collectors.joining(indent));
    }

    private String lines(String text) {
        return text.lines().map(this::paragraph).collect(Collectors.joining());
    }

    private String paragraph(String text) {
        return page.painted(Tone.PLAIN, text, 0);
    }

    private static String section(String text) {
        return text.isEmpty() ? "" : "\n" + text;
    }
}
