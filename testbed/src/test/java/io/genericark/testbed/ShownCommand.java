package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A command that a page shows after a prompt, with its output. The command must print the lines of the page in their order.
 * Ids and times may differ, and there may be more lines, such as warnings about a busy machine.
 *
 * @param node where it runs, as in {@code node-a# }; empty for the reader's own machine, {@code $ }
 */
record ShownCommand(Optional<NodeId> node, String command, String output) {
    private static final String PROMPT = "(?:\\$|(node-\\w)#) ";
    private static final Pattern SHOWN = Pattern.compile(
            "^" + PROMPT + "(.*<<END\n(?s:.*?)\nEND|(?:.*\\\\\n)*.*)\n((?s:.*?))(?=^" + PROMPT + "|^```)",
            Pattern.MULTILINE);
    private static final Pattern VARYING = Pattern.compile(
            "(?<=-)[0-9a-f]{17}\\b|epoch \\d+|\\d{4}-\\d\\d-\\d\\d|\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?|\\b\\d+(\\.\\d+)? ?m?s\\b");

    /** Matches the commands that change nothing, and that a reader repeats until the cluster has settled. */
    private static final Pattern REPORT = Pattern.compile("(ark status|ark vip verify|curl)\\b.*");

    static List<ShownCommand> in(PageCommands page) {
        var shown = SHOWN.matcher(page.text())
                .results()
                .map(found -> new ShownCommand(
                        Optional.ofNullable(found.group(1)).map(NodeId::new),
                        Objects.requireNonNull(found.group(2)),
                        Objects.requireNonNull(found.group(3))))
                .toList();
        assertThat(shown).as("commands in %s", page.text()).isNotEmpty();
        return shown;
    }

    /** Runs the command on its node. Any command but a report must succeed at once. */
    void runOn(RoutedMachines machines) throws IOException, InterruptedException {
        var on = node.orElseThrow();
        if (REPORT.matcher(command).matches()) {
            TestCluster.eventually()
                    .untilAsserted(() -> assertPrinted(machines.run(on, command).text()));
        } else {
            assertPrinted(machines.must(on, command));
        }
    }

    void assertPrinted(String printed) {
        System.out.println("$ " + command + "\n" + printed); // for whoever updates the page
        var shown = masked(output).stream()
                .filter(line -> !line.isEmpty() && !line.equals("..."))
                .toList();
        if (!shown.isEmpty()) {
            assertThat(masked(printed)).as("%s printed%n%s%n", command, printed).containsSubsequence(shown);
        }
    }

    private static List<String> masked(String text) {
        return VARYING.matcher(text)
                .replaceAll("*")
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }
}
