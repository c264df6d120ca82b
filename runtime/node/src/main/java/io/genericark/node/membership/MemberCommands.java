package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeSettings;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Completes an operator's commands about nodes and the store with what this node knows: ports, the addresses of all others, a new object. */
public final class MemberCommands {
    private final NodeSettings settings;
    private final Supplier<ClusterState> state;
    private final StoreMaker stores;

    MemberCommands(NodeSettings settings, Supplier<ClusterState> state, StoreMaker stores) {
        this.settings = settings;
        this.state = state;
        this.stores = stores;
    }

    /**
     * The command to submit. Blocks when a store has to be made.
     *
     * @throws IllegalArgumentException when an address cannot be used; the message says why, and what to do
     */
    public Command complete(Command command) {
        if (command instanceof Command.ChooseStore chosen) {
            return stores.make(chosen);
        }
        var known = MemberAddresses.inForce(settings, state.get());
        if (command instanceof Command.AddNode add) {
            var address = address(known, add.node(), add.address());
            return new Command.AddNode(add.node(), add.role(), address, known, add.replaces());
        }
        return command instanceof Command.SetAddress set
                ? new Command.SetAddress(set.node(), address(known, set.node(), set.address()), known)
                : command;
    }

    private NodeAddress address(SortedMap<NodeId, NodeAddress> known, NodeId node, NodeAddress given) {
        var before = known.get(node);
        if (before != null && given.paths().isEmpty()) {
            return before;
        }
        var complete = MemberAddresses.complete(settings, given);
        var wanted = MemberAddresses.normalized(complete);
        known.forEach((other, theirs) -> {
            var used = MemberAddresses.normalized(theirs);
            var taken = used.consensus().equals(wanted.consensus())
                    || used.paths().stream().anyMatch(wanted.paths()::contains);
            if (taken && !other.equals(node)) {
                throw new IllegalArgumentException(other + " is at " + theirs + ", and " + node
                        + " cannot be there, too. Next: give " + node + " its own addresses or ports");
            }
        });
        return complete;
    }
}
