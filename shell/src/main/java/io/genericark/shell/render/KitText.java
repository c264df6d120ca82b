package io.genericark.shell.render;

import static io.genericark.shell.render.ResourceText.seconds;
import static io.genericark.shell.render.Table.cell;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitFamily;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.core.health.Problem;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.KitRow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Kits as text. */
public final class KitText {
    private KitText() {}

    public static String list(KitList kits, Page page) {
        var table = new Table("KIT", "VERSION", "SOURCE", "SUMMARY");
        kits.kits().forEach(k -> table.row(k.name(), k.version(), directory(k.source()), k.summary()));
        kits.unloaded().forEach(k -> table.row(k.name(), k.version(), directory(k.source()), k.summary()));
        kits.families().forEach(f -> table.row(f.name() + ":NAME", "", name(f.source()), members(f)));
        var text = new StringBuilder(table.text(page));
        kits.refused().forEach(r -> text.append(page.marked(Tone.BAD, r.source() + " cannot be used: " + r.reason())));
        kits.warnings().forEach(w -> text.append(page.marked(Tone.WARNING, w.sentence())));
        return text.toString();
    }

    /** Where its file is; {@code kit show} has the whole path. */
    private static String directory(String source) {
        var parent = Path.of(source).getParent();
        if (parent == null) {
            return "";
        }
        return ScriptDirectories.ofThisProgram().filter(parent::equals).isPresent()
                ? "shipped"
                : name(parent.toString());
    }

    private static String name(String path) {
        return String.valueOf(Path.of(path).getFileName());
    }

    /** The kits of all nodes, one column per node, and what to do about differences. */
    public static String nodes(List<KitRow> rows, List<Problem> problems, Page page) {
        if (rows.isEmpty()) {
            return "no node has reported a kit yet\n";
        }
        var headings = new ArrayList<>(List.of("KIT"));
        rows.getFirst().places().forEach(p -> headings.add(p.node()));
        var table = new Table(headings.toArray(String[]::new));
        for (var row : rows) {
            var cells = new ArrayList<Object>(List.of(row.kit()));
            row.places().forEach(p -> cells.add(cell(p.text(), tone(p))));
            table.row(cells);
        }
        var text = new StringBuilder(table.text(page));
        problems.forEach(p -> text.append(page.marked(Tone.WARNING, p.sentence())));
        return text.toString();
    }

    private static Tone tone(KitRow.Place place) {
        return switch (place.state()) {
            case "differs", "missing" -> Tone.WARNING;
            case "none", "unknown" -> Tone.QUIET;
            default -> Tone.PLAIN;
        };
    }

    private static String members(KitFamily family) {
        return family.members().isEmpty()
                ? family.summary()
                : family.members().size() + " " + family.summary() + "; ark kit show " + family.name() + ":NAME";
    }

    public static String one(Kit kit) {
        return kit.name() + " " + kit.version() + ": " + kit.summary() + "\nfrom " + kit.source()
                + "; timeouts: restore "
                + seconds(kit.restoreTimeoutMillis()) + ", remove " + seconds(kit.removeTimeoutMillis()) + ", check "
                + seconds(kit.checkTimeoutMillis()) + ", recover " + seconds(kit.recoverTimeoutMillis())
                + (kit.releaseMillis() == 0 ? "" : ", release " + seconds(kit.releaseMillis()))
                + "\nabilities: "
                + (kit.abilities().isEmpty()
                        ? "only the four actions"
                        : String.join(" ", kit.abilities()).toLowerCase(Locale.ROOT))
                + "\nneeds: " + (kit.needs().isEmpty() ? "not restricted" : String.join(" ", kit.needs()))
                + "\n";
    }
}
