package io.genericark.api;

import java.util.List;

/** A kit for a virtual IP address (VIP) that can trace where packets to the VIP go. */
public interface Traceable {

    /**
     * Traces a packet to the VIP from every place that the kit knows, using the current configuration. Reads only; may be called
     * on any node. Same threads, deadline and errors as {@link RecoveryKit#quickCheck}.
     *
     * @param ctx the resource and the conditions of this call
     * @return one trace per place
     * @throws KitException if nothing could be traced
     */
    List<Trace> trace(KitContext ctx) throws KitException;

    /** Where a trace ended. */
    enum Verdict {
        /** The path ends at this node. */
        REACHES_THIS_NODE,
        /** The path ends at another owner of the VIP, such as another node's interface. */
        REACHES_ANOTHER,
        /** The path leads nowhere. */
        LOST,
        /** Part of the path could not be read. */
        UNKNOWN
    }

    /**
     * The path of a packet from one place.
     *
     * @param from the place, such as {@code rtb-1 (10.0.1.0/24, ap-northeast-1a)}
     * @param hops the hops, in order
     * @param verdict where it ended
     * @param reason the verdict in one sentence
     */
    record Trace(String from, List<Hop> hops, Verdict verdict, String reason) {
        /** Makes defensive copies of the collections. */
        public Trace {
            hops = List.copyOf(hops);
        }
    }

    /**
     * One hop.
     *
     * @param at where the packet is, such as {@code rtb-1}
     * @param to where it sends the packet, such as {@code eni-a}
     * @param why by which rule, such as {@code 10.0.0.7/32, static}
     */
    record Hop(String at, String to, String why) {}
}
