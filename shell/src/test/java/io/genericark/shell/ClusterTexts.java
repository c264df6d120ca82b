package io.genericark.shell;

import io.genericark.config.TimingBudget;
import io.genericark.config.TimingConfig.Profile;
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
                            "plugin-api",
                            "runtime/base",
                            "runtime/guard",
                            "runtime/store",
                            "runtime/alerts",
                            "runtime/alert-sender",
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
                SOURCES.argument("/core/src/", "tx\\.addEvent", 2),
                SOURCES.template("/core/src/", "step\\.note", 1),
                SOURCES.template("/NodeStep", "note", 1),
                SOURCES.result("/KitCommands", "change"),
                SOURCES.result("/DataCopies", "problem"),
                SOURCES.result("/ChangeProblems", "progress"),
                SOURCES.result("/MissingDependency", "what"),
                SOURCES.result("/DrillStep\\.", "message"),
                SOURCES.result("/alert/Destination\\.", "unreached"),
                SOURCES.argument("/core/src/", "Problem\\.(error|warning)", 3),
                SOURCES.argument("/core/src/", "new Problem", 4),
                SOURCES.result("/OperationText", "what"),
                SOURCES.result("/QuorumView", "problem"),
                SOURCES.argument("/alert/Alert\\.", "new Alert", 7),
                titles());
    }

    /** What needs a translation: the headlines, the reasons and advice behind them, and the texts of reports. */
    static List<Text> sentences() {
        return all(
                headlines(),
                diagnostics(),
                arguments("/guard/", "new Answer\\.Notice", 2, 3),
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

    /** The titles of the problems and alerts that nodes and checks make. */
    static List<Text> titles() {
        return all(SOURCES.argument(REPORTING, DIAGNOSTIC, 0), SOURCES.argument(REPORTING, "new Diagnostic", 1));
    }

    /** The titles, reasons and advice of all diagnostics, and the refusals of a node. */
    static List<Text> diagnostics() {
        var files = REPORTING + "|/runtime/store/";
        return all(
                arguments(files, DIAGNOSTIC, 0, 2),
                arguments(files, "new Diagnostic", 1, 3),
                arguments("/runtime/(admin|node)/", "new AdminReply\\.Failed", 1, 1));
    }

    /** The problems of a configuration. */
    static List<Text> settings() {
        return all(
                arguments("/runtime/config/|/alert/(AlertsFile|DestinationReader)", "(.*\\.)?(error|warning)", 1, 3),
                arguments("/TimingBudget", "new Inequality", 2, 4));
    }

    /** The notes of an import, the lines of a plan or the audit, and the problems of a configuration: ark's own words from their beginning. */
    static List<Text> remarks() {
        return all(
                arguments("/shell/definition/", "changes\\.add", 2, 2),
                settings(),
                assembled(),
                SOURCES.result("/CommandDescription", "describe"),
                arguments("/alert-sender/", "new (IO|PartialDelivery)Exception", 0, 0),
                arguments("/shell/definition/", "changes\\.keep", 1, 1),
                arguments(IMPORTERS, "(.*\\.)?(remark|step|holdAll|leaveIncomplete)", 1, 1),
                arguments(IMPORTERS, "(.*\\.)?hold", 2, 2));
    }

    /** What commands ask, and why they fail: in the shell, or in what it calls. */
    static List<Text> replies() {
        var files = "/shell/src/|/runtime/(admin|config)/|/keys/KeyFile|/node/(admin|common|kits|plugins)/"
                + "|/membership/(ClusterRecovery|MemberCommands)";
        return all(
                arguments(
                        files,
                        "new (IO|IllegalArgument|TypeConversion|UnreadableBackup|RefusedChange|UnknownResult)Exception",
                        0,
                        0),
                arguments("/shell/src/|/runtime/(admin|node)/", "new (AdminReply\\.)?Failed", 1, 1),
                arguments("/runtime/admin/", "new (Later|Never)", 0, 1),
                arguments("/shell/src/", "(questions\\.print|until|.*\\.(ask|unchanged)|new Progress\\.\\w+)", 0, 0),
                arguments("/shell/src/", ".*\\.vouched", 3, 3),
                arguments("/shell/src/", "new Finding", 2, 3),
                arguments("/InitReport", "new Step", 0, 0),
                arguments("/SecretFiles|/S3AddressReader", "refused", 0, 2),
                arguments("/store/aws/", "(.*\\.)?noCredentials", 0, 1),
                SOURCES.result("/PasswordHints", "hint"),
                SOURCES.result("/KitCheck", "missing"));
    }

    /** The messages that have no values. {@link MessageCatalogueTest} checks the others. */
    static List<Text> phrases() {
        var calls = "Message\\.of|page\\.translate|Exit\\.\\w+\\.failure|(ark\\.)?(printErr|translate)";
        return arguments("/(core|shell|shell/[a-z]+)/src/", calls, 0, 0).stream()
                .filter(each -> !each.text().contains("{}") && !each.text().contains(SourceTexts.VALUE))
                .toList();
    }

    /** The literals of core, runtime and shell, and the texts that they put together with a plus sign. */
    static List<Text> concatenations() {
        return SOURCES.concatenations("/(core|plugin-api|runtime/[-a-z]+|shell|shell/[a-z]+)/src/");
    }

    /** Replies of a node or of picocli that {@link SourceTexts} cannot put together. */
    private static List<Text> assembled() {
        var done = "; running services were not interrupted";
        return Stream.concat(
                        TimingBudget.explain(Profile.DEFAULT.timing()).lines(),
                        Stream.of(
                                "my-kit 1.0 is installed, with kit my-app 1.0" + done,
                                "my-kit 1.1 replaces my-kit 1.0, with kit my-app 1.1" + done,
                                "my-kit 1.1 replaces my-kit 1.0, with kits a 1.1, b 1.1" + done,
                                "my-kit 1.0 is disabled" + done,
                                "my-kit 1.0 is uninstalled" + done,
                                "my-kit 1.1 is uninstalled, and my-kit 1.0 in /opt is used again" + done,
                                "the store /mnt/ark works, so it was not replaced",
                                "the store /mnt/ark was not replaced, because its object is intact; but node-b is lost",
                                "a cluster with quorum already exists, according to node-b. Next: ark status",
                                "a cluster with quorum already exists. Next: ark status",
                                "'many' is not an int",
                                "'many' is not a long",
                                "node-b is not answering, node-c is not there yet",
                                "'a/b' cannot be the name of a node: use at most 63 letters, digits, '-', '_' and '.',"
                                        + " starting with a letter or digit"))
                .map(text -> new Text("", text))
                .toList();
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
