package io.genericark.aws.vip.walk;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a packet ends.
 *
 * @param reason a clause for each obstacle
 * @param next the commands that remove the obstacles, as far as there are any
 * @param conditions what must also be true and cannot be seen in AWS, a clause for each
 */
public record Verdict(Kind kind, String reason, List<String> next, List<String> conditions) {

    /** How a path ends. If a packet may take several paths, the result that is listed first here counts. */
    public enum Kind {
        LOOP,
        /** Dropped: no route, a blackhole, an attachment that is missing or not in the zone, or a source/dest check. */
        BLACKHOLE,
        /** Leaves to something that is not followed any further. */
        LEAVES,
        /** Reaches the wrong destination: another node, or another VPC with the client's addresses. */
        REACHES_ANOTHER,
        /** Stopped by a security group, a network ACL or a firewall that sees half of the flow, or not announced by a Direct Connect gateway. */
        BLOCKED,
        /** Reaches the active node from a network that is isolated from the node's own address. */
        EXPOSED,
        /** Continues through something that could not be read. */
        UNKNOWN,
        /** Reaches the active node or, on the return path, the client's network. */
        ARRIVES,
        /** Does not arrive, by design: the source is isolated from every node's own address, and is not named as a client. */
        ISOLATED
    }

    public Verdict {
        next = next.stream().distinct().toList();
        conditions = conditions.stream().distinct().toList();
    }

    /** Creates a verdict without commands and conditions. */
    public Verdict(Kind kind, String reason) {
        this(kind, reason, List.of(), List.of());
    }

    static Verdict blocked(String reason, List<String> next) {
        return new Verdict(Kind.BLOCKED, reason, next, List.of());
    }

    /** The result of a check that lets the packet pass, if these conditions hold. */
    static Verdict passes(List<String> conditions) {
        return new Verdict(Kind.ARRIVES, "", List.of(), conditions);
    }

    /** Whether the packet is known not to arrive. That is a fault unless its source is {@link Kind#ISOLATED}. */
    public boolean isFailure() {
        return kind != Kind.ARRIVES && kind != Kind.UNKNOWN && kind != Kind.EXPOSED;
    }

    boolean isWorseThan(Verdict other) {
        return kind.compareTo(other.kind) < 0;
    }

    Verdict withNext(List<String> commands) {
        return new Verdict(kind, reason, joined(next, commands), conditions);
    }

    Verdict withoutNext() {
        return new Verdict(kind, reason, List.of(), conditions);
    }

    /** A copy with a further clause in its reason. */
    Verdict explained(String clause) {
        return new Verdict(kind, reason + "; " + clause, next, conditions);
    }

    /** The verdict after one more check of the same packet: it names every obstacle. */
    Verdict and(Verdict check) {
        Verdict worse = check.isWorseThan(this) ? check : this;
        boolean both = kind != Kind.ARRIVES && check.kind != Kind.ARRIVES && !reason.contains(check.reason);
        return new Verdict(
                worse.kind,
                both ? reason + "; " + check.reason : worse.reason,
                joined(next, check.next),
                joined(conditions, check.conditions));
    }

    private static List<String> joined(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
