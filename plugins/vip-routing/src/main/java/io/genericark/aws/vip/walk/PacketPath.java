package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.topology.TableId;
import java.util.List;
import java.util.Optional;

/**
 * The path of a packet from a source to the VIP, or of the reply back.
 *
 * @param wrong the first table with a wrong route; empty if the packet arrives, the result is unknown, or no table is to blame
 */
public record PacketPath(Source source, Direction direction, List<Hop> hops, Verdict verdict, Optional<TableId> wrong) {

    /** Whether a path is that of requests or of replies. */
    public enum Direction {
        TO_VIP,
        BACK
    }

    public PacketPath {
        hops = List.copyOf(hops);
    }
}
