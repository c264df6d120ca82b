package io.genericark.heartbeat;

/** Why an arriving datagram was dropped. */
public enum DropCause {
    WRONG_SIZE("no datagram of ark has its size"),
    NOT_ARK("it is not a datagram of ark"),
    OTHER_VERSION("it uses another version of the heartbeat protocol; run the same version of ark on all nodes"),
    OTHER_CLUSTER("it belongs to another cluster; two clusters share an address and port"),
    BAD_MAC("its MAC is wrong; check that ark.cluster.key-file is the same on all nodes"),
    MALFORMED("its fields are invalid"),
    NOT_FOR_THIS_NODE("it is addressed to another node; check the addresses in ark.nodes"),
    UNKNOWN_SENDER("its sender is not a configured peer; check that ark.nodes is the same on all nodes"),
    REPLAYED("its round was already received on this path, or belongs to an earlier incarnation");

    private final String why;

    DropCause(String why) {
        this.why = why;
    }

    /** The cause in words for the operator. */
    public String why() {
        return why;
    }
}
