package io.genericark.shell.setup;

import io.genericark.core.NodeId;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds out which node of a list this machine is: the one with its addresses. Pure. */
public final class OwnEntry {
    private OwnEntry() {}

    /**
     * The entry of this machine; empty if no entry has an address of it.
     *
     * @param name what the user says, if anything
     * @throws IllegalArgumentException when the addresses or the name cannot be right; the message is for the operator
     */
    public static Optional<NodeEntry> find(ClusterSettings cluster, Optional<NodeId> name, MachineAddresses here) {
        refuseSomeLoopback(cluster.nodes());
        if (name.isPresent()) {
            var own = cluster.node(name.get())
                    .orElseThrow(() -> new IllegalArgumentException("there is no node " + name.get()
                            + " in the list. Next: choose one of " + names(cluster.nodes())));
            return Optional.of(checked(own, here));
        }
        var candidates = cluster.nodes().stream()
                .filter(node -> node.addresses().stream().anyMatch(here::has))
                .toList();
        if (candidates.size() > 1) {
            throw new IllegalArgumentException("this machine has the addresses of " + names(candidates)
                    + ". Next: say which of them it is, with --name "
                    + candidates.getFirst().name());
        }
        return candidates.stream().findFirst().map(own -> checked(own, here));
    }

    /** The entry, if all of its addresses are on this machine. */
    static NodeEntry checked(NodeEntry own, MachineAddresses here) {
        var foreign = own.addresses().stream()
                .filter(address -> !here.has(address))
                .map(InetAddress::getHostAddress)
                .collect(Collectors.joining(" and "));
        if (!foreign.isEmpty()) {
            throw new IllegalArgumentException("this machine is not " + own.name() + " with the address " + foreign
                    + ": it has " + here.text()
                    + ". Next: give the addresses that its interfaces have; in a cloud these are the private ones");
        }
        return own;
    }

    /**
     * Refuses a mix of loopback and other addresses. All nodes on one machine are a trial; one alone on loopback is out of
     * reach for the others.
     */
    static void refuseSomeLoopback(List<NodeEntry> nodes) {
        var onLoopback = nodes.stream().filter(NodeEntry::isOnLoopback).toList();
        if (!onLoopback.isEmpty() && onLoopback.size() < nodes.size()) {
            throw new IllegalArgumentException(
                    names(onLoopback) + " would have a loopback address, which other machines"
                            + " cannot reach. Next: give the address in the network that the nodes share");
        }
    }

    static String names(List<NodeEntry> nodes) {
        return nodes.stream().map(node -> node.name().value()).collect(Collectors.joining(", "));
    }
}
