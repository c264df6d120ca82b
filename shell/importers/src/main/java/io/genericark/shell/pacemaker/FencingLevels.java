package io.genericark.shell.pacemaker;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the device that fences each node. A cluster has one fencing kit, and each node has one device. */
record FencingLevels(Cib cib, CibNodes nodes, List<FenceDevice> devices) {
    /** How a node is fenced: by which device, and by what name the device knows it. */
    record Target(FenceDevice device, String plug) {}

    /** @param targets by node; a node without one is missing */
    record Choice(String kit, Map<String, Target> targets) {}

    /** The kit that fences the most nodes; of several, that of the lowest level. Empty if no device has a kit. */
    Optional<Choice> choose() {
        var candidates = new LinkedHashMap<String, List<Target>>();
        nodes.names().forEach(node -> candidates.put(node, targets(node)));
        return Stream.concat(candidates.values().stream().flatMap(List::stream).map(Target::device), devices.stream())
                .flatMap(device -> device.kit().stream())
                .distinct()
                .map(kit -> choice(kit, candidates))
                .reduce((best, next) -> next.targets().size() > best.targets().size() ? next : best);
    }

    private static Choice choice(String kit, Map<String, List<Target>> candidates) {
        var targets = new LinkedHashMap<String, Target>();
        candidates.forEach((node, all) -> all.stream()
                .filter(target -> target.device().kit().equals(Optional.of(kit)))
                .findFirst()
                .ifPresent(target -> targets.put(node, target)));
        return new Choice(kit, targets);
    }

    /** The devices of which one is enough to fence the node, in the order in which Pacemaker tries them. */
    private List<Target> targets(String node) {
        var levels = levels().filter(level -> appliesTo(level, node))
                .sorted(Comparator.comparingLong(level -> Score.of(level.get("index"))))
                .toList();
        var usable = levels.isEmpty()
                ? devices.stream()
                : levels.stream()
                        .map(this::devices)
                        .filter(all -> all.size() == 1)
                        .map(List::getFirst);
        return usable.flatMap(device ->
                        Stream.ofNullable(device.plugs(nodes).get(node)).map(plug -> new Target(device, plug)))
                .toList();
    }

    /** Names the levels that the choice does not honour. */
    void remarkOnLevels(Map<String, Target> targets) {
        levels().forEach(level -> {
            var isUsed = targets.entrySet().stream()
                    .anyMatch(each -> appliesTo(level, each.getKey())
                            && devices(level).equals(List.of(each.getValue().device())));
            if (!isUsed) {
                cib.leaveOut(
                        level,
                        "fencing level " + level.get("index") + " with " + level.get("devices")
                                + ": each node has one fence device here");
            }
        });
    }

    private Stream<XmlElement> levels() {
        return cib.configuration.first("fencing-topology").stream().flatMap(topology -> topology.all("fencing-level"));
    }

    private boolean appliesTo(XmlElement level, String node) {
        level.get("index"); // orders the levels of a node that has several
        var pattern = level.get("target-pattern");
        var value = cib.rules.value(level.get("target-attribute"), node);
        var hasValue = value.equals(Optional.of(level.get("target-value")));
        return level.get("target").equalsIgnoreCase(nodes.uname(node))
                || hasValue
                || (!pattern.isEmpty()
                        && PosixPattern.compile(pattern)
                                .map(compiled ->
                                        compiled.matcher(nodes.uname(node)).find())
                                .orElse(true));
    }

    /** The devices of a level, all of which have to succeed. Empty if one of them is disabled. */
    private List<FenceDevice> devices(XmlElement level) {
        var ids = Set.copyOf(List.of(level.get("devices").split("\\s*,\\s*", -1)));
        var found = devices.stream()
                .filter(device -> ids.contains(device.element().id()))
                .toList();
        return found.size() == ids.size() ? found : List.of();
    }
}
