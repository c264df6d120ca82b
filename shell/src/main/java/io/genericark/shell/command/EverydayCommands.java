package io.genericark.shell.command;

import io.genericark.shell.command.status.WhyCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The commands that a node runs for its clients, because a new JVM takes several times as long (ADR 15). They read no file, variable or
 * other setting of the user, start no program, and change the cluster only by submitting a command.
 */
public final class EverydayCommands {
    /** The everyday commands, each as the words that name it. {@code LauncherTest} generates the patterns of the launcher from them. */
    public static final List<String> NAMES = List.of(
            "status",
            "why",
            "switchover",
            "logs",
            "failover approve",
            "failover reject",
            "resource list",
            "resource show",
            "resource tree",
            "resource start",
            "resource stop",
            "resource restart",
            "resource create",
            "resource set",
            "resource unset",
            "resource extend",
            "resource unextend",
            "resource prefer",
            "resource delete",
            "resource depend",
            "resource undepend",
            "resource clear",
            "resource maintenance",
            "node list",
            "node show",
            "node drain",
            "node resume",
            "node maintenance",
            "node set",
            "node confirm-lost",
            "node released",
            "data",
            "data accept",
            "data outdate",
            "data rebuild",
            "simulate fail",
            "simulate lose",
            "simulate partition",
            "drill",
            "drill report",
            "drill cancel",
            "history",
            "history events",
            "history audit",
            "kit list",
            "kit show",
            "kit unpush",
            "plugin list",
            "secret",
            "secret list",
            "secret delete",
            "cluster quorum",
            "cluster stop",
            "cluster start",
            "cluster maintenance",
            "cluster export",
            "vip list",
            "service rename",
            "config show");

    /** Commands that print only what the program contains. */
    private static final List<String> LOOKUPS = List.of("help", "completion");

    static final List<String> HELP_OPTIONS = List.of("-h", "--help");

    private static final String SOCKET = "--socket";
    private static final List<String> GENERAL_OPTIONS = List.of(SOCKET, "-o", "--output");
    public static final int LONGEST_LINE = 1_000;

    private EverydayCommands() {}

    /** Whether it is worth asking a node to run this command line. Both sides check it, and the node then checks {@link #isAllowed}. */
    public static boolean include(List<String> words) {
        var length = 0;
        for (var i = 0; i < words.size(); i++) {
            var word = words.get(i);
            length += word.length() + 1;
            // picocli reads the file that follows an @
            if (word.startsWith("@") || word.equals("--") || (word.startsWith(SOCKET) && i != socketAt(words) - 1)) {
                return false;
            }
        }
        var line = fromName(words);
        return length <= LONGEST_LINE && (isNamed(line, 1) || isNamed(line, 2) || isLookup(words));
    }

    /**
     * Whether the line asks for help, or for another text that the program contains. It must work without a node, so a client gives up
     * on a silent one, and runs the line itself. The launcher has the same rule.
     */
    static boolean isLookup(List<String> words) {
        var line = fromName(words);
        if (line.isEmpty()) {
            return false;
        }
        var isWhy = line.getFirst().equals("why");
        for (var word : line) {
            if (HELP_OPTIONS.contains(word) || (isWhy && (word.equals("--messages") || WhyCommand.mayBeNumber(word)))) {
                return true;
            }
        }
        return LOOKUPS.contains(line.getFirst());
    }

    /**
     * Whether a node may run what the grammar has made of a line. The first words do not tell, because options may stand between a
     * command and its subcommand. A lookup may run twice, so it must be no change.
     */
    static boolean isAllowed(ParseResult parsed) {
        var commands = parsed.asCommandLineList();
        if (commands.stream().anyMatch(each -> !each.getUnmatchedArguments().isEmpty())) {
            return false; // picocli accepts any word next to --help, and a newer client may know it
        }
        var name = String.join(
                " ", commands.stream().skip(1).map(CommandLine::getCommandName).toList());
        return isLookup(parsed.originalArgs())
                ? commands.stream().anyMatch(CommandLine::isUsageHelpRequested)
                        || LOOKUPS.contains(name)
                        || name.equals("why")
                : NAMES.contains(name);
    }

    /** The words without the general options that come before the name of the command. */
    static List<String> fromName(List<String> words) {
        var at = 0;
        while (at + 1 < words.size() && GENERAL_OPTIONS.contains(words.get(at))) {
            at += 2;
        }
        return words.subList(at, words.size());
    }

    private static boolean isNamed(List<String> words, int length) {
        return words.size() >= length && NAMES.contains(String.join(" ", words.subList(0, length)));
    }

    /** The index of the word that names the socket; 0 if there is none. */
    static int socketAt(List<String> words) {
        var at = words.indexOf(SOCKET) + 1;
        return at < words.size() ? at : 0;
    }
}
