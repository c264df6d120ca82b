package io.genericark.shell.command.syntax;

import io.genericark.admin.AdminReply;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.session.Exit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Fencing settings as they are written: a kit, and {@code NAME=VALUE} or {@code NODE/NAME=VALUE}. What is not given stays as it is. */
public final class FencingSyntax {
    private FencingSyntax() {}

    public static FencingSettings parse(
            AdminReply.Kit kit,
            List<String> words,
            @Nullable FencingMode mode,
            @Nullable Long timeoutMillis,
            ClusterState state) {
        if (!kit.abilities().contains("FENCE")) {
            throw Exit.REFUSED.failure(
                    "kit {} cannot shut nodes down. Next: choose one with the ability fence: ark kit list", kit.name());
        }
        var before = state.fencing() == null ? null : state.fencing().settings();
        var everywhere = new TreeMap<String, String>();
        var byNode = new TreeMap<NodeId, SortedMap<String, String>>();
        if (before != null && before.kit().equals(kit.name())) {
            everywhere.putAll(before.parameters());
            byNode.putAll(before.nodeParameters());
        }
        var given = NodeParameters.split(split(words));
        KitCheck.known(kit, given.everywhere().keySet());
        change(everywhere, given.everywhere());
        given.byNode().forEach((node, own) -> {
            requireNode(state, node);
            KitCheck.known(kit, own.keySet());
            var all = new TreeMap<>(byNode.getOrDefault(node, new TreeMap<>()));
            change(all, own);
            byNode.put(node, all);
        });
        byNode.keySet().retainAll(state.nodes().keySet());
        KitCheck.readable(kit, everywhere);
        byNode.values().forEach(own -> KitCheck.readable(kit, own));
        var settings = new FencingSettings(
                kit.name(),
                mode != null ? mode : before != null ? before.mode() : FencingMode.AFTER,
                timeoutMillis != null
                        ? timeoutMillis
                        : before != null ? before.timeoutMillis() : FencingSettings.TIMEOUT_MILLIS,
                everywhere,
                byNode);
        requireComplete(kit, settings, state);
        if (settings.usesAgent()) {
            FenceAgentSettings.check(kit, settings, state);
        }
        return settings;
    }

    /** The values by {@code NAME} or {@code NODE/NAME}. */
    public static Map<String, String> split(List<String> words) {
        var pairs = new LinkedHashMap<String, String>();
        for (var word : words) {
            var at = word.indexOf('=');
            if (at <= 0) {
                throw Exit.USAGE.failure("'{}' is neither NAME=VALUE nor NODE/NAME=VALUE; nothing was changed", word);
            }
            pairs.put(word.substring(0, at), word.substring(at + 1));
        }
        return pairs;
    }

    /** Applies the given values to the parameters. An empty value removes its parameter. */
    private static void change(SortedMap<String, String> parameters, SortedMap<String, String> given) {
        given.forEach((name, value) -> {
            if (value.isEmpty()) {
                parameters.remove(name);
            } else {
                parameters.put(name, value);
            }
        });
    }

    private static void requireNode(ClusterState state, NodeId node) {
        if (!state.nodes().containsKey(node)) {
            throw Exit.NOT_FOUND.failure("there is no node {}; nothing was changed. Next: ark node list", node);
        }
    }

    /** Fails if a required parameter is missing for some node. Otherwise that would be noticed only when the node is lost. */
    private static void requireComplete(AdminReply.Kit kit, FencingSettings settings, ClusterState state) {
        for (var node : state.nodes().values()) {
            var given = settings.parametersFor(node.id()).keySet();
            var missing = kit.parameters().stream()
                    .filter(p -> p.mustBeGiven() && !given.contains(p.name()))
                    .map(AdminReply.Parameter::name)
                    .findFirst();
            if (missing.isPresent() && node.role() == NodeRole.VOTER) {
                throw Exit.USAGE.failure(
                        "to shut {} down, kit {} needs {}; nothing was changed. Next: add {}/{}=VALUE.\n{}",
                        node.id(),
                        kit.name(),
                        missing.get(),
                        node.id(),
                        missing.get(),
                        KitCheck.list(kit));
            }
        }
    }
}
