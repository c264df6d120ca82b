package io.genericark.shell.manual;

import io.genericark.testing.OutputBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Markdown file with its code, links and anchors. It knows only the syntax that our pages use. */
record MarkdownPage(Path file, String text) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```([a-z]*$.*?)^ *```$");
    private static final Pattern COMMENT = Pattern.compile("(?ms)^ *<!--.*?-->");
    private static final Pattern SPAN = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern URL = Pattern.compile("[a-z]+:.*");

    /**
     * A reference to a file or directory.
     *
     * @param anchor a heading of the target; empty for none
     */
    record Link(Path from, Path target, String anchor) {
        /** Reads {@code PATH}, {@code PATH#ANCHOR} or {@code #ANCHOR}, with a path that starts from {@code base}. */
        static Link of(Path from, Path base, String reference) {
            var parts = reference.split("#", 2);
            var target = parts[0].isEmpty() ? from : base.resolve(parts[0]).normalize();
            return new Link(from, target, parts.length == 2 ? parts[1] : "");
        }

        boolean isDead() {
            return !Files.exists(target)
                    || !(anchor.isEmpty()
                            || (isMarkdown(target) && read(target).anchors().contains(anchor)));
        }

        @Override
        public String toString() {
            return "\n" + Repository.ROOT.relativize(from) + " -> " + Repository.ROOT.relativize(target)
                    + (anchor.isEmpty() ? "" : "#" + anchor);
        }
    }

    static boolean isMarkdown(Path file) {
        return file.toString().endsWith(".md");
    }

    /** Reads a page without its generated output, whose lines may look like commands, and differ between languages. */
    static MarkdownPage read(Path file) {
        return new MarkdownPage(file, OutputBlock.withoutOutput(Repository.text(file)));
    }

    /** Each with its language as the first line. Blocks of the language {@code text} are prose, and left out. */
    Stream<String> codeBlocks() {
        return find(BLOCK, text).filter(block -> !block.startsWith("text\n"));
    }

    /** The depth of each heading, from 1. */
    List<Integer> headingLevels() {
        return HEADING.matcher(prose())
                .results()
                .map(heading -> heading.group().indexOf(' '))
                .toList();
    }

    Stream<String> codeSpans() {
        return find(SPAN, prose()).map(span -> span.replace("\\|", "|"));
    }

    /** Links and images, except those with a URL. */
    List<Link> links() {
        return find(LINK, SPAN.matcher(prose()).replaceAll(""))
                .filter(reference -> !URL.matcher(reference).matches())
                .map(reference -> Link.of(file, Objects.requireNonNull(file.getParent()), reference))
                .toList();
    }

    /** The page's anchors, as GitHub derives them from headings: a repeated one gets a number. */
    Set<String> anchors() {
        var anchors = new HashSet<String>();
        find(HEADING, prose()).forEach(heading -> {
            var name = LINK.matcher(heading)
                    .replaceAll("")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            var anchor = name;
            for (var repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = name + "-" + repeat;
            }
        });
        return anchors;
    }

    private String prose() {
        return COMMENT.matcher(BLOCK.matcher(text).replaceAll("")).replaceAll("");
    }

    private static Stream<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> Objects.requireNonNull(match.group(1)));
    }
}
