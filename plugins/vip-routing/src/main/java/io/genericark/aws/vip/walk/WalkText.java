package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.topology.VpcId;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A walk as text. */
public final class WalkText {

    private WalkText() {}

    /**
     * Each result once, with the sources that have it. If packets do not arrive, the full path of the first of them follows, and the
     * commands that were not printed yet. Every line ends with a line break.
     */
    public static String verdicts(ReachabilityCheck walk) {
        StringBuilder text = new StringBuilder();
        Set<String> printed = new HashSet<>();
        for (PathGroup group : PathGroup.of(walk.ways())) {
            PacketPath first = group.first();
            text.append(head(first, group.sources(), group.reason()));
            if (first.verdict().kind() != Kind.ARRIVES && first.verdict().kind() != Kind.ISOLATED) {
                text.append(hops(first));
            }
            List<String> fresh = first.verdict().next().stream()
                    .filter(command -> !printed.contains(command))
                    .toList();
            printed.addAll(fresh);
            text.append(advice(first, fresh));
            if (fresh.isEmpty() && !first.verdict().next().isEmpty()) {
                text.append("        repaired by the commands above\n");
            }
        }
        return framed(walk, text.toString());
    }

    /** The full path for each source. Every line ends with a line break. */
    public static String ways(ReachabilityCheck walk) {
        return framed(
                walk,
                walk.ways().stream()
                        .map(path -> head(
                                        path,
                                        path.source() + " in "
                                                + path.source().place().region(),
                                        path.verdict().reason())
                                + hops(path)
                                + advice(path, path.verdict().next()))
                        .collect(Collectors.joining()));
    }

    private static String framed(ReachabilityCheck walk, String paths) {
        String ports = walk.ports().stream().map(PortRange::toString).collect(Collectors.joining(", "));
        StringBuilder text = new StringBuilder(
                walk.vip() + (ports.isEmpty() ? "" : " " + ports) + " -> " + walk.owner() + "\n" + paths);
        for (RegionLoss loss : walk.regionLosses()) {
            text.append("RISK    " + loss.what() + ": " + loss.why() + "\n        To prevent that, " + loss.remedy()
                    + "\n");
        }
        for (VpcId vpc : walk.skippedEgress()) {
            text.append("The egress VPC " + vpc + " was not checked, and gets no route for the VIP."
                    + " If it has clients, name their addresses in the parameter clients, or with --from.\n");
        }
        if (ports.isEmpty()) {
            text.append(
                    "Security groups and network ACLs were not checked: give --port, or set the parameter ports.\n");
        }
        return text.append(sum(walk.ways().stream()
                        .filter(path -> path.verdict().kind() != Kind.ISOLATED)
                        .toList()))
                .toString();
    }

    private static String head(PacketPath path, String sources, String reason) {
        String arrow = path.direction() == Direction.TO_VIP ? "from " : "back to ";
        return "%-8s".formatted(mark(path.verdict())) + arrow + sources + ": " + reason + "\n";
    }

    private static String hops(PacketPath path) {
        return path.hops().stream().map(WalkText::line).collect(Collectors.joining())
                + path.wrong()
                        .map(table -> "        first wrong: " + table + "\n")
                        .orElse("");
    }

    private static String advice(PacketPath path, List<String> commands) {
        return Stream.concat(
                        path.verdict().conditions().stream().map(condition -> "only if " + condition),
                        commands.stream().map(command -> "Next: " + command))
                .map(line -> "        " + line + "\n")
                .collect(Collectors.joining());
    }

    private static String mark(Verdict verdict) {
        return switch (verdict.kind()) {
            case ARRIVES -> verdict.conditions().isEmpty() ? "ok" : "ok if";
            case UNKNOWN -> "unknown";
            case ISOLATED -> "out";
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
