package io.genericark.testing;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A code block of the manual whose output is generated: a comment, and right below it commands after a prompt. Pure.
 *
 * <pre>
 * &lt;!-- output: use web; kill node-a; advance 5s --&gt;
 * ```
 * $ ark status
 * ```
 * </pre>
 *
 * @param steps what happens before the first command
 * @param indent of each line, as in a list
 * @param body the lines between the fences, without the indent
 */
public record OutputBlock(Kind kind, String steps, String indent, String body) {
    private static final Pattern MARKER = Pattern.compile("(?m)^ *<!-- *(?:output|sample)\\b");
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)^( *)(<!-- (output|sample)(?::((?:(?!-->).)*+)| )-->\n) *```\n(.*?)^ *```$");
    private static final Pattern COMMAND = Pattern.compile("(?m)^(?:\\$|([a-z][\\w-]*)#) ((?:.*\\\\\n)*.*)$");

    /** Whether the reader types the commands. */
    public enum Kind {
        /** The block's commands are steps of the page's procedure, so a test that follows the page runs them too. */
        OUTPUT,
        /** The block's commands only illustrate a situation. */
        SAMPLE
    }

    /**
     * A command after its prompt.
     *
     * @param node that of a prompt such as {@code node-b#}; empty for {@code $}
     * @param text with its continued lines
     */
    public record Typed(String node, String text) {
        public String withPrompt() {
            return (node.isEmpty() ? "$ " : node + "# ") + text + "\n";
        }
    }

    public List<Typed> commands() {
        return COMMAND.matcher(body)
                .results()
                .map(found -> new Typed(Objects.requireNonNullElse(found.group(1), ""), group(found, 2)))
                .toList();
    }

    /** The blocks of a page, in order. Fails for a comment that has no plain code block right below it. */
    public static List<OutputBlock> in(String page) {
        var stray = MARKER.matcher(BLOCK.matcher(page).replaceAll(""));
        if (stray.find()) {
            throw new IllegalArgumentException(
                    "a comment 'output' or 'sample' is malformed, or the next line is not ``` without a language");
        }
        return BLOCK.matcher(page).results().map(OutputBlock::of).toList();
    }

    /** The page with a new body in each block; the function is called in the order of the page. */
    public static String rewrite(String page, Function<OutputBlock, String> body) {
        return replace(page, (found, block) -> block.indent + group(found, 2) + block.fenced(body.apply(block)));
    }

    /** The page as its author has written it: with the comments and the commands, and without their output. */
    public static String withoutOutput(String page) {
        return rewrite(page, block -> block.join(Typed::withPrompt));
    }

    /** The page for a test that follows it: ordinary blocks with the commands that the reader types, and no samples. */
    public static String asProcedure(String page) {
        return replace(
                page,
                (_, block) -> block.kind == Kind.SAMPLE ? "" : block.fenced(block.join(typed -> typed.text + "\n")));
    }

    private static String replace(String page, BiFunction<MatchResult, OutputBlock, String> replacement) {
        return BLOCK.matcher(page).replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found, of(found))));
    }

    private static OutputBlock of(MatchResult found) {
        var indent = group(found, 1);
        return new OutputBlock(
                Kind.valueOf(group(found, 3).toUpperCase(Locale.ROOT)),
                Objects.requireNonNullElse(found.group(4), "").strip(),
                indent,
                group(found, 5).replaceAll("(?m)^" + indent, ""));
    }

    private static String group(MatchResult found, int number) {
        return Objects.requireNonNull(found.group(number));
    }

    private String join(Function<Typed, String> line) {
        return commands().stream().map(line).collect(Collectors.joining());
    }

    private String fenced(String lines) {
        return ("```\n" + lines + "```").replaceAll("(?m)^(?=.)", indent);
    }
}
