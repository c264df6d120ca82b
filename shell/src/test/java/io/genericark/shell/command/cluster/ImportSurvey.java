package io.genericark.shell.command.cluster;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import io.genericark.shell.pacemaker.CibTranslation;
import io.genericark.shell.pacemaker.FutureCib;
import io.genericark.shell.session.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code testbed/peers/import-pacemaker} runs: imports a directory of CIBs, and compares the results with Pacemaker's scheduler. */
final class ImportSurvey {
    private enum Finding {
        COMPLETE("complete, apart from passwords and steps on the machines"),
        UNSUPPORTED("with something that cannot be migrated"),
        UNREAD("with an element in which an unknown attribute goes unnoticed"),
        REFUSED("refused by the import or by cluster apply"),
        FORBIDDEN("starting something where crm_simulate does not"),
        COMPARED("starting something, and compared with crm_simulate"),
        NOT_COMPARED("starting something, but refused by crm_simulate");

        final String text;

        Finding(String text) {
            this.text = text;
        }
    }

    private final Map<Finding, Set<String>> files = new EnumMap<>(Finding.class);
    private final Path work;

    private ImportSurvey(Path work) {
        this.work = work;
    }

    /** The arguments are a directory for temporary files, that of the CIBs, and optionally a file with the names of some of them. */
    static void main(String[] arguments) throws IOException, InterruptedException {
        var survey = new ImportSurvey(Path.of(arguments[0]));
        var names = new TreeSet<String>();
        try (var listed = Files.newDirectoryStream(Path.of(arguments[1]), "*.xml")) {
            for (var file : listed) {
                var name = Path.of(arguments[1]).relativize(file).toString().replaceFirst("\\.xml$", "");
                names.add(name);
                survey.examine(name, Files.readString(file));
            }
        }
        survey.print(names);
        if (arguments.length > 2) {
            names.retainAll(Files.readAllLines(Path.of(arguments[2])));
            survey.print(names);
        }
        System.exit(
                Stream.of(Finding.UNREAD, Finding.REFUSED, Finding.FORBIDDEN).anyMatch(survey.files::containsKey)
                        ? 1
                        : 0);
    }

    private void print(Set<String> names) {
        System.out.printf("%n%5d files%n", names.size());
        for (var finding : Finding.values()) {
            System.out.printf(
                    "%5d %s%n",
                    files.getOrDefault(finding, Set.of()).stream()
                            .filter(names::contains)
                            .count(),
                    finding.text);
        }
    }

    private void examine(String name, String xml) throws IOException, InterruptedException {
        try {
            var translation = CibTranslation.of(xml, Instant.now());
            var kinds = translation.steps().stream().map(Step::kind).collect(Collectors.toSet());
            var isComplete = Set.of(Step.Kind.SETUP).containsAll(kinds);
            if (isComplete || kinds.contains(Step.Kind.UNSUPPORTED)) {
                add(isComplete ? Finding.COMPLETE : Finding.UNSUPPORTED, name);
            }
            FutureCib.unnoticed(xml).stream().findFirst().ifPresent(element -> fault(Finding.UNREAD, name, element));
            var nodes = new SimulatedPacemaker(xml, work).nodes();
            compare(name, xml, nodes, ImportedCluster.applied(afterSetup(translation, isComplete), nodes));
        } catch (UnreadableConfigurationException | CommandFailure | AssertionError e) {
            fault(Finding.REFUSED, name, String.valueOf(e.getMessage()));
        }
    }

    /** The commands of the file, once a person has done the steps on the machines and no others. */
    private static List<String> afterSetup(Translation translation, boolean isComplete) {
        var commands = new ArrayList<>(translation.commands());
        if (isComplete) {
            commands.addAll(translation.incomplete());
        }
        translation.held().stream()
                .filter(held -> held.steps().stream()
                        .allMatch(number -> translation.steps().get(number - 1).kind() == Step.Kind.SETUP))
                .forEach(held -> commands.addAll(held.commands()));
        return commands;
    }

    /** Checks that, with only one node up, Pacemaker runs there whatever this cluster runs. */
    private void compare(String name, String xml, Set<String> nodes, ClusterState applied) throws InterruptedException {
        var primitives = Pattern.compile("<primitive [^>]*?\\bid=[\"']([^\"']+)")
                .matcher(xml)
                .results()
                .map(found -> Objects.requireNonNull(found.group(1)))
                .collect(Collectors.toSet());
        for (var node : nodes) {
            var others = nodes.stream().filter(other -> !other.equals(node)).toList();
            var cluster = new DryRun(applied, 0);
            others.stream()
                    .map(NodeId::new)
                    .forEach(other -> cluster.submit(new Command.BeginLeave(other, 1))
                            .carryOut()
                            .submit(new Command.Leave(other, 1)));
            var ours = new TreeSet<>(ImportedCluster.places(cluster).keySet());
            ours.retainAll(primitives);
            if (ours.isEmpty()) {
                continue;
            }
            try {
                var pacemaker = new SimulatedPacemaker(xml, work);
                others.forEach(pacemaker::stop);
                // a promotion, and what waits for it, may take further transitions
                for (var transition = 0; transition < 3 && !ours.isEmpty(); transition++) {
                    ours.removeAll(pacemaker.settle().keySet());
                }
            } catch (IOException e) {
                fault(
                        Finding.NOT_COMPARED,
                        name,
                        String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                return;
            }
            add(Finding.COMPARED, name);
            if (!ours.isEmpty()) {
                fault(Finding.FORBIDDEN, name, ours + " on " + node);
            }
        }
    }

    private void fault(Finding finding, String name, String detail) {
        if (add(finding, name)) {
            System.out.println(name + ": " + finding.text + ": " + detail);
        }
    }

    private boolean add(Finding finding, String name) {
        return files.computeIfAbsent(finding, _ -> new TreeSet<>()).add(name);
    }
}
