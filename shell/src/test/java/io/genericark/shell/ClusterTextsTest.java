package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.EarlierMessages;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import io.genericark.shell.SourceTexts.Text;
import io.genericark.testing.EnglishProse;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** No event, problem or alert lacks a number, and no Japanese text has English in it. */
class ClusterTextsTest {
    /** These calls begin with a text from elsewhere, which {@link ClusterTexts} reads there. */
    private static final Set<String> PASSED_ON = Set.of(
            "Alert {}",
            "AlertMonitor {}",
            "ChangeProblems {}",
            "ClusterProblems {}",
            "DataCommands {}. Next: ark data",
            "Diagnostic {}",
            "DrillProgress {}",
            "GuardNotices {}",
            "GuardedExecutor {}",
            "KitCommands {}",
            "KitDiagnostics {}",
            "KitProblems {}: {}; {} cannot run there",
            "KitProblems {}: {}; {} moves there only as a last resort",
            "NameRules '{}' cannot be the name of {}: use at most 63 letters, digits, '-', '_' and '.', starting with a letter or digit",
            "OperationText {}",
            "OverdueStates {}",
            "OwnerCommands {} is {} on {}",
            "OwnerCommands {} is {} on {}: {}",
            "Problem {}",
            "ReportLimits {}",
            "ServiceAlerts {}",
            "ServiceAlerts {}, {} times",
            "SettingsWatch {}: {}",
            "StorageProblems {}",
            "StoreCommands the store  was removed from the voters, version {}"); // a store always has a place

    /** These calls explain a numbered problem, or refuse a command. */
    private static final Set<String> REASONS = Set.of(
            "InterruptibleObject ",
            "NodeStore the object that was made",
            "ReadinessChecks ",
            "StoppingService {}",
            "StoreAnswers the store holds",
            "StoreClient the shared object",
            "StoreSession the shared object",
            "UpgradeProgress ");

    private static final JsonNode TRANSLATED = JsonMapper.shared().readTree(Language.catalogue());

    /** What the simulated kits and guard of the scenarios say by themselves. */
    private static final List<String> SIMULATED = List.of("no answer in time", "its process is gone");

    @Test
    void everyEventProblemAndAlertInTheSourcesHasANumber() {
        assertThat(ClusterTexts.headlines())
                .hasSizeGreaterThan(400)
                .filteredOn(each -> MessageCatalogue.numberOf(each.message()).isEmpty() && needsNumber(each))
                .as("give each a MessageId, as CONTRIBUTING.md says")
                .isEmpty();
    }

    /** Such a clause borrows its verb from the text before it, which is often a kit's and may have any verb. */
    @Test
    void noClauseThatIsJoinedToAnotherTextLacksItsOwnVerb() {
        var borrowing =
                Pattern.compile("[,;] (and |but )?(so|nor|neither|as) (did|does|do|is|was|has|can|will) (?!not )");

        assertThat(ClusterTexts.concatenations())
                .hasSizeGreaterThan(5000)
                .filteredOn(each ->
                        each.text().contains(SourceTexts.VALUE) || each.text().contains("{}"))
                .filteredOn(each -> borrowing.matcher(each.text()).find())
                .isEmpty();
    }

    @Test
    void noNumberedMessageSaysNextTwice() {
        assertThat(MessageId.values())
                .filteredOn(id -> id.template().matches(".*\\bNext\\b.*\\bNext\\b.*"))
                .isEmpty();
    }

    private static boolean needsNumber(Text headline) {
        return !isPassedOn(headline) && REASONS.stream().noneMatch(call(headline)::startsWith);
    }

    private static boolean isPassedOn(Text text) {
        return PASSED_ON.contains(call(text));
    }

    private static String call(Text text) {
        return text.file() + " " + text.text().replace(SourceTexts.VALUE, "{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void theEventsOfAReleasedVersionHaveNumbers(String version) {
        var recorded = ClusterTexts.ROOT.resolve(
                "testbed/src/test/resources/io/genericark/testbed/released/" + version + "/json/events.json");

        assertThat(JsonMapper.shared().readTree(recorded).findValuesAsString("text"))
                .isNotEmpty()
                .noneMatch(text -> MessageCatalogue.numberOf(EarlierMessages.sentence(text))
                        .isEmpty());
    }

    @Test
    void everySentenceInTheSourcesIsWhollyJapanese() {
        assertThat(mixed(ClusterTexts.sentences(), Language.JAPANESE::text)).isEmpty();
        assertThat(mixed(ClusterTexts.remarks(), Language.JAPANESE::ownText)).isEmpty();
        assertThat(mixed(ClusterTexts.phrases(), Language.JAPANESE::text)).isEmpty();
    }

    @Test
    void problemsAlertsAndRefusalsAreJapaneseWithoutTheParser() {

        assertThat(Stream.concat(ClusterTexts.diagnostics().stream(), ClusterTexts.settings().stream()))
                .hasSizeGreaterThan(300)
                .filteredOn(each -> !isPassedOn(each))
                .map(each -> Language.JAPANESE.text(withoutParser(each.message())))
                .filteredOn(EnglishProse::isIn)
                .as("pass ark's own words as a Message, and translate its template in ja.json")
                .isEmpty();
    }

    /** Makes a literal of each part that would be given to the parser. */
    private static Message withoutParser(Message message) {
        if (message.values().isEmpty()) {
            return TRANSLATED.has(message.template()) ? message : Message.literal(message.template());
        }
        return new Message(
                message.template(),
                message.values().stream().map(ClusterTextsTest::withoutParser).toList());
    }

    @Test
    void everyQuestionAndErrorOfACommandIsWhollyJapanese() {
        assertThat(mixed(ClusterTexts.replies(), Language.JAPANESE::text)).isEmpty();
    }

    @Test
    void everyMessageOfTheCatalogueIsWhollyJapanese() {
        assertThat(MessageCatalogue.get().entries())
                .flatMap(entry -> entry.texts(Language.JAPANESE))
                .filteredOn(text -> EnglishProse.isIn(text) || text.matches("[ -~]*"))
                .isEmpty();
    }

    @Test
    void everyEventOfTheScenariosIsJapaneseButForTheWordsOfKits() throws IOException {
        var scripted = ClusterTexts.traces(Pattern.compile("(?! )[^\"]*\"([^\"]+)\".*")).stream()
                .map(Text::text);
        var foreign = Stream.concat(scripted, SIMULATED.stream())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();

        assertThat(mixed(
                        ClusterTexts.events(),
                        text -> foreign.stream()
                                .reduce(Language.JAPANESE.text(text), (rest, words) -> rest.replace(words, "…"))))
                .isEmpty();
    }

    private static List<String> mixed(List<Text> texts, UnaryOperator<String> japanese) {
        assertThat(texts).isNotEmpty();
        return texts.stream()
                .filter(text -> !isPassedOn(text))
                .map(Text::text)
                .distinct()
                .map(japanese)
                .filter(EnglishProse::isIn)
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "web を停止しています: it runs only on the same node as db            | true",
                "次の操作: start ark on node-a                          | true",
                "ark status on node-a                                  | true",
                "次の操作: ark node confirm-lost node-a; then wait       | true",
                "node-b node-c が疑っています。次の操作: ark why node-a    | false",
            })
    void theSearchForEnglishTellsSentencesFromNamesAndCommands(String text, boolean isProse) {
        assertThat(EnglishProse.isIn(text)).isEqualTo(isProse);
    }
}
