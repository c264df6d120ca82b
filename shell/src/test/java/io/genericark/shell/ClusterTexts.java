package io.genericark.shell;

import io.genericark.core.resource.ResourceState;
import io.genericark.shell.SourceTexts.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Every wording of events, problems, alerts and reports that the sources can produce, and those of the golden scenarios. */
final class ClusterTexts {
    static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));

    private static final SourceTexts SOURCES = new SourceTexts(
            ROOT,
            Stream.of(
                            "core",
                            "runtime/base",
                            "runtime/guard",
                            "runtime/store",
                            "runtime/alerts",
                            "runtime/node",
                            "runtime/admin",
                            "runtime/config",
                            "runtime/kit-client",
                            "runtime/kit-host",
                            "shell",
                            "shell/importers",
                            "shell/web")
                    .map(module -> module + "/src/main/java")
                    .toList());
    private static final String DIAGNOSTIC = "Diagnostic\\.(error|warning|note)";
    private static final String REPORTING =
            "/(core|runtime/alerts|runtime/node)/src/|/setup/(Machine|Firewall|SeLinux)Check";
    private static final String IMPORTERS = "/shell/(pacemaker|lifekeeper|migration)/";
    private static final Pattern DECISION = Pattern.compile(" *[0-9.]+s +log +(?:ERROR: |WARNING: )?(.*)");

    private ClusterTexts() {}

    /** What needs a number: events, and the first part of problems and alerts. */
    static List<Text> headlines() {
        return all(
                SOURCES.template("/core/src/", "tx\\.(info|warning|error)", 1),
                SOURCES.argument("/core/src/", "tx\\.say", 2),
                SOURCES.template("/core/src/", "step\\.note", 1),
                SOURCES.template("/NodeStep", "note", 1),
                SOURCES.result("/KitCommands", "change").stream()
                        .map(change -> new Text(change.file(), SourceTexts.VALUE + " " + change.text()))
                        .toList(),
                SOURCES.result("/DrillResult", "word").stream()
                        .map(word -> new Text(word.file(), "drill 1 of web " + word.text()))
                        .toList(),
                Stream.of(ResourceState.values())
                        .map(state -> new Text("ResourceState", "web is " + state + " on a"))
                        .toList(),
                SOURCES.result("/DataCopies", "problem"),
                SOURCES.result("/ChangeProblems", "progress"),
                SOURCES.result("/DrillStep\\.", "message"),
                SOURCES.result("/alert/Destination\\.", "unreached"),
                SOURCES.argument("/core/src/", "Problem\\.(error|warning)", 3),
                SOURCES.argument("/core/src/", "new Problem", 4),
                SOURCES.result("/OperationText", "what"),
                SOURCES.result("/QuorumView", "problem"),
                SOURCES.argument("/alert/Alert\\.", "new Alert", 7),
                SOURCES.argument("/guard/", "new Answer\\.Notice", 0),
                SOURCES.argument(REPORTING, DIAGNOSTIC, 0),
                SOURCES.argument(REPORTING, "new Diagnostic", 1));
    }

    /** What needs a translation: the headlines, the reasons and advice behind them, and the texts of reports. */
    static List<Text> sentences() {
        var files = REPORTING + "|/runtime/store/";
        return all(
                headlines(),
                arguments(files, DIAGNOSTIC, 0, 2),
                arguments(files, "new Diagnostic", 2, 3),
                arguments("/guard/", "new Answer\\.Notice", 1, 2),
                arguments("/alert/Alert\\.", "new Alert", 8, 8),
                arguments("/TestMessages", "Alert\\.test", 2, 2),
                arguments("/core/src/", "Problem\\.(error|warning)", 4, 4),
                arguments("/core/src/", ".*\\.because", 0, 0).stream()
                        .filter(text -> text.file().endsWith("Problems"))
                        .toList(),
                arguments("/core/src/", "(step\\.)?releaseAll", 1, 1),
                arguments("/history/", "new HistoryGap", 2, 2),
                arguments(IMPORTERS, "new UnreadableConfigurationException", 0, 0));
    }

    /** The notes of an import and the lines of a plan, which are ark's own words from their beginning. */
    static List<Text> remarks() {
        return all(
                arguments("/shell/definition/", "changes\\.add", 2, 2),
                arguments("/shell/definition/", "changes\\.keep", 1, 1),
                arguments(IMPORTERS, "(.*\\.)?(remark|step|holdAll|leaveIncomplete)", 1, 1),
                arguments(IMPORTERS, "(.*\\.)?hold", 2, 2));
    }

    /** The messages that have no values. {@link MessageCatalogueTest} checks the others. */
    static List<Text> phrases() {
        var calls = "Message\\.of|page\\.say|Exit\\.\\w+\\.failure|(ark\\.)?(tell|say)";
        return arguments("/(core|shell|shell/[a-z]+)/src/", calls, 0, 0).stream()
                .filter(each -> !each.text().contains("{}") && !each.text().contains(SourceTexts.VALUE))
                .toList();
    }

    /** The literals of core, runtime and shell, and the texts that they put together with a plus sign. */
    static List<Text> concatenations() {
        return SOURCES.concatenations("/(core|runtime/[-a-z]+|shell|shell/[a-z]+)/src/");
    }

    /** The events in the traces of the golden scenarios. */
    static List<Text> events() throws IOException {
        return traces(DECISION).stream()
                .filter(line -> !line.text().matches("(accepted|refused|ignored|no quorum)\\b.*"))
                .toList();
    }

    /** The first group of each matching line of the scenarios. */
    static List<Text> traces(Pattern line) throws IOException {
        var found = new ArrayList<Text>();
        try (var files = Files.list(scenarios())) {
            for (var file : files.filter(each -> each.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                Files.readAllLines(file).stream()
                        .map(line::matcher)
                        .filter(match -> match.matches())
                        .map(match -> new Text(String.valueOf(file.getFileName()), String.valueOf(match.group(1))))
                        .distinct()
                        .forEach(found::add);
            }
        }
        return found;
    }

    static Path scenarios() {
        return ROOT.resolve("core/src/test/resources/scenarios");
    }

    private static List<Text> arguments(String files, String callee, int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(position -> SOURCES.argument(files, callee, position))
                .flatMap(List::stream)
                .toList();
    }

    @SafeVarargs
    private static List<Text> all(List<Text>... parts) {
        var all = new ArrayList<Text>();
        for (var part : parts) {
            all.addAll(part);
        }
        return all.stream().distinct().toList();
    }
}
