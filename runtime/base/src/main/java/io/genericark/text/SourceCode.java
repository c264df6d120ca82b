package io.genericark.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A program without the text that is only there for people: comments, documentation, and messages that it merely prints. Spaces take their
 * place, so every line keeps its number. It is no parser: what it is not sure about stays.
 *
 * @param statements the program; its lines end with a line feed
 */
public record SourceCode(Language language, String statements) {

    private static final int LONGEST_READ = 1024 * 1024;
    private static final Pattern INTERPRETER =
            Pattern.compile("#!\\s*(?:\\S*/env\\s+(?:-\\S+\\s+)*)?(?:\\S*/)?([a-z]+)");
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\[\\s\\S])*+\"|'(?:[^'\\\\\\n]|\\\\[\\s\\S])*+'";
    private static final String LONG_STRING = "\"{3}[\\s\\S]*?\"{3}|'{3}[\\s\\S]*?'{3}";
    private static final String MESSAGE =
            "(?<=(?:\\b(?:print|log|debug|info|warn|warning|error)|Error|Exception)\\(f?)(?:" + STRING + ")";

    // Each pattern matches prose, and the tokens inside which nothing is prose.
    private static final Pattern PYTHON_TOKENS =
            tokens("#.*|(?!\"{3}|'{3})" + MESSAGE, LONG_STRING + "|" + STRING + "|[(\\[{}\\])]");
    private static final Pattern JAVASCRIPT_TOKENS = tokens(
            "\\A#!.*|//.*|/\\*[\\s\\S]*?\\*/|" + MESSAGE,
            STRING + "|`(?:[^`\\\\]|\\\\[\\s\\S])*+`|(?<=[(,=:!&|?] ?)/(?:[^/\\\\\\n]|\\\\.)++/");
    private static final Pattern BATCH_TOKENS =
            tokens("(?i)(?:^|(?<=&))[ \\t]*@?(?:(?:rem\\b|::).*|echo\\b[^&|>\\n]*+(?![|>]))", "\"[^\"\\n]*+\"");
    private static final Pattern OTHER_TOKENS =
            tokens("^=\\w[\\s\\S]*?(?:^=(?:cut|end)\\b|\\z)|^__END__$[\\s\\S]*|<#[\\s\\S]*?#>|(?<![^\\s;])#.*", STRING);

    /** Languages, as far as their comments differ. */
    public enum Language {
        SHELL,
        BATCH,
        PYTHON,
        JAVASCRIPT,
        /** Perl, Ruby, PowerShell, HOCON and whatever else has comments after {@code #}. */
        OTHER,
        /** A binary file, which is not treated as text. */
        COMPILED
    }

    private static Pattern tokens(String prose, String code) {
        return Pattern.compile("(?<prose>" + prose + ")|" + code, Pattern.MULTILINE | Pattern.UNIX_LINES);
    }

    /** Reads the first megabyte of a file, in any encoding. Its first line tells the language, or else its name. Blocks. */
    public static SourceCode read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(LONGEST_READ);
        }
        String text = decode(file, content);
        return of(text.indexOf('\0') >= 0 ? Language.COMPILED : language(file, text), text);
    }

    private static String decode(Path file, byte[] content) {
        try {
            return TextFile.decode(file, content);
        } catch (UnknownEncodingException onlyAsciiMatters) {
            return new String(content, StandardCharsets.ISO_8859_1);
        }
    }

    private static Language language(Path file, String text) {
        Matcher interpreter = INTERPRETER.matcher(text);
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        String word = interpreter.lookingAt()
                ? String.valueOf(interpreter.group(1))
                : name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "sh";
        return switch (word) {
            case "sh", "bash", "dash", "ash", "ksh", "mksh", "zsh", "busybox" -> Language.SHELL;
            case "cmd", "bat" -> Language.BATCH;
            case "py", "python" -> Language.PYTHON;
            case "js", "mjs", "cjs", "node", "nodejs" -> Language.JAVASCRIPT;
            default -> Language.OTHER;
        };
    }

    /** The code in a text. Pure. */
    public static SourceCode of(Language language, String source) {
        String text = source.replaceAll("\r\n?", "\n");
        return new SourceCode(
                language,
                switch (language) {
                    case SHELL -> ShellCode.of(text);
                    case BATCH -> withoutProse(text, BATCH_TOKENS);
                    case PYTHON -> withoutDocstrings(withoutProse(text, PYTHON_TOKENS));
                    case JAVASCRIPT -> withoutProse(text, JAVASCRIPT_TOKENS);
                    case OTHER -> withoutProse(text, OTHER_TOKENS);
                    case COMPILED -> source;
                });
    }

    private static String withoutProse(String text, Pattern tokens) {
        StringBuilder code = new StringBuilder(text);
        for (Matcher token = tokens.matcher(text); token.find(); ) {
            if (token.start("prose") >= 0) {
                blank(code, token.start(), token.end());
            }
        }
        return code.toString();
    }

    /** Python code without its docstrings, which are the strings that are statements by themselves. */
    private static String withoutDocstrings(String text) {
        StringBuilder code = new StringBuilder(text);
        int depth = 0;
        for (Matcher token = PYTHON_TOKENS.matcher(text); token.find(); ) {
            switch (text.charAt(token.start())) {
                case '(', '[', '{' -> depth++;
                case ')', ']', '}' -> depth--;
                default -> {
                    if (depth == 0 && isStatement(text, token.start(), token.end())) {
                        blank(code, token.start(), token.end());
                    }
                }
            }
        }
        return code.toString();
    }

    private static boolean isStatement(String text, int start, int end) {
        int line = text.lastIndexOf('\n', start) + 1;
        return text.substring(line, start).matches("\\s*[rRuU]?")
                && !text.startsWith("\\\n", line - 2)
                && text.substring(end, endOfLine(text, end)).isBlank();
    }

    static int endOfLine(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    static void blank(StringBuilder code, int start, int end) {
        for (int i = start; i < end; i++) {
            if (code.charAt(i) != '\n') {
                code.setCharAt(i, ' ');
            }
        }
    }

    /** The line of a position in the statements, counted from 1; 0 in a compiled program. */
    public int line(int position) {
        return language == Language.COMPILED
                ? 0
                : (int) statements
                                .chars()
                                .limit(position)
                                .filter(each -> each == '\n')
                                .count()
                        + 1;
    }
}
