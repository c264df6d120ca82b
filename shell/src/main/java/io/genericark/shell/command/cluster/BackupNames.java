package io.genericark.shell.command.cluster;

import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.backup.Backup;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.syntax.Extensions;
import io.genericark.shell.command.syntax.FencingSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The nodes and kits that the definition in a backup names. Pure. */
final class BackupNames {
    private BackupNames() {}

    /**
     * The members, and the former members that the definition still names: in fencing parameters or a push of an old backup, and in
     * priorities after {@code ark cluster recover}. A former member counts as a witness unless it has a priority.
     */
    static SortedMap<NodeId, NodeRole> nodes(Backup backup) {
        var nodes = new TreeMap<NodeId, NodeRole>();
        backup.nodes()
                .forEach((node, role) ->
                        nodes.put(new NodeId(node), role.equals("WITNESS") ? NodeRole.WITNESS : NodeRole.VOTER));
        var lines = lines(backup);
        lines.stream()
                .flatMap(words -> value(words, "--extend").stream())
                .flatMap(priorities -> Extensions.parse(priorities).keySet().stream())
                .forEach(node -> nodes.putIfAbsent(node, NodeRole.VOTER));
        lines.stream().flatMap(BackupNames::named).forEach(node -> nodes.putIfAbsent(node, NodeRole.WITNESS));
        return nodes;
    }

    /** The names of the kits that the backup contains or uses. */
    static Set<String> kits(Backup backup) {
        var kits = new HashSet<String>();
        backup.kits().forEach(kit -> kits.add(kit.name()));
        for (var words : lines(backup)) {
            value(words, setsFencing(words) ? "fencing" : "--kit").ifPresent(kits::add);
        }
        return kits;
    }

    private static List<List<String>> lines(Backup backup) {
        return DefinitionFile.roughLines(String.join("\n", backup.definition()));
    }

    private static boolean setsFencing(List<String> words) {
        return words.stream().limit(3).toList().equals(List.of("cluster", "set", "fencing"));
    }

    private static Stream<NodeId> named(List<String> words) {
        if (setsFencing(words)) {
            var parameters =
                    words.stream().filter(word -> word.indexOf('=') > 0).toList();
            return NodeParameters.split(FencingSyntax.split(parameters)).byNode().keySet().stream();
        }
        return value(words, "--to").stream()
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .map(NodeId::new);
    }

    /** The word after this one. */
    private static Optional<String> value(List<String> words, String word) {
        var at = words.indexOf(word);
        return at >= 0 && at + 1 < words.size() ? Optional.of(words.get(at + 1)) : Optional.empty();
    }
}
