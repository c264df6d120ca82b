package io.genericark.shell.render;

import static io.genericark.shell.render.Table.cell;

import io.genericark.admin.AdminReply.Plugin;
import io.genericark.admin.AdminReply.PluginList;
import io.genericark.shell.render.Paint.Tone;
import java.util.Locale;

/** Kit jars as text. */
public final class PluginText {
    private PluginText() {}

    public static String list(PluginList plugins, Page page) {
        if (plugins.plugins().isEmpty()) {
            return page.translate("no plugins") + "\n";
        }
        var table = new Table("PLUGIN", "VERSION", "STATE", "KITS", "FILE");
        plugins.plugins()
                .forEach(p -> table.row(
                        p.id(),
                        p.version(),
                        cell(
                                page.translate(state(p)),
                                isRefused(p) || p.state().equals("MISSING") ? Tone.BAD : Tone.PLAIN),
                        String.join(" ", p.kits()),
                        p.file()));
        var text = new StringBuilder(table.text(page));
        plugins.plugins().stream()
                .filter(p -> p.allNodes() || !p.previous().isEmpty())
                .forEach(p -> text.append(page.painted(Tone.PLAIN, scope(p, page), 2)));
        plugins.plugins().stream()
                .filter(p -> !p.problem().isEmpty())
                .forEach(p -> text.append(page.marked(
                        isRefused(p) ? Tone.BAD : Tone.WARNING,
                        page.translate(
                                isRefused(p) ? "{} cannot be used: {}" : "{}: {}",
                                p.file(),
                                page.relay(p.problem())))));
        return text.toString();
    }

    private static String scope(Plugin plugin, Page page) {
        var scope = page.translate(
                plugin.allNodes() ? "{} is for all nodes" : "{} is for this node",
                plugin.id() + " " + plugin.version());
        return plugin.previous().isEmpty()
                ? scope
                : page.translate("{}; ark plugin rollback {} returns to {}", scope, plugin.id(), plugin.previous());
    }

    private static String state(Plugin plugin) {
        return isRefused(plugin) ? "refused" : plugin.state().toLowerCase(Locale.ROOT);
    }

    /** Whether the kit-host has refused a plugin. Other problems are those of files that can still be used. */
    private static boolean isRefused(Plugin plugin) {
        return !plugin.problem().isEmpty()
                && plugin.state().equals("ENABLED")
                && plugin.kits().isEmpty();
    }
}
