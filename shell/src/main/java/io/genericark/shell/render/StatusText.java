package io.genericark.shell.render;

import static io.genericark.shell.render.Table.cell;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.placement.Phase;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.HierarchyRow;
import io.genericark.shell.view.Names;
import io.genericark.shell.view.NodeRow;
import io.genericark.shell.view.ProblemRow;
import io.genericark.shell.view.ProtectionLines;
import io.genericark.shell.view.ProtectionRow;
import io.genericark.shell.view.ResourceRow;
import io.genericark.shell.view.StatusView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status page as text. Pure: the same view, width and paint give the same text. */
public final class StatusText {
    private final StatusView status;
    private final Page page;
    private final Paint paint;

    public StatusText(StatusView status, Page page) {
        this.status = status;
        this.page = page;
        paint = page.paint();
    }

    public String text() {
        if (status.cluster().isEmpty()) {
            var text = new StringBuilder(page.translate("{} on {}", heading(), status.node()));
            status.problems()
                    .forEach(p -> text.append('\n').append(problem(p, page).stripTrailing()));
            return text.append('\n').toString();
        }
        var folding = Folding.of(status);
        var lines = ProtectionLines.of(status);
        // scripts look for the words of a problem
        var problems = problems(page.isTerminal() ? lines.problems() : status.problems(), folding, page);
        var notes = notes(lines.notes(), folding, page) + notes(status.notes(), folding, page);
        var whole = cluster(Names::of) + services(status.resources()) + problems + notes;
        // what is cut off must matter least
        return page.fits(whole) ? whole : cluster(Names::first) + problems + services(troubledFirst()) + notes;
    }

    /** The resources of the services that have a problem, and then the others. */
    private List<ResourceRow> troubledFirst() {
        var subjects = status.problems().stream().map(ProblemRow::subject).collect(Collectors.toSet());
        var troubled = status.hierarchies().stream()
                .filter(service -> service.members().stream().anyMatch(subjects::contains))
                .flatMap(service -> service.members().stream())
                .collect(Collectors.toSet());
        return status.resources().stream()
                .sorted(Comparator.comparing(row -> !troubled.contains(row.tag())))
                .toList();
    }

    private String cluster(Function<List<String>, String> names) {
        var text = new StringBuilder(heading()).append('\n');
        text.append(nodes(names));
        if (!status.store().text().isEmpty()) {
            text.append(page.painted(Tone.PLAIN, page.translate(status.store()), 0));
        }
        if (!status.upgrade().isEmpty()) {
            text.append(page.painted(Tone.PLAIN, page.translate(status.upgrade()), 0));
        }
        if (!status.fencing().isEmpty()) {
            text.append(page.painted(Tone.PLAIN, page.translate(status.fencing()), 0));
        }
        return text.toString();
    }

    private String services(List<ResourceRow> rows) {
        return (rows.isEmpty()
                        ? page.translate("no resources yet; create one: ark resource create") + "\n"
                        : resources(rows))
                + (status.copies().isEmpty() ? "" : copies());
    }

    private String copies() {
        var table = new Table("REPLICATED", "NODE", "ROLE", "COPY", "LAG");
        for (var copy : status.copies()) {
            table.row(
                    cell(copy.tag().value()),
                    cell(copy.node().value()),
                    cell(markedIfUncertain(page.translate(copy.role()))),
                    cell(markedIfUncertain(page.translate(copy.state())), copy.current() ? Tone.GOOD : Tone.WARNING),
                    cell(DataText.lag(copy, page)));
        }
        return table.text(page);
    }

    public String heading() {
        if (status.cluster().isEmpty()) {
            return paint.apply(Tone.BAD, page.translate("NO CLUSTER"));
        }
        // scripts count the fields of this line
        return page.isTerminal()
                ? page.translate("Cluster {}   {}   {}", status.cluster(), quorum(), health())
                : page.translate(
                        "Cluster {}   {}   epoch {}   {}", status.cluster(), quorum(), status.epoch(), health());
    }

    private String quorum() {
        var quorum = status.quorum();
        return quorum.isReached()
                ? page.translate("quorum {} of {}", quorum.reached(), quorum.voters())
                : paint.apply(
                        Tone.BAD,
                        quorum.reached() >= quorum.needed() && quorum.voters() > 0
                                ? page.translate("NO QUORUM (no lease yet)")
                                : page.translate(
                                        "NO QUORUM ({} of {}, needs {})",
                                        quorum.reached(),
                                        quorum.voters(),
                                        quorum.needed()));
    }

    private String health() {
        var count =
                status.problems().stream().filter(row -> row.cause() == null).count();
        var silent = status.nodes().stream().filter(NodeRow::silent).findFirst();
        return switch (status.health()) {
            // scripts read the word that goes with the exit code
            case OK ->
                silent.isPresent() && page.isTerminal()
                        ? paint.apply(
                                Tone.WARNING,
                                page.translate("{} is silent", silent.get().node()))
                        : paint.apply(Tone.GOOD, page.translate("ok"));
            case DEGRADED ->
                paint.apply(
                        Tone.WARNING,
                        page.translate(count == 1 ? "degraded: {} problem" : "degraded: {} problems", count));
            case NO_QUORUM -> paint.apply(Tone.BAD, page.translate("data may be out of date"));
        };
    }

    public String nodes() {
        return nodes(Names::of);
    }

    private String nodes(Function<List<String>, String> names) {
        var hasSites = status.nodes().stream().anyMatch(node -> !node.site().isEmpty());
        var headings = Stream.of("NODE", "STATE", "ROLE", "SITE", "VERSION", "LAST HEARD", "PATHS", "IN SERVICE");
        var table =
                new Table(headings.filter(h -> hasSites || !h.equals("SITE")).toArray(String[]::new));
        for (var node : status.nodes()) {
            var row = new ArrayList<Table.Cell>();
            row.add(cell(node.node()));
            row.add(cell(markedIfUncertain(page.translate(NodeText.word(node, page))), tone(node)));
            row.add(cell(page.translate(node.role())));
            if (hasSites) {
                row.add(cell(node.site().isEmpty() ? "-" : node.site()));
            }
            row.add(cell(node.version().isEmpty() ? "-" : node.version()));
            row.add(cell(page.translate(DurationText.ago(node.heardMillisAgo()))));
            row.add(cell(paths(node)));
            row.add(cell(node.serving().isEmpty() ? "-" : markedIfUncertain(names.apply(node.serving()))));
            table.row(row);
        }
        return table.text(page);
    }

    private static Tone tone(NodeRow node) {
        if (node.state().equals("lost")) {
            return Tone.BAD;
        }
        return node.shownState().equals("online") ? Tone.GOOD : Tone.WARNING;
    }

    private String paths(NodeRow node) {
        if (node.node().equals(status.node())) {
            return "-";
        }
        var trip = node.pathsUp() == 0 || node.roundTripMillis() < 0
                ? ""
                : String.format(Locale.ROOT, "  %.0f ms", node.roundTripMillis());
        return node.pathsUp() + "/" + node.paths() + trip;
    }

    /** The table of resources. A selection of them is not indented, because the parent of a row may be missing. */
    public String resources(List<ResourceRow> rows) {
        var indent = rows.size() == status.resources().size() ? "  " : "";
        var table = new Table("RESOURCE", "KIT", "STATE", "ON", "SINCE", "LAST CHECK", "NOTE");
        var protection = verdicts();
        var silent = status.nodes().stream()
                .filter(node -> node.silent() && page.isTerminal())
                .map(NodeRow::node)
                .collect(Collectors.toSet());
        for (var resource : rows) {
            UnaryOperator<String> marked =
                    silent.contains(resource.on()) ? word -> word + "?" : this::markedIfUncertain;
            table.row(
                    cell(indent.repeat(resource.depth()) + resource.tag()),
                    cell(resource.kit()),
                    cell(marked.apply(StateWords.of(resource.state(), page)), tone(resource)),
                    cell(resource.on().isEmpty() ? "-" : marked.apply(resource.on())),
                    cell(resource.on().isEmpty() ? "-" : DurationText.text(resource.sinceMillisAgo())),
                    cell(check(resource)),
                    note(protection.get(resource.tag()), note(resource)));
        }
        return table.text(page);
    }

    /** The verdicts that the table shows, by the top resource of each service. */
    private Map<String, ProtectionRow.Verdict> verdicts() {
        // their rows say "unprotected" already
        var leftRunning = status.hierarchies().stream()
                .filter(row -> row.phase().equals(Phase.UNPROTECTED.name()))
                .map(HierarchyRow::name)
                .collect(Collectors.toSet());
        return status.quorum().isReached()
                ? status.protection().stream()
                        .filter(row -> !leftRunning.contains(row.hierarchy()))
                        .collect(Collectors.toMap(ProtectionRow::service, ProtectionRow::verdict))
                : Map.of();
    }

    private static Tone tone(ResourceRow resource) {
        return switch (resource.state()) {
            case "ISP" -> Tone.GOOD;
            case "ISU" -> Tone.WARNING;
            case "OSF", "ILLSTATE" -> Tone.BAD;
            default -> Tone.PLAIN;
        };
    }

    private String check(ResourceRow resource) {
        return resource.on().isEmpty() || resource.checkedMillisAgo() < 0
                ? "-"
                : page.translate(DurationText.ago(resource.checkedMillisAgo()));
    }

    /** The note of a service's top resource begins with its protection. */
    private Table.Cell note(ProtectionRow.@Nullable Verdict verdict, String note) {
        if (verdict == null) {
            return cell(note);
        }
        var word = switch (verdict) {
            case PROTECTED -> cell(page.translate("protected"), note.isEmpty() ? Tone.GOOD : Tone.PLAIN);
            case NOT_PROTECTED -> cell(page.translate("not protected"), Tone.WARNING);
            case RESTARTS_IN_PLACE -> cell(page.translate("restarts in place"));
            case UNKNOWN -> cell(page.translate("protection unknown"));
        };
        return note.isEmpty() ? word : cell(word.text() + "; " + note, word.tone());
    }

    private String note(ResourceRow resource) {
        var maintenance =
                resource.monitoring().equals("MAINTENANCE") ? page.translate("in maintenance: not checked") : "";
        var running = resource.running().isEmpty() ? "" : page.translate("{} runs", resource.running());
        return String.join(
                "; ",
                Stream.of(
                                page.translate(resource.doing()),
                                page.translate(resource.stopped()),
                                running,
                                maintenance,
                                page.translate(Message.of("{}", Message.unstructured(resource.note()))))
                        .filter(s -> !s.isEmpty())
                        .toList());
    }

    /** Appends a question mark to a state if the node has no quorum, and so does not know what has changed since. */
    private String markedIfUncertain(String word) {
        return status.quorum().isReached() ? word : word + "?";
    }

    /** A line for each problem, or for all that are alike. Effects are indented under their cause. */
    public static String problems(List<ProblemRow> rows, Folding folding, Page page) {
        return folding.problems(rows).stream()
                .map(row -> row.cause() == null ? problem(row, page) : effect(row, page))
                .collect(Collectors.joining());
    }

    private static String effect(ProblemRow effect, Page page) {
        return "  - " + page.painted(Tone.PLAIN, page.translate(effect.message()) + number(effect), 4);
    }

    /** A line for each note, or for all that are alike. */
    public static String notes(List<ProblemRow> rows, Folding folding, Page page) {
        return folding.problems(rows).stream().map(row -> note(row, page)).collect(Collectors.joining());
    }

    /** A line that says what is wrong and what to type. */
    public static String problem(ProblemRow problem, Page page) {
        return page.paint().apply(problem.severity() == Severity.ERROR ? Tone.BAD : Tone.WARNING, "!") + " "
                + page.painted(Tone.PLAIN, page.translate(AdviceText.inLine(problem, page)) + number(problem), 2)
                + AdviceText.below(problem, page);
    }

    /** A line about something that does not affect the health. */
    public static String note(ProblemRow note, Page page) {
        return page.painted(
                        Tone.PLAIN,
                        page.translate(
                                        note.severity() == Severity.INFO ? "note: {}" : "warning: {}",
                                        AdviceText.inLine(note, page))
                                + number(note),
                        0)
                + AdviceText.below(note, page);
    }

    /** The problem's message number in brackets. It goes at the end, so that a line begins as scripts expect. */
    private static String number(ProblemRow problem) {
        var number = problem.number();
        return number.isEmpty() ? "" : " [" + number + "]";
    }
}
