package io.genericark.shell.pacemaker;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Holds the resources that Pacemaker might keep off a node for lack of capacity. Nodes have no capacities here. */
record Utilization(Cib cib, CibResources resources) {
    void translate() {
        var strategy = cib.options
                .find("placement-strategy")
                .filter(pair -> !pair.value().equals("default"));
        if (strategy.isEmpty()) {
            cib.configuration
                    .descendants()
                    .filter(each -> each.name().equals(Cib.UTILIZATION))
                    .forEach(XmlElement::cover);
            return;
        }
        cib.remark(strategy.get().line(), "cluster option " + strategy.get().text());
        var total = new HashMap<String, Long>();
        var demands = new LinkedHashMap<XmlElement, Map<String, Long>>();
        cib.primitives()
                .forEach(primitive ->
                        demands.put(primitive, amounts(cib.subject(primitive), cib.withTemplate(primitive))));
        demands.values().forEach(demand -> demand.forEach((name, amount) -> total.merge(name, amount, Long::sum)));

        var scarce = new HashSet<String>();
        for (var node : cib.section("nodes")) {
            var capacity = amounts(Rules.Subject.CLUSTER, List.of(node));
            total.keySet().stream()
                    .filter(name -> total.getOrDefault(name, 0L) > capacity.getOrDefault(name, 0L))
                    .forEach(scarce::add);
        }
        demands.forEach((primitive, demand) -> {
            var members = resources.members(primitive.id());
            if (!members.isEmpty() && !Collections.disjoint(demand.keySet(), scarce)) {
                cib.draft.hold(
                        members,
                        primitive.line(),
                        "Make sure that the nodes have the capacity for " + primitive.id()
                                + ": its utilization does not count here");
            }
        });
    }

    private Map<String, Long> amounts(Rules.Subject subject, List<XmlElement> owners) {
        return cib.attributes(Cib.UTILIZATION, subject, owners).all().stream()
                .filter(pair -> pair.value().matches("0*[1-9]\\d{0,11}"))
                .collect(Collectors.toMap(Attributes.Pair::name, pair -> Long.parseLong(pair.value())));
    }
}
