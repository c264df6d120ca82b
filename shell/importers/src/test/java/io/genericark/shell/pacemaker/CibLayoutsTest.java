package io.genericark.shell.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.messages.Language;
import io.genericark.shell.migration.TranslationText;
import io.genericark.shell.migration.UnreadableConfigurationException;
import io.genericark.testing.EnglishProse;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each usual layout gives the file next to it. {@code -Dark.regenerate=true} rewrites those files. */
class CibLayoutsTest {
    @ParameterizedTest
    @MethodSource("io.genericark.shell.pacemaker.Cibs#layouts")
    void aLayoutBecomesItsDefinition(String name) throws IOException, UnreadableConfigurationException {
        var text = TranslationText.of(Cibs.translate(Cibs.layout(name)), Language.ENGLISH);
        var file = Cibs.DIRECTORY.resolve(name + ".ark");
        if (Boolean.getBoolean("ark.regenerate")) {
            Files.writeString(file, text);
        }

        assertThat(text).isEqualTo(Files.readString(file)).doesNotContain("not-a-key", "not-a-secret");
    }

    @ParameterizedTest
    @MethodSource("io.genericark.shell.pacemaker.Cibs#layouts")
    void inJapaneseOnlyTheNotesDiffer(String name) throws IOException, UnreadableConfigurationException {
        var translation = Cibs.translate(Cibs.layout(name));

        var text = TranslationText.of(translation, Language.JAPANESE);

        assertThat(text).startsWith("# 別のクラスターから").contains(translation.commands());
        assertThat(translation.remarks())
                .allSatisfy(remark -> assertThat(text).contains(Language.JAPANESE.ownText(remark.text())));
        assertThat(translation.remarks())
                .map(remark -> Language.JAPANESE.ownText(remark.text()))
                .noneMatch(EnglishProse::isIn);
    }
}
