package io.genericark.shell.manual;

import static io.genericark.shell.manual.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** README and the manual stay short. The words of each page are written to {@code target/manual-words.txt}. */
class ManualSizeTest {
    @Test
    void theReadmeFitsIn150Lines() {
        assertThat(Repository.text(ROOT.resolve("README.md")).lines().count()).isLessThanOrEqualTo(150);
    }

    @Test
    void theHandWrittenManualHasAtMost79000Words() throws IOException {
        var pages = Repository.pages().stream()
                .filter(page -> page.file().startsWith(ROOT.resolve("docs"))
                        && !page.file().startsWith(ROOT.resolve("docs/ja")))
                .filter(page -> !page.text().startsWith("<!-- Generated"))
                .toList();
        var total = pages.stream().mapToLong(MarkdownPage::words).sum();
        var table = pages.stream()
                .map(page -> "%6d %s\n".formatted(page.words(), ROOT.relativize(page.file())))
                .collect(Collectors.joining("", "", "%6d total\n".formatted(total)));
        Files.writeString(ROOT.resolve("shell/target/manual-words.txt"), table);

        assertThat(total).as("the words of the manual:%n%s", table).isBetween(1L, 79_000L);
    }

    @Test
    void commentsLinkTargetsAndTableLinesAreNoWords() {
        var page = new MarkdownPage(
                ROOT.resolve("page.md"), "<!-- not this -->\n| one | [two](a/b.md) |\n|---|---|\n- `ark --three`\n");

        assertThat(page.words()).isEqualTo(4);
    }
}
