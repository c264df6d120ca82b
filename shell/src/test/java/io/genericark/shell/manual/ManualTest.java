package io.genericark.shell.manual;

import static io.genericark.shell.manual.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.Ran;
import io.genericark.shell.manual.MarkdownPage.Link;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The links and commands of all Markdown files work, and so do the references of sources to the manual. */
class ManualTest {
    private static final List<MarkdownPage> PAGES = Repository.pages();

    /** A path in the manual, also after a variable for the root. Not part of a URL, and without placeholders. */
    private static final Pattern MANUAL_PATH = Pattern.compile(
            "docs/(?:(?<![\\w/.-]docs/)|(?<=root/docs/|/opt/ark/docs/))(?>[\\w/.#-]*\\w)(?<![A-Z]\\.cfg)");

    /** Sources name a decision record by its number alone. */
    private static final Pattern ADR_NUMBER = Pattern.compile(".*/adr/\\d{4}");

    private final CommandLine grammar = Ran.grammar();

    @Test
    void noLinkIsDead() {
        var links = PAGES.stream().flatMap(page -> page.links().stream()).toList();

        assertThat(links).hasSizeGreaterThan(200).filteredOn(Link::isDead).isEmpty();
    }

    /** Packages have these directories whole, but not the rest of the repository. */
    @ParameterizedTest
    @ValueSource(strings = {"docs", "scripts", "monitoring"})
    void noLinkLeavesAnInstalledDirectory(String name) {
        var directory = ROOT.resolve(name);
        assertThat(Repository.text(ROOT.resolve("packages/assemble")))
                .containsPattern("cp -r .*\"\\$root\"/\\{[^}]*\\b" + name + "[,}]");

        assertThat(PAGES.stream()
                        .filter(page -> page.file().startsWith(directory))
                        .flatMap(page -> page.links().stream())
                        .filter(link -> !link.target().startsWith(directory)))
                .isEmpty();
    }

    @Test
    void everyPathOfTheManualThatAFileNamesExists() {
        var named = Repository.files().stream()
                .flatMap(file -> MANUAL_PATH
                        .matcher(Repository.text(file))
                        .results()
                        .map(match -> Link.of(file, ROOT, match.group())))
                .toList();

        assertThat(named)
                .hasSizeGreaterThan(50)
                .filteredOn(link -> link.isDead() && !isDecisionRecord(link.target()))
                .isEmpty();
    }

    private static boolean isDecisionRecord(Path path) {
        return ADR_NUMBER.matcher(path.toString()).matches()
                && Repository.entries(Objects.requireNonNull(path.getParent())).stream()
                        .anyMatch(file -> file.toString().startsWith(path + "-"));
    }

    @Test
    void everyCommandInACodeBlockParses() {
        var commands = PAGES.stream().flatMap(PageCommand::inCodeBlocks).toList();

        assertThat(commands).hasSizeGreaterThan(50);
        assertThat(commands.stream().flatMap(command -> errors(command, ParameterException.class)))
                .isEmpty();
    }

    @Test
    void everyCommandAndOptionInTheTextExists() {
        var commands = PAGES.stream().flatMap(PageCommand::inText).toList();

        assertThat(commands).hasSizeGreaterThan(50);
        assertThat(commands.stream().flatMap(command -> errors(command, UnmatchedArgumentException.class)))
                .isEmpty();
    }

    private Stream<String> errors(PageCommand command, Class<? extends ParameterException> kind) {
        try {
            grammar.parseArgs(command.words().toArray(String[]::new));
            return Stream.empty();
        } catch (ParameterException e) {
            return kind.isInstance(e) ? Stream.of("\n" + command + ": " + e.getMessage()) : Stream.empty();
        }
    }

    @Test
    void linksAndAnchorsAreReadAsOnGitHub() {
        var file = ROOT.resolve("page.md");
        var page = new MarkdownPage(file, """
                # 1. Stop `ark`, then [go](README.md)
                ## Limits
                ## Limits
                ```
                # a comment with [brackets](no-link.md)
                ```
                `f[0](x)` [site](https://example.com) ![a picture](missing.png) [`code`](README.md#missing)
                """);

        assertThat(page.anchors()).containsExactlyInAnyOrder("1-stop-ark-then-go", "limits", "limits-1");
        assertThat(page.links()).extracting(Link::isDead).containsExactly(false, true, true);
    }
}
