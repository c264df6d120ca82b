package io.genericark.shell.command.syntax;

import io.genericark.admin.AdminReply;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.session.Exit;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Refuses settings of a fence agent that cannot work, before they replace some that do. Pure. */
final class FenceAgentSettings {
    private FenceAgentSettings() {}

    static void check(AdminReply.Kit kit, FencingSettings settings, ClusterState state) {
        var voters = state.nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER)
                .map(ClusterNode::id)
                .toList();
        var nodes = new HashMap<Map<String, String>, NodeId>();
        for (var node : voters) {
            var parameters = settings.parametersFor(node);
            parameters.forEach(FenceAgentSettings::check);
            var same = nodes.put(parameters, node);
            var address = machineParameters(kit).filter(parameters::containsKey).findFirst();
            if (same != null && address.isPresent()) {
                throw Exit.USAGE.failure(
                        "the parameters name the same machine for {} and {}; nothing was changed. Next: give each node"
                                + " its own, as in {}/{}=VALUE",
                        same,
                        node,
                        node,
                        address.get());
            }
        }
    }

    private static void check(String name, String value) {
        if (name.equals("action")) {
            throw Exit.USAGE.failure("action is no parameter: ark always powers the machine off; nothing was changed."
                    + " Next: leave it out; start-again=true powers the machine on afterwards");
        }
        if (value.contains("\n") || value.contains("\r")) {
            throw Exit.USAGE.failure(
                    "{} has a line break, and a fence agent reads one parameter per line; nothing was changed", name);
        }
    }

    /**
     * The parameters that can name a machine. They include the address for an agent with {@code port_as_ip}, whose device
     * has only one machine.
     */
    private static Stream<String> machineParameters(AdminReply.Kit kit) {
        var hasOneMachine =
                kit.parameters().stream().anyMatch(each -> each.name().equals("port_as_ip"));
        return hasOneMachine ? Stream.of("ip", "ipaddr", "plug", "port") : Stream.of("plug", "port");
    }
}
