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
import java.util.Set;

/** Kits as text. */
public final class KitText {
    /** The abilities by which a kit declares its type. */
    private static final Set<String> TYPES = Set.of("DAEMON", "MANAGED", "EXTERNAL");

    private KitText() {}

    public static String list(KitList kits, Page page) {
        var table = new Table("KIT", "VERSION", "SOURCE", "SUMMARY");
        kits.kits().forEach(k -> table.row(k.name(), k.version(), directory(k.source()), k.summary()));
        kits.unloaded().forEach(k -> table.row(k.name(), k.version(), directory(k.source()), k.summary()));
        kits.families().forEach(f -> table.row(f.name() + ":NAME", "", name(f.source()), members(f, page)));
        var text = new StringBuilder(table.text(page));
        kits.refused()
                .forEach(r -> text.append(page.marked(
                        Tone.BAD, page.translate("{} cannot be used: {}", r.source(), page.relay(r.reason())))));
        kits.warnings().forEach(w -> text.append(page.marked(Tone.WARNING, page.relay(w.sentence()))));
        return text.toString();
    }

    /** A short name for the directory of a kit's file; {@code kit show} has the whole path. */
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
            return page.translate("no node has reported a kit yet") + "\n";
        }
        var headings = new ArrayList<>(List.of("KIT"));
        rows.getFirst().places().forEach(p -> headings.add(p.node()));
        var table = new Table(headings.toArray(String[]::new));
        for (var row : rows) {
            var cells = new ArrayList<Object>(List.of(row.kit()));
            row.places().forEach(p -> cells.add(cell(page.translate(p.text()), tone(p))));
            table.row(cells);
        }
        var text = new StringBuilder(table.text(page));
        problems.forEach(p -> text.append(page.marked(Tone.WARNING, page.translate(p.message()))));
        return text.toString();
    }

    private static Tone tone(KitRow.Place place) {
        return switch (place.state()) {
            case "differs", "missing" -> Tone.WARNING;
            case "none", "unknown" -> Tone.QUIET;
            default -> Tone.PLAIN;
        };
    }

    private static String members(KitFamily family, Page page) {
        var summary = page.relay(family.summary());
        return family.members().isEmpty()
                ? summary
                : page.translate("{} {}; ark kit show {}:NAME", family.members().size(), summary, family.name());
    }

    public static String one(Kit kit, Page page) {
        var abilities = kit.abilities().stream()
                .filter(ability -> !TYPES.contains(ability))
                .toList();
        var details = page.translate(
                "from {}; timeouts: restore {}, remove {}, check {}, recover {}{}\nabilities: {}\nneeds: {}",
                kit.source(),
                seconds(kit.restoreTimeoutMillis()),
                seconds(kit.removeTimeoutMillis()),
                seconds(kit.checkTimeoutMillis()),
                seconds(kit.recoverTimeoutMillis()),
                kit.releaseMillis() == 0 ? "" : ", release " + seconds(kit.releaseMillis()),
                abilities.isEmpty()
                        ? page.translate("only the four actions")
                        : String.join(" ", abilities).toLowerCase(Locale.ROOT),
                kit.needs().isEmpty() ? page.translate("not restricted") : String.join(" ", kit.needs()));
        var text = new StringBuilder(kit.name() + " " + kit.version() + ": " + kit.summary() + "\n" + details + "\n");
        kit.abilities().stream()
                .filter(TYPES::contains)
                .forEach(type -> text.append(page.translate("type: {}", type.toLowerCase(Locale.ROOT)))
                        .append('\n'));
        kit.guesses().forEach(guess -> text.append(page.marked(Tone.QUIET, page.relay(guess.sentence()))));
        return text.toString();
    }
}
