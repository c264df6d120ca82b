package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The errors of a definition file, without their consequences. A resource that a wrong line should have created gets a placeholder, so that
 * later lines find it. The resource of a wrong line is not as intended, so the cluster's refusal of a later line that names it says nothing.
 * For one thread.
 */
final class WrongLines {
    /** The failures that concern a single line. Any other one, such as a node that does not answer, would recur in each line. */
    private static final Set<Exit> OF_THE_LINE = Set.of(Exit.USAGE, Exit.NOT_FOUND, Exit.REFUSED);

    /** The most wrong lines that are reported. Past a limit of the cluster, every further line is wrong, and each takes time to check. */
    private static final int MOST = 100;

    private final InMemoryCluster cluster;
    private final InMemoryKits kits;
    private final List<CommandFailure> errors = new ArrayList<>();
    private final Set<String> doubtful = new HashSet<>();

    WrongLines(InMemoryCluster cluster, InMemoryKits kits) {
        this.cluster = cluster;
        this.kits = kits;
    }

    /** Notes the failure of a line with these words. Throws all errors so far if no further line can be tried. */
    void add(List<String> words, CommandFailure failure) {
        var isConsequence = failure.exit() == Exit.REFUSED && !Collections.disjoint(doubtful, names(words));
        if (!isConsequence) {
            errors.add(failure);
        }
        if (!OF_THE_LINE.contains(failure.exit())) {
            throw failure(failure.exit());
        }
        if (errors.size() == MOST) {
            throw errors.getFirst()
                    .exit()
                    .failure("{}These are the first {} wrong lines. Nothing was done.", lines(), MOST);
        }
        var kit = kit(words);
        subject(words).ifPresent(tag -> {
            doubtful.add(tag);
            if (kit.isPresent() || words.get(1).equals("create")) {
                cluster.addPlaceholder(tag, kit.filter(kits::has).orElse(InMemoryKits.ANY));
            }
        });
    }

    /** Fails with all errors, and the exit code of the first. */
    void requireNone() {
        if (!errors.isEmpty()) {
            throw failure(errors.getFirst().exit());
        }
    }

    private CommandFailure failure(Exit exit) {
        if (errors.size() == 1) {
            return exit.failure("{}\nNothing was done.", errors.getFirst().message());
        }
        return exit.failure("{}{} lines are wrong. Nothing was done.", lines(), errors.size());
    }

    private Message lines() {
        return new Message(
                "{}\n".repeat(errors.size()),
                errors.stream().map(CommandFailure::message).toList());
    }

    /** Splits words into the names that they may contain, including those in the values of options and policies. */
    private static List<String> names(List<String> words) {
        return words.stream().flatMap(word -> Stream.of(word.split("[=,]", -1))).toList();
    }

    /** The first word after the command that is neither an option nor its value. Even the command may be misspelt. */
    private static Optional<String> subject(List<String> words) {
        return IntStream.range(2, words.size())
                .filter(at -> !words.get(at).isBlank() && !words.get(at).startsWith("-"))
                .filter(at -> !words.get(at - 1).matches("--[^=]+"))
                .mapToObj(words::get)
                .findFirst();
    }

    private static Optional<String> kit(List<String> words) {
        var option = words.indexOf("--kit");
        return option >= 0
                ? words.stream().skip(option + 1L).findFirst()
                : words.stream()
                        .filter(word -> word.startsWith("--kit="))
                        .map(word -> word.substring("--kit=".length()))
                        .findFirst();
    }
}
