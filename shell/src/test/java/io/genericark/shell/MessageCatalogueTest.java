package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight;
import io.genericark.audit.AuditEntry;
import io.genericark.core.Message;
import io.genericark.core.node.Activity;
import io.genericark.core.replica.CopyStatus;
import io.genericark.core.resource.DataState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.messages.Language;
import io.genericark.messages.MessageParser;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.definition.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** The Japanese catalogue keeps up with the code: the templates of core and shell, the help, and the texts of the page. */
@Tag("ci")
class MessageCatalogueTest {
    private static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
    private static final Map<String, String> CATALOGUE =
            JsonMapper.shared().readValue(Language.catalogue(), new TypeReference<>() {});
    /** The words that a node sends for its own constants. */
    private static final List<String> STATES_OF_A_NODE =
            List.of("enabled", "disabled", "replaced", "leader", "follower", "candidate");

    private static final String LITERAL = "\"(?:\\\\.|[^\"\\\\\\n])*+\"";
    private static final Pattern CONSTANT = Pattern.compile(LITERAL + "(?:\\s*\\+\\s*" + LITERAL + ")*+");
    private static final Pattern NOT_SHOWN =
            Pattern.compile("(?s)\"\"\".*?\"\"\"|/\\*\\*.*?\\*/|'\\\\?\"'|LOG\\.\\w+\\([^;]*;");

    @Test
    void everyTemplateWithWordsIsTranslated() throws IOException {
        assertThat(constants())
                .filteredOn(text -> text.contains("{}")
                        && text.matches("(?s).*[A-Za-z]{2}.*")
                        && !text.matches("ark [-a-zA-Z {}=]*"))
                .hasSizeGreaterThan(500)
                .filteredOn(template -> !CATALOGUE.containsKey(template))
                .isEmpty();
    }

    @Test
    void allHelpAndEveryTextOfThePageIsTranslated() throws IOException {
        assertThat(Stream.concat(help(Ran.grammar()), ofThePage().stream()))
                .hasSizeGreaterThan(400)
                .filteredOn(text -> !CATALOGUE.containsKey(text))
                .isEmpty();
    }

    @Test
    void noEntryIsLeftOver() throws IOException {
        var used = new HashSet<>(constants());
        used.addAll(ofThePage());
        help(Ran.grammar()).forEach(used::add);
        Stream.concat(Stream.of(MembershipState.values()), Stream.of(NodeMode.values()))
                .map(state -> state.name().toLowerCase(Locale.ROOT))
                .forEach(word -> used.addAll(List.of("it is " + word, "it is in " + word, "{} is " + word)));

        Stream.of(DataState.values()).map(DataState::word).forEach(used::add);
        used.addAll(STATES_OF_A_NODE);
        used.add(Preflight.Severity.WARNING.name());
        used.add("correct them with `ark resource set {} NAME=VALUE`"); // the kit-host fills in the tag
        used.add("its " + KitAction.PREFLIGHT.word() + " failed");
        var parser = new MessageParser(CATALOGUE.keySet());
        Stream.of(
                        ClusterTexts.concatenations(),
                        ClusterTexts.sentences(),
                        ClusterTexts.remarks(),
                        ClusterTexts.replies(),
                        ClusterTexts.events())
                .flatMap(List::stream)
                .map(SourceTexts.Text::text)
                .distinct()
                .flatMap(text -> templates(parser.parseOwn(text)))
                .forEach(used::add);
        // Sentences that are put together from parts, such as "failover of {} to {}", are translated as a whole.
        Files.readAllLines(ROOT.resolve("core/src/main/resources/io/genericark/codec/earlier-words.txt")).stream()
                .filter(line -> line.startsWith("ARK"))
                .forEach(line -> used.add(line.split(" ", 2)[1]));
        Stream.<Enum<?>[]>of(
                        Change.Kind.values(),
                        NodeRole.values(),
                        Activity.values(),
                        MembershipState.values(),
                        CopyStatus.Role.values(),
                        Preflight.Severity.values(),
                        Outcome.values(),
                        AuditEntry.Result.values())
                .flatMap(Stream::of)
                .forEach(value -> used.add(value.name().toLowerCase(Locale.ROOT).replace('_', ' ')));

        assertThat(CATALOGUE.keySet())
                .filteredOn(template -> !used.contains(template))
                .isEmpty();
    }

    @Test
    void eachTranslationHasEachValueOnceAndEveryOption() {
        CATALOGUE.forEach((template, translated) -> {
            var values = IntStream.range(0, template.split("\\{}", -1).length - 1)
                    .mapToObj(i -> "<" + i + ">")
                    .toList();
            var text = Language.JAPANESE.text(template, values.toArray());

            assertThat(matches("<[0-9]>|\\{[0-9]?}", text)).as(template).containsExactlyInAnyOrderElementsOf(values);
            assertThat(matches("--[a-z][a-z-]+", translated))
                    .as(template)
                    .containsAll(matches("--[a-z][a-z-]+", template));
        });
    }

    private static Stream<String> templates(Message message) {
        return Stream.concat(
                Stream.of(message.template()), message.values().stream().flatMap(MessageCatalogueTest::templates));
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> String.valueOf(match.group()))
                .toList();
    }

    private static Stream<String> help(CommandLine command) {
        var spec = command.getCommandSpec();
        return Stream.of(
                        Stream.of(
                                String.join("\n", spec.usageMessage().description()),
                                String.join("\n", spec.usageMessage().footer())),
                        spec.args().stream().flatMap(argument -> Stream.of(argument.description())),
                        command.getSubcommands().values().stream().flatMap(MessageCatalogueTest::help))
                .flatMap(texts -> texts)
                .filter(text -> !text.isEmpty());
    }

    private static List<String> ofThePage() throws IOException {
        var written = sources("shell/web/src/main/resources/io/genericark/shell/ui").stream()
                .flatMap(script -> matches("(?<=\\bt\\(')[^']*", script).stream());
        return Stream.concat(written, PolicyTable.rows().map(row -> row.summary()))
                .toList();
    }

    /** The string constants of the sources. One that continues with a variable is only the beginning of a template. */
    private static List<String> constants() throws IOException {
        var constants = new ArrayList<String>();
        for (var directory : List.of(
                "core/src/main/java/io/genericark/core",
                "runtime/alerts/src/main/java",
                "runtime/store/src/main/java",
                "runtime/config/src/main/java",
                "runtime/alert-sender/src/main/java",
                "shell/src/main/java",
                "shell/importers/src/main/java",
                "shell/web/src/main/java",
                "testbed/src/main/java/io/genericark/demo/prompt")) {
            for (var source : sources(directory)) {
                var code = NOT_SHOWN.matcher(source).replaceAll("");
                CONSTANT.matcher(code)
                        .results()
                        .filter(constant -> !code.startsWith(" + ", constant.end()))
                        .forEach(constant -> constants.add(matches(LITERAL, String.valueOf(constant.group())).stream()
                                .map(literal -> literal.substring(1, literal.length() - 1))
                                .map(MessageCatalogueTest::unescaped)
                                .collect(Collectors.joining())));
            }
        }
        return constants;
    }

    private static String unescaped(String literal) {
        return literal.contains("\\u") ? literal : literal.translateEscapes();
    }

    private static List<String> sources(String directory) throws IOException {
        var texts = new ArrayList<String>();
        try (var files = Files.walk(ROOT.resolve(directory))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }
}
