package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import io.genericark.shell.migration.TranslatedResource.Goal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Translates primitives, groups and promotable clones, with their meta attributes. */
final class CibResources {
    private final Cib cib;
    private final Obstacles obstacles;
    private final AgentResources agents;
    private final Map<String, List<TranslatedResource>> members = new LinkedHashMap<>();
    private final Map<TranslatedResource, Long> stickiness = new HashMap<>();
    private final Set<TranslatedResource> blocking = new HashSet<>();
    private final Set<String> promotable = new HashSet<>();
    private final Set<String> remoteNodes = new HashSet<>();
    private final List<XmlElement> fenceDevices = new ArrayList<>();
    private final List<XmlElement> clones = new ArrayList<>();

    CibResources(Cib cib, CibNodes nodes) {
        this.cib = cib;
        obstacles = new Obstacles(cib);
        agents = new AgentResources(cib, nodes);
    }

    /** What a primitive, a group or a clone has become, in the order of starting; empty if it was not translated. */
    List<TranslatedResource> members(String id) {
        return members.getOrDefault(id, List.of());
    }

    /** The members of everything that was translated. */
    List<List<TranslatedResource>> all() {
        return List.copyOf(members.values());
    }

    boolean isPromotable(String id) {
        return promotable.contains(id);
    }

    long stickiness(TranslatedResource resource) {
        return stickiness.getOrDefault(resource, 0L);
    }

    /** False if Pacemaker fences the node on which the resource does not stop. */
    boolean blocksAfterFailedStop(TranslatedResource resource) {
        return blocking.contains(resource);
    }

    /** Whether a resource provides a remote or guest node of this name. */
    boolean isRemoteNode(String name) {
        return remoteNodes.contains(name);
    }

    /** Those that are not disabled. */
    List<XmlElement> fenceDevices() {
        return List.copyOf(fenceDevices);
    }

    /** Those that are left to {@link NodeServices}. */
    List<XmlElement> clones() {
        return List.copyOf(clones);
    }

    /** True also for a group or a clone that has nothing else. */
    boolean isFenceDevice(String id) {
        var primitives = cib.find(id).stream().flatMap(Cib::primitives).toList();
        return !primitives.isEmpty()
                && primitives.stream()
                        .allMatch(each -> cib.agent(each).get("class").equals("stonith"));
    }

    void translate() {
        cib.section("resources").forEach(this::resource);
    }

    private void resource(XmlElement element) {
        switch (element.name()) {
            case "primitive" -> primitive(element.read());
            case "group" -> group(element.read());
            case "clone", "master", "bundle" -> clone(element.read()); // "master": before Pacemaker 2.0
            case "template" -> {
                if (cib.referredTo(element.read().id()).isEmpty()) {
                    element.cover();
                }
            }
            default -> {
                // left over
            }
        }
        if (!members(element.id()).isEmpty()) {
            requireUnambiguous(element, Cib.META);
        }
    }

    private void group(XmlElement group) {
        group.all("primitive").forEach(this::resource);
        members.put(
                group.id(),
                group.all("primitive")
                        .flatMap(element -> members(element.id()).stream())
                        .toList());
    }

    private void clone(XmlElement clone) {
        var obstacle = obstacles.ofClone(clone);
        clone.descendants()
                .filter(each -> each.name().matches("primitive|group"))
                .forEach(XmlElement::read);
        if (isFenceDevice(clone.id())) {
            Cib.primitives(clone).forEach(this::primitive);

        } else if (obstacle.isPresent()) {
            cib.leaveOut(clone, obstacle.get());
        } else if (clone.name().equals("master") || cib.meta(clone).isTrue("promotable")) {
            promotable(clone);
        } else {
            clones.add(clone);
        }
    }

    private void promotable(XmlElement clone) {
        new PromotableAgents(cib).translate(clone).ifPresent(resource -> {
            var primitive = Cib.primitives(clone).findFirst().orElseThrow();
            for (var id : List.of(clone.id(), primitive.id())) {
                members.put(id, List.of(resource));
                promotable.add(id);
            }
            if (resource.kit.equals(PromotableAgents.DRBD)) {
                operations(primitive, Operations.Runner.OTHER_KIT);
            } else {
                primitive
                        .all("operations")
                        .forEach(each -> cib.leaveOut(each, "operations of " + resource.tag + ": its kit has its own"));
            }
            cib.meta(primitive).ignore(NodeServices.CLONE_ATTRIBUTES);
            meta(primitive);
        });
    }

    private void primitive(XmlElement element) {
        var obstacle = obstacles.ofPrimitive(element);
        if (isFenceDevice(element.id())) {
            fenceDevice(element);
        } else if (obstacle.isPresent()) {
            cib.leaveOut(element, obstacle.get());
            remoteNodes.add(element.id());
        } else if (Sensor.isSensor(cib, element)) {
            clones.add(element);
        } else {
            var awsKits = new AwsAgents(cib, element).translate();
            members.put(element.id(), awsKits.isEmpty() ? List.of(equivalent(element)) : awsKits);
            requireUnambiguous(element, Cib.PARAMETERS);
            operations(element, awsKits.isEmpty() ? Operations.Runner.SAME_AGENT : Operations.Runner.OTHER_KIT);
            meta(element);
        }
    }

    private TranslatedResource equivalent(XmlElement primitive) {
        var mount = new FilesystemAgent(cib, primitive).translate();
        return mount.isPresent() ? mount.get() : agents.translate(primitive);
    }

    /** Its operations and meta attributes say how Pacemaker monitors the device. Here, every node checks it regularly. */
    private void fenceDevice(XmlElement element) {
        if (isStopped(cib.meta(element))) {
            cib.leaveOut(element, "fence device " + element.id() + ", which is disabled");
        } else {
            fenceDevices.add(element);
            Operations.ignore(cib, element);
            cib.meta(element).ignore(NodeServices.CLONE_ATTRIBUTES);
            cib.meta(element).ignore(Set.of("is-managed", "resource-stickiness", "migration-threshold", "requires"));
        }
    }

    static boolean isStopped(Attributes meta) {
        return Role.of(meta.get("target-role").orElse("")) == Role.STOPPED;
    }

    private void operations(XmlElement primitive, Operations.Runner runner) {
        var first = members(primitive.id()).getFirst();
        var operations = new Operations(cib, primitive, first);
        operations.translate(runner);
        if (operations.blocksAfterFailedStop()) {
            blocking.add(first);
        }
    }

    /** Of two sets with the same score, the manual lets the first one win, and Pacemaker 2.1 the last one. */
    private void requireUnambiguous(XmlElement element, String kind) {
        var sets = cib.sets(element, kind);
        for (var set : sets) {
            var rivals = sets.stream()
                    .filter(other ->
                            other.first("rule").isEmpty() && Score.of(other.get("score")) == Score.of(set.get("score")))
                    .flatMap(other -> cib.pairs(other, element))
                    .toList();
            cib.pairs(set, element)
                    .filter(pair -> rivals.stream()
                            .anyMatch(rival -> rival.name().equals(pair.name())
                                    && !rival.value().equals(pair.value())))
                    .forEach(pair -> cib.draft.hold(
                            members(element.id()),
                            element.line(),
                            "Check " + pair.name() + " of " + element.id() + ": it has two values with the same"
                                    + " score, and versions of Pacemaker choose differently"));
        }
    }

    private void meta(XmlElement primitive) {
        var meta = cib.meta(primitive);
        var parts = members(primitive.id());
        var role = Role.of(meta.get("target-role").orElse(""));
        if (role == Role.STOPPED || (role == Role.UNPROMOTED && isPromotable(primitive.id()))) {
            parts.forEach(part -> part.goal = Goal.STOPPED);
        }
        Stream.concat(
                        meta.find("is-managed").filter(pair -> Cib.isFalse(pair.value())).stream(),
                        meta.find("maintenance").filter(pair -> Cib.isTrue(pair.value())).stream())
                .forEach(pair -> {
                    parts.forEach(part -> part.isInMaintenance = true);
                    cib.draft.hold(
                            parts,
                            pair.line(),
                            "Stop by hand what Pacemaker leaves running because of " + pair.text() + " of "
                                    + pair.ownerName());
                });
        meta.get("resource-stickiness")
                .ifPresent(value -> stickiness.put(parts.getFirst(), Math.max(0, Score.of(value))));
        meta.find("migration-threshold").ifPresent(pair -> {
            if (pair.value().equals("1")) {
                parts.forEach(part -> part.policies.put("local-recovery", "off"));
            } else {
                cib.remark(
                        pair.line(),
                        pair.text() + " of " + pair.ownerName()
                                + ": here a resource moves when one recovery on its node has failed");
            }
        });
        meta.find("remote-node").ifPresent(pair -> {
            remoteNodes.add(pair.value());
            cib.draft.step(Obstacles.remoteNode(pair.line(), pair.value()));
        });
        var misplaced = cib.parameters(primitive).peek();
        if (Role.of(misplaced.getOrDefault("target-role", "")) == Role.STOPPED
                || Cib.isFalse(misplaced.getOrDefault("is-managed", ""))) {
            cib.draft.hold(
                    parts,
                    primitive.line(),
                    "Decide whether " + primitive.id()
                            + " may run: its parameters forbid it, which only Pacemaker 1 obeys");
        }
    }
}
