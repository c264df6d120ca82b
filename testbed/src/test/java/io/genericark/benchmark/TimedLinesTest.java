package io.genericark.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class TimedLinesTest {
    @Test
    void eachCommandIsTimedOrHasAReason() {
        var nowhere = new PrintWriter(new StringWriter());
        var grammar = ArkCommandLine.create(Console.plain(nowhere, nowhere, Time.SYSTEM), Map.of());
        var timed = Stream.concat(TimedLines.LOCAL.stream(), TimedLines.CLUSTER.stream())
                .flatMap(List::stream)
                .map(line -> name(grammar.parseArgs(line.split(" ", -1))
                        .asCommandLineList()
                        .getLast()))
                .collect(Collectors.toSet());
        var untimed = TimedLines.UNTIMED.values().stream()
                .flatMap(names -> Stream.of(names.split(", ", -1)))
                .toList();

        assertThat(leaves(grammar).filter(name -> !timed.contains(name) && !name.equals("ui")))
                .containsExactlyInAnyOrderElementsOf(untimed);
    }

    private static Stream<String> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(name(command))
                : command.getSubcommands().values().stream().flatMap(TimedLinesTest::leaves);
    }

    private static String name(CommandLine command) {
        return command.getCommandSpec().qualifiedName().substring("ark ".length());
    }
}
