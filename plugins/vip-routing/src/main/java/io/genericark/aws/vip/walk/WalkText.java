package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.List;
import java.util.stream.Collectors;

/** A walk as text. */
public final class WalkText {

    private WalkText() {}

    /** One line for each source, with the full path only if a packet does not arrive. Every line ends with a line break. */
    public static String verdicts(ReachabilityCheck walk) {
        return of(walk, false);
    }

    /** The full path for each source. Every line ends with a line break. */
    public static String ways(ReachabilityCheck walk) {
        return of(walk, true);
    }

    private static String of(ReachabilityCheck walk, boolean all) {
        String ports = walk.ports().stream().map(PortRange::toString).collect(Collectors.joining(", "));
        StringBuilder text =
                new StringBuilder(walk.vip() + (ports.isEmpty() ? "" : " " + ports) + " -> " + walk.owner() + "\n");
        for (PacketPath path : walk.ways()) {
            boolean good = path.verdict().kind() == Kind.ARRIVES;
            text.append(head(path));
            if (all || !good) {
                path.hops().forEach(hop -> text.append(line(hop)));
                path.wrong().ifPresent(table -> text.append("        first wrong: " + table + "\n"));
            }
            path.verdict().conditions().forEach(condition -> text.append("        only if " + condition + "\n"));
            path.verdict().next().forEach(command -> text.append("        Next: " + command + "\n"));
        }
        if (ports.isEmpty()) {
            text.append(
                    "Security groups and network ACLs were not checked: give --port, or set the parameter ports.\n");
        }
        return text.append(sum(walk.ways())).toString();
    }

    private static String head(PacketPath path) {
        String arrow = path.direction() == Direction.TO_VIP ? "from " : "back to ";
        return "%-8s".formatted(mark(path.verdict())) + arrow + path.source() + " in "
                + path.source().place().region() + ": " + path.verdict().reason() + "\n";
    }

    private static String mark(Verdict verdict) {
        return switch (verdict.kind()) {
            case ARRIVES -> verdict.conditions().isEmpty() ? "ok" : "ok if";
            case UNKNOWN -> "unknown";
            case EXPOSED -> "EXPOSED";
            case LOOP -> "LOOP";
            case BLACKHOLE -> "LOST";
            case LEAVES -> "LEAVES";
            case BLOCKED -> "BLOCKED";
            case REACHES_ANOTHER -> "OTHER";
        };
    }

    private static String line(Hop hop) {
        return "        " + hop.table() + " of " + hop.of() + " -> " + hop.to() + "  (" + hop.rule() + ")\n";
    }

    private static String sum(List<PacketPath> ways) {
        if (ways.isEmpty()) {
            return "No client was found.\n";
        }
        long arriving = ways.stream()
                .filter(path -> path.verdict().kind() == Kind.ARRIVES)
                .count();
        String wrong = ways.stream()
                .flatMap(path -> path.wrong().stream())
                .distinct()
                .sorted()
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        long conditional = ways.stream()
                .filter(path -> path.verdict().kind() == Kind.ARRIVES
                        && !path.verdict().conditions().isEmpty())
                .count();
        long unknown = ways.stream()
                .filter(path -> path.verdict().kind() == Kind.UNKNOWN)
                .count();
        long exposed = ways.stream()
                .filter(path -> path.verdict().kind() == Kind.EXPOSED)
                .count();
        return arriving + " of " + ways.size() + " paths work"
                + (conditional == 0 ? "." : ", " + conditional + " of them only if their conditions hold.")
                + (exposed == 0 ? "" : " Exposed to isolated networks: " + exposed + ".")
                + (unknown == 0 ? "" : " Unknown: " + unknown + ".")
                + (wrong.isEmpty() ? "" : " Wrong tables: " + wrong + ".") + "\n";
    }
}
