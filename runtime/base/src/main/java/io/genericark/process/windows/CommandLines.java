package io.genericark.process.windows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Windows passes a program one string, which the program splits. These rules give it back the arguments that were meant. */
final class CommandLines {
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_.:/\\\\@+-]+");
    /** {@code cmd.exe} acts on these even between quotes. */
    private static final Pattern UNQUOTABLE = Pattern.compile("[\"%\r\n]");

    /** A quote with the backslashes before it, other backslashes, or one character. */
    private static final Pattern PART = Pattern.compile("\\\\*+\"|\\\\+|.", Pattern.DOTALL);

    private static final int LONGEST_FOR_CMD = 8191;

    private CommandLines() {}

    static boolean isBatchFile(String program) {
        return program.matches("(?i).*\\.(cmd|bat)");
    }

    /** The command line for a program or a batch file that is to get these variables. */
    static String of(List<String> argv, Map<String, String> variables) throws IOException {
        if (!isBatchFile(argv.getFirst())) {
            return ofProgram(argv);
        }
        requireFitForBatchFile(variables);
        return ofBatchFile(argv);
    }

    /** The command line for a program that follows Microsoft's C library, where backslashes are special only before a quote. */
    static String ofProgram(List<String> argv) throws IOException {
        var line = new StringJoiner(" ");
        for (String argument : argv) {
            line.add(
                    isPlain(argument)
                            ? argument
                            : '"'
                                    + argument.replaceAll("(\\\\*)\"", "$1$1\\\\\"")
                                            .replaceFirst("(\\\\+)\\z", "$1$1")
                                    + '"');
        }
        return line.toString();
    }

    /** The opposite of {@link #ofProgram}. Between quotes, two quotes stand for one, too. */
    static List<String> split(String line) {
        List<String> arguments = new ArrayList<>();
        var argument = new StringBuilder();
        boolean hasBegun = false;
        boolean isQuoted = false;
        for (Matcher part = PART.matcher(line); part.find(); ) {
            String text = line.substring(part.start(), part.end());
            if (!isQuoted && (text.equals(" ") || text.equals("\t"))) {
                if (hasBegun) {
                    arguments.add(argument.toString());
                }
                argument.setLength(0);
                hasBegun = false;
                continue;
            }
            hasBegun = true;
            if (!text.endsWith("\"")) {
                argument.append(text);
                continue;
            }
            int backslashes = text.length() - 1;
            argument.repeat('\\', backslashes / 2);
            if (backslashes % 2 == 1) {
                argument.append('"');
            } else if (isQuoted && line.startsWith("\"", part.end())) {
                argument.append('"');
                part.region(part.end() + 1, line.length());
            } else {
                isQuoted = !isQuoted;
            }
        }
        if (hasBegun) {
            arguments.add(argument.toString());
        }
        return arguments;
    }

    /**
     * For {@code cmd.exe}, to run a batch file: without AutoRun commands, and without expanding {@code !NAME!}.
     *
     * @throws IOException if an argument could run commands
     */
    static String ofBatchFile(List<String> argv) throws IOException {
        var line = new StringJoiner(" ", "cmd.exe /d /v:off /s /c \"", "\"");
        for (int i = 0; i < argv.size(); i++) {
            String argument = argv.get(i);
            if (UNQUOTABLE.matcher(argument).find()) {
                throw new IOException((i == 0 ? "its path" : "argument " + i)
                        + " has a quote, a percent sign or a line break, which cmd.exe would take for commands");
            }
            line.add(i > 0 && isPlain(argument) ? argument : '"' + argument + '"');
        }
        requireFit("its command line", line.toString());
        return line.toString();
    }

    /** {@code cmd.exe} would ignore a longer variable without a word. */
    private static void requireFitForBatchFile(Map<String, String> variables) throws IOException {
        for (var variable : variables.entrySet()) {
            if (variable.getKey().startsWith("ARK_")) {
                requireFit("the variable " + variable.getKey(), variable.getValue());
            }
        }
    }

    private static void requireFit(String what, String text) throws IOException {
        if (text.length() > LONGEST_FOR_CMD) {
            throw new IOException(
                    what + " has " + text.length() + " characters, and cmd.exe takes " + LONGEST_FOR_CMD + " at most");
        }
    }

    private static boolean isPlain(String argument) throws IOException {
        requireNoNul(argument);
        return PLAIN.matcher(argument).matches();
    }

    /** The variables, sorted without regard to case, each ended by a NUL. Of names that differ only in case, one is kept. */
    static String environment(Map<String, String> variables) throws IOException {
        Map<String, String> sorted = new TreeMap<>();
        for (var variable : variables.entrySet()) {
            String entry = variable.getKey() + "=" + variable.getValue();
            requireNoNul(entry);
            sorted.put(variable.getKey().toUpperCase(Locale.ROOT), entry);
        }
        return String.join("\0", sorted.values()) + "\0";
    }

    private static void requireNoNul(String text) throws IOException {
        if (text.indexOf('\0') >= 0) {
            throw new IOException("an argument or a variable contains a NUL character");
        }
    }
}
