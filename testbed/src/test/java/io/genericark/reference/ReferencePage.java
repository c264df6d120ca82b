package io.genericark.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;

/**
 * A generated page of {@code docs/reference}.
 *
 * @param source what to edit instead of the page
 * @param body the Markdown, from the title on
 */
record ReferencePage(String file, String source, String body) {
    static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));

    private static final String REGENERATE = "mvn verify -pl testbed -am -Dark.regenerate=true"
            + " -Dtest=ReferencePagesTest -Dit.test=KitsPageIT"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false";

    /** Fails if the file differs. With {@code -Dark.regenerate=true}, writes it first. */
    void assertCurrent() throws IOException {
        assertCurrent(
                ROOT.resolve("docs/reference").resolve(file),
                "<!-- Generated from " + source + ". Do not edit. -->\n\n" + body.strip() + "\n");
    }

    /** Asserts that a generated file has this text; with {@code -Dark.regenerate=true}, writes it first. */
    static void assertCurrent(Path path, String text) throws IOException {
        if (Boolean.getBoolean("ark.regenerate")) {
            Files.writeString(path, text);
        }
        assertThat(path).as("%s is out of date. Next: %s", path, REGENERATE).hasContent(text);
    }

    /** A link to a heading of the same page. */
    static String link(String heading) {
        var anchor =
                heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 _-]", "").replace(' ', '-');
        return "[`" + heading + "`](#" + anchor + ")";
    }

    static String row(String... cells) {
        var row = new StringBuilder("|");
        for (var cell : cells) {
            row.append(' ')
                    .append(cell.replace("|", "\\|").replaceAll("\\s+", " "))
                    .append(" |");
        }
        return row.append('\n').toString();
    }

    static String header(String... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    /** Plain text as Markdown: quoted commands become code, and paths of the manual become links. */
    static String markdown(String text) {
        return text.replaceAll("'(ark [^']*)'", "`$1`").replaceAll("docs/([a-z/-]+\\.md)", "[$1](../$1)");
    }
}
