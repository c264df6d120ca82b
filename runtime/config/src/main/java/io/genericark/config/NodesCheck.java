package io.genericark.config;

import io.genericark.config.ArkConfig.Member;
import io.genericark.config.NodesReader.Entry;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the list of nodes as a whole: names, addresses, paths and roles.
 *
 * @param store 1 if two nodes have a store as their third vote, otherwise 0
 */
record NodesCheck(Findings findings, String where, List<Entry> entries, int store) {

    void check(NodeId self, String whereSelf) {
        if (entries.isEmpty()) {
            findings.error(
                    where,
                    "ark.nodes is empty",
                    "a cluster needs at least one node",
                    "list all nodes, including this one");
            return;
        }
        uniqueNames();
        uniqueSockets();
        pathCounts();
        roles();
        if (members().noneMatch(member -> member.name().equals(self))) {
            findings.error(
                    whereSelf,
                    "ark.node.name is '" + self + "', which is not in ark.nodes",
                    "the node would not know its own addresses",
                    "choose one of " + members().map(Member::name).toList() + ", or add it to ark.nodes on all nodes");
        }
    }

    private Stream<Member> members() {
        return entries.stream().map(Entry::member);
    }

    private void uniqueNames() {
        Map<NodeId, String> seen = new HashMap<>();
        for (Entry entry : entries) {
            String first = seen.putIfAbsent(entry.member().name(), entry.where());
            if (first != null) {
                findings.error(
                        entry.where(),
                        "node " + entry.member().name() + " is listed twice, first at " + first,
                        "two nodes with the same name would count as one voter",
                        "give each node its own name");
            }
        }
    }

    private void uniqueSockets() {
        Map<String, NodeId> seen = new HashMap<>();
        for (Entry entry : entries) {
            Member member = entry.member();
            Stream.concat(
                            Stream.of("tcp " + member.address()),
                            member.paths().stream().map(path -> "udp " + path.getHostString() + ":" + path.getPort()))
                    .forEach(socket -> {
                        NodeId first = seen.putIfAbsent(socket, member.name());
                        if (first != null) {
                            findings.error(
                                    entry.where(),
                                    socket + " is used by " + first + " and by " + member.name(),
                                    "each socket belongs to one node and one path",
                                    "give each its own address or port");
                        }
                    });
        }
    }

    private void pathCounts() {
        int expected = entries.getFirst().member().paths().size();
        for (Entry entry : entries) {
            int found = entry.member().paths().size();
            if (found == 0) {
                findings.error(
                        entry.where(),
                        "node " + entry.member().name() + " has no communication path",
                        "without heartbeats it can never hold a lease",
                        "list at least one address in paths; two are recommended");
            } else if (found != expected) {
                findings.error(
                        entry.where(),
                        "node " + entry.member().name() + " has " + found + " communication paths, "
                                + entries.getFirst().member().name() + " has " + expected,
                        "the first path of a node connects to the first path of every other node, and so on",
                        "list the same number of paths for every node");
            }
        }
    }

    private void roles() {
        int votes = entries.size() + (entries.size() == 2 ? store : 0);
        if (members().noneMatch(member -> member.role() == NodeRole.VOTER)) {
            findings.error(
                    where,
                    "all nodes are witnesses",
                    "a witness holds no resources",
                    "set role = voter for at least one node");
        }
        if (votes == 1) {
            findings.warning(
                    where, "the cluster has a single node", "there is nowhere to fail over to", "add two more nodes");
        } else if (votes % 2 == 0) {
            findings.warning(
                    where,
                    "the cluster has " + votes + " voters, an even number",
                    "it survives the loss of " + ((votes - 1) / 2) + " of them, the same as with " + (votes - 1)
                            + " voters",
                    "add a witness, which needs little more than a small disk"
                            + (votes == 2
                                    ? ", or set ark.store; a node that is added to a running cluster needs neither"
                                    : ""));
        }
    }
}
