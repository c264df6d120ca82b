package io.genericark.shell.pacemaker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Translates primitives and groups. */
final class CibResources {
    private static final String META = "meta_attributes";
    private static final String PARAMETERS = "instance_attributes";

    private final Cib cib;
    private final Map<String, Cib.Pair> defaults = new LinkedHashMap<>();
    private final Operations operations;

    /** By id, in the order of the document. */
    final Map<String, TranslatedResource> resources = new LinkedHashMap<>();

    /** The translated members of each group, in their order; a resource outside of groups is its own only member. */
    final Map<String, List<String>> members = new LinkedHashMap<>();

    CibResources(Cib cib) {
        this.cib = cib;
        var ofOperations = new LinkedHashMap<String, Cib.Pair>();
        defaults("rsc_defaults", defaults);
        defaults("op_defaults", ofOperations);
        ofOperations.values().stream()
                .filter(pair -> !pair.name().equals("timeout"))
                .forEach(pair ->
                        cib.remark(pair.line(), "default " + pair.name() + "=" + pair.value() + " of all operations"));
        operations = new Operations(cib, ofOperations);
    }

    private void defaults(String section, Map<String, Cib.Pair> into) {
        for (var set : cib.section(section)) {
            if (set.first("rule").isPresent()) {
                cib.remark(set, "defaults with a condition");
            } else {
                set.all("nvpair").map(cib::pair).forEach(pair -> into.putIfAbsent(pair.name(), pair));
            }
        }
    }

    void translate() {
        for (var element : cib.section("resources")) {
            switch (element.name()) {
                case "primitive" -> {
                    if (primitive(element, Map.of())) {
                        members.put(element.id(), List.of(element.id()));
                    }
                }
                case "group" -> group(element);
                case "template" -> {
                    // counts where a primitive refers to it
                }
                default ->
                    cib.remark(
                            element,
                            isPromotable(element)
                                    ? promotable(element)
                                    : element.name() + " " + element.id()
                                            + ": here a resource runs on one node at a time, and there are no clones");
            }
        }
    }

    /** Before Pacemaker 2.0, a promotable clone was an element of its own. */
    private boolean isPromotable(XmlElement element) {
        var promotable = cib.pairs(element, META).get("promotable");
        return element.name().equals("master") || (promotable != null && Cib.isTrue(promotable.value()));
    }

    /** It is never translated: one instance on the nodes' own copies of the data would serve an old copy after a failover. */
    private String promotable(XmlElement clone) {
        var alternatives = clone.deep()
                .filter(each -> each.name().equals("primitive"))
                .flatMap(each -> kit(cib.find(each.get("template")).orElse(each)).stream())
                .map(CibResources::alternative)
                .distinct()
                .map(each -> ". Next: " + each)
                .collect(Collectors.joining());
        return "promotable clone " + clone.id()
                + ": here only the owner runs an instance, so nothing would replicate its data" + alternatives;
    }

    private static String alternative(String kit) {
        return switch (kit) {
            case "ocf:heartbeat:pgsql", "ocf:heartbeat:pgsqlms" ->
                "use the kit postgresql, which replicates: docs/guides/postgresql.md";
            case "ocf:heartbeat:redis" ->
                "put the data on a shared or replicated disk, and use the kit redis: docs/guides/applications.md";
            case "ocf:heartbeat:galera", "ocf:heartbeat:mariadb" ->
                "use the kit mariadb, which replicates: docs/guides/mariadb.md";
            case "ocf:heartbeat:mysql" ->
                "put the data on a shared or replicated disk, and use --kit " + kit + ": docs/kits/adapters.md";
            case "ocf:linbit:drbd" -> "use the kit drbd";
            default -> "for " + kit + ", see \"Promotable agents\" in docs/kits/adapters.md";
        };
    }

    private void group(XmlElement group) {
        var inherited = cib.pairs(group, META);
        var translated = new ArrayList<String>();
        for (var element : group.all("primitive").toList()) {
            if (primitive(element, inherited)) {
                translated.add(element.id());
            }
        }
        if (group.all(PARAMETERS).findAny().isPresent()) {
            cib.remark(group, "parameters of the group " + group.id() + " as a whole");
        }
        if (!translated.isEmpty()) {
            members.put(group.id(), translated);
        }
    }

    /** False if it has no counterpart. */
    private boolean primitive(XmlElement element, Map<String, Cib.Pair> inherited) {
        var template = cib.find(element.get("template"));
        var kit = kit(template.orElse(element));
        if (kit.isEmpty()) {
            var kind = template.orElse(element);
            cib.remark(
                    element,
                    "resource " + element.id() + " of class " + kind.get("class")
                            + (kind.get("class").equals("stonith")
                                    ? ": nodes are not fenced by resources here; see docs/internals/failure-model.md"
                                    : ", type " + kind.get("type")));
            return false;
        }
        var resource = new TranslatedResource(element.id(), kit.get());
        resources.put(element.id(), resource);
        var meta = new LinkedHashMap<>(cib.pairs(element, META));
        parameters(element, resource);
        operations.translate(element, resource);
        template.ifPresent(each -> {
            parameters(each, resource);
            operations.translate(each, resource);
            cib.pairs(each, META).forEach(meta::putIfAbsent);
        });
        operations.complete(resource);
        inherited.forEach(meta::putIfAbsent);
        defaults.forEach(meta::putIfAbsent);
        meta.values().forEach(pair -> meta(pair, resource));
        for (var set : cib.conditional(element, META)) {
            cib.remark(set, "meta attributes of " + element.id() + " with a condition");
        }
        if (element.first("utilization").isPresent()) {
            cib.remark(element, "utilization of " + element.id());
        }
        return true;
    }

    private static Optional<String> kit(XmlElement of) {
        var type = of.get("type");
        return switch (of.get("class")) {
            case "ocf" -> Optional.of("ocf:" + of.get("provider") + ":" + type);
            case "systemd", "service", "lsb" -> Optional.of("systemd:" + type);
            default -> Optional.empty();
        };
    }

    private void parameters(XmlElement of, TranslatedResource into) {
        cib.pairs(of, PARAMETERS).values().forEach(pair -> into.parameters.putIfAbsent(pair.name(), pair.value()));
        for (var set : cib.conditional(of, PARAMETERS)) {
            var node = set.first("rule").flatMap(Cib::node);
            if (node.isPresent()) {
                set.all("nvpair")
                        .map(cib::pair)
                        .forEach(pair -> into.parameters.putIfAbsent(node.get() + "/" + pair.name(), pair.value()));
            } else {
                cib.remark(set, "parameters of " + into.tag + " with a condition");
            }
        }
    }

    private void meta(Cib.Pair pair, TranslatedResource resource) {
        var value = pair.value();
        switch (pair.name()) {
            case "target-role" -> {
                resource.isWanted = !value.equalsIgnoreCase("Stopped");
                if (resource.isWanted && !value.equalsIgnoreCase("Started")) {
                    cib.remark(pair.line(), "target-role=" + value + " of " + resource.tag + " is taken as Started");
                }
            }
            case "is-managed" -> resource.isInMaintenance |= !Cib.isTrue(value);
            case "maintenance" -> resource.isInMaintenance |= Cib.isTrue(value);
            case "resource-stickiness" -> resource.stickiness = CibConstraints.score(value);
            case "migration-threshold" -> {
                if (value.equals("1")) {
                    resource.policies.put("local-recovery", "off");
                } else {
                    cib.remark(
                            pair.line(),
                            "migration-threshold=" + value + " of " + resource.tag
                                    + ": here it moves when one recovery on its node has failed");
                }
            }
            default -> cib.remark(pair.line(), pair.name() + "=" + value + " of " + resource.tag);
        }
    }
}
