package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply;
import io.genericark.admin.NodeReport;
import io.genericark.api.Ability;
import io.genericark.api.ParameterSpec;
import io.genericark.authoring.KitChoice;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.ClusterSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster that a definition file describes, where none exists yet. Its nodes are those that the file names. */
public final class DraftCluster {
    /** The places of a node's name in a command, whose words are joined by tabs. */
    private static final Pattern NODES =
            Pattern.compile("(?:^node\t\\w+\t|^resource\t(?:un)?extend\t[^\t]+\t|\t--(?:extend|to|on)[\t=])(\\w[^\t]*)"
                    + "|\t(?:--param=)?(\\w[\\w.-]*)/[\\w-]+=");

    private static final Pattern KITS = Pattern.compile("(?:\t--kit[\t=]|\tfencing\t|^kit\tpush\t)([^\t]+)");

    private static final Pattern PUSHED = Pattern.compile("^kit\tpush\t([^\t]+)");

    private final Path file;
    private final String text;

    /** Reads the file; a problem is a {@code CommandFailure}. */
    public DraftCluster(Path file) {
        this.file = file;
        this.text = DefinitionFile.text(file);
    }

    public List<NodeId> nodes() {
        return find(NODES)
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(name -> name.replaceFirst(":.*", "").strip())
                .filter(name -> !name.isEmpty())
                .map(NodeId::new)
                .distinct()
                .sorted()
                .toList();
    }

    public boolean pushes(String kit) {
        return find(PUSHED).map(KitChoice::bare).anyMatch(KitChoice.bare(kit)::equals);
    }

    /** @param loaded the kits whose parameters are checked; all others are as the file uses them */
    public Definition definition(NodeId self, Timing timing, List<KitInfo> loaded, DefinitionFile.Grammar grammar) {
        var members = new TreeMap<>(Map.of(self, NodeRole.VOTER));
        nodes().forEach(node -> members.put(node, NodeRole.VOTER));
        var formed = ClusterMachine.apply(
                ClusterState.EMPTY, 1, new Submission(new Command.Form("draft", timing, members), "definition", 0));
        var known = loaded.stream().map(DraftCluster::kit).toList();
        var node = new NodeAccess(_ -> new AdminReply.KitList(known, List.of(), List.of()), Time.SYSTEM);
        var kits = new InMemoryKits(node, find(KITS).collect(Collectors.toSet()));
        return DefinitionFile.of(
                text, file.toString(), new ClusterSnapshot(formed.state(), report(self), 0), kits, grammar);
    }

    private Stream<String> find(Pattern pattern) {
        return DefinitionFile.roughLines(text).stream()
                .map(words -> String.join("\t", words))
                .flatMap(command -> pattern.matcher(command).results())
                .map(found -> String.valueOf(found.group(found.start(1) < 0 ? 2 : 1)));
    }

    private static AdminReply.Kit kit(KitInfo info) {
        var kit = info.descriptor();
        var timeouts = kit.timeouts();
        // a witness needs no parameters for fencing, and the file does not say which nodes are witnesses
        var fences = info.abilities().contains(Ability.FENCE);
        return new AdminReply.Kit(
                kit.name(),
                kit.version(),
                kit.summary(),
                info.source(),
                info.abilities().stream().map(Ability::name).toList(),
                info.needs(),
                kit.parameters().stream()
                        .map(it -> new AdminReply.Parameter(
                                it.name(),
                                it.type().name(),
                                !fences && it.requirement() == ParameterSpec.Requirement.REQUIRED,
                                it.defaultText().orElse(""),
                                it.help(),
                                List.of(),
                                info.isAdvisory(it.name()),
                                it.bounds() instanceof ParameterSpec.Bounds.Range range ? range : null))
                        .toList(),
                timeouts.restore().toMillis(),
                timeouts.remove().toMillis(),
                timeouts.quickCheck().toMillis(),
                timeouts.recover().toMillis(),
                timeouts.release().toMillis(),
                List.of(),
                info.agentParameters().isPresent());
    }

    private static NodeReport report(NodeId self) {
        return NodeReport.blank(self, NodeReport.Quorum.YES).build();
    }
}
