package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.PortRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The packets to some ports, from or to some addresses. */
record Flow(CidrBlock peers, PortRange ports) {

    /** The part of it that a rule matches. */
    Optional<Flow> within(CidrBlock block, PortRange range) {
        return peers.intersection(block)
                .flatMap(common -> ports.within(range).map(matched -> new Flow(common, matched)));
    }

    /** The parts of it that a rule does not match; they do not overlap. */
    List<Flow> without(CidrBlock block, PortRange range) {
        return within(block, range)
                .map(matched -> Stream.concat(
                                peers.without(matched.peers).stream().map(others -> new Flow(others, ports)),
                                ports.without(matched.ports).stream().map(others -> new Flow(matched.peers, others)))
                        .toList())
                .orElse(List.of(this));
    }
}
