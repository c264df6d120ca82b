package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Step;
import io.genericark.text.WrittenCommand;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates the nodes, and tells the {@link Rules} their permanent attributes. */
final class CibNodes {
    private static final String UNAME = "#uname";

    private final Cib cib;

    /** The names that the nodes have here. */
    private final Set<String> names = new LinkedHashSet<>();

    private final Set<String> excluded = new HashSet<>();

    CibNodes(Cib cib) {
        this.cib = cib;
    }

    void translate() {
        var members = new LinkedHashMap<String, XmlElement>();
        var lines = new LinkedHashMap<String, Integer>();
        for (var node : elements()) {
            var name = node.get("uname", node.id());
            if (isMember(node)) {
                members.put(name, node);
                lines.put(name, node.line());
            } else {
                cib.leaveOut(node, node.get("type") + " node " + name);
            }
        }
        var renamed = cib.draft.nameNodes(lines);
        var strategy = cib.options
                .find("node-health-strategy")
                .filter(pair -> !pair.value().equals("none"));
        strategy.ifPresent(pair -> cib.draft.step(Step.review(
                pair.line(),
                "Replace " + pair.text() + " by checks of the nodes' health: docs/operate/node-health.md")));
        members.forEach((uname, node) -> {
            var name = renamed.getOrDefault(uname, uname);
            names.add(name);
            Map.of(UNAME, uname, "#id", node.id(), "#kind", "cluster")
                    .forEach((attribute, value) -> cib.rules.define(attribute, name, value));
            score(node, name);
            for (var attribute : cib.attributes(Cib.PARAMETERS, Rules.Subject.CLUSTER.on(name), List.of(node))
                    .all()) {
                cib.rules.define(attribute.name(), name, attribute.value());
                attribute(name, attribute);
                if (strategy.isPresent()
                        && attribute.name().startsWith("#health")
                        && !attribute.value().equals("green")) {
                    cib.draft.holdAll(
                            attribute.line(),
                            "Decide whether " + name + " may run services: it has " + attribute.text());
                }
            }
        });
    }

    private List<XmlElement> elements() {
        return cib.configuration.first("nodes").stream()
                .flatMap(section -> section.all("node"))
                .toList();
    }

    /** A ping node only votes. */
    private static boolean isMember(XmlElement node) {
        return !List.of("remote", "ping").contains(node.get("type"));
    }

    private void score(XmlElement node, String name) {
        var score = Score.of(node.get("score"));
        if (score < 0) {
            excluded.add(name);
            cib.remark(node, "no service may run on " + name + ", because that node has a negative score");
        } else if (score > 0) {
            cib.remark(node, "score=" + score + " of node " + name);
        }
    }

    private void attribute(String node, Attributes.Pair attribute) {
        var isOn = Cib.isTrue(attribute.value());
        switch (attribute.name()) {
            case "standby" -> {
                if (isOn) {
                    cib.draft.set(new WrittenCommand("node", "drain", node, "--force"), List.of());
                }
            }
            case "maintenance" -> {
                if (isOn) {
                    cib.draft.set(new WrittenCommand("node", "maintenance", node, "on"), List.of());
                    cib.draft.holdAll(
                            attribute.line(),
                            "Check that no service runs on " + node
                                    + ": it is in maintenance, so Pacemaker stops nothing there");
                }
            }
            default -> cib.remark(attribute.line(), "attribute " + attribute.text() + " of node " + node);
        }
    }

    /** The names of the nodes, in the order of the document. */
    Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    /** Whether the node's own score keeps all resources away. */
    boolean isExcluded(String node) {
        return excluded.contains(node);
    }

    /** The node that has this name in Pacemaker, which ignores its case. */
    Optional<String> named(String name) {
        return names.stream().filter(node -> uname(node).equalsIgnoreCase(name)).findFirst();
    }

    /** The name that a node has in Pacemaker. */
    String uname(String node) {
        return cib.rules.value(UNAME, node).orElse(node);
    }
}
