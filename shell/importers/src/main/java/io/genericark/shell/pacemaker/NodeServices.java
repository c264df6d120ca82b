package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.TranslatedResource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates clones into checks of the nodes' health, where that keeps their meaning. A {@link Sensor} becomes {@code ark.health.ping}. An
 * ordinary service becomes a unit that systemd runs on each node, and that {@code ark.health.units} names.
 *
 * <p>Rules are evaluated for a network that works, and constraints for units that are active. What needs such a clone is held until its
 * steps are done. For one thread.
 */
final class NodeServices {
    /** Meta attributes that only describe a clone. */
    static final Set<String> CLONE_ATTRIBUTES = Set.of(
            "promotable",
            "notify",
            "interleave",
            "ordered",
            "globally-unique",
            "clone-max",
            "clone-node-max",
            "promoted-max",
            "promoted-node-max",
            "master-max",
            "master-node-max");

    private static final String GUIDE = "docs/guides/migrate.md#clones";

    /**
     * @param nodes those on which it runs
     * @param sensors by the id of their primitive
     * @param isStopped whether Pacemaker keeps it stopped, or something that it needs
     * @param dependents what needs it, or has a rule about its attribute
     */
    private record Service(
            XmlElement element,
            Set<String> nodes,
            Map<String, Sensor> sensors,
            boolean isStopped,
            Set<TranslatedResource> dependents) {}

    private final Cib cib;
    private final CibLocations locations;

    /** The services, by the id of the clone and by that of everything in it. */
    private final Map<String, Service> services = new LinkedHashMap<>();

    private final List<Map.Entry<Service, Service>> needs = new ArrayList<>();

    NodeServices(Cib cib, CibLocations locations) {
        this.cib = cib;
        this.locations = locations;
    }

    /** Whether the resource of this id is such a clone, or a part of one. */
    boolean has(String id) {
        return services.containsKey(id);
    }

    List<TranslatedResource> dependents(String id) {
        var service = services.get(id);
        return service == null ? List.of() : List.copyOf(service.dependents());
    }

    /** Notes that these resources need the clone, so that they run only where it does. */
    void require(String id, List<TranslatedResource> dependents) {
        var service = services.get(id);
        if (service != null) {
            service.dependents().addAll(dependents);
            locations.confine(dependents, service.nodes());
        }
    }

    /** Notes that a rule about these resources asks for these node attributes. */
    void watch(Set<String> attributes, List<TranslatedResource> dependents) {
        sensing(attributes).forEach(service -> service.dependents().addAll(dependents));
    }

    private Stream<Service> sensing(Set<String> attributes) {
        return all().filter(service ->
                service.sensors().values().stream().anyMatch(sensor -> attributes.contains(sensor.attribute())));
    }

    private Stream<Service> all() {
        return services.entrySet().stream()
                .filter(each -> each.getKey().equals(each.getValue().element().id()))
                .map(Map.Entry::getValue);
    }

    // ---- which clones ---------------------------------------------------------------------------------------------

    /** Takes each clone after those that it needs, and leaves out the rest. */
    void choose(List<XmlElement> clones, ConstraintPairs pairs) {
        var left = new ArrayList<>(clones);
        for (var before = -1; before != left.size(); ) {
            before = left.size();
            left.removeIf(clone -> take(clone, pairs));
        }
        for (var clone : left) {
            cib.leaveOut(
                    clone,
                    Step.review(
                            clone.line(),
                            "Replace the clone " + clone.id()
                                    + ": here a resource runs on one node at a time, and a unit on each node would not do the same"));
        }
    }

    private boolean take(XmlElement clone, ConstraintPairs pairs) {
        var ids = clone.descendants()
                .filter(each -> each.name().matches("clone|group|primitive"))
                .map(XmlElement::id)
                .toList();
        var allowed = locations.allowed(ids);
        var sensors = new LinkedHashMap<String, Sensor>();
        Cib.primitives(clone)
                .forEach(primitive ->
                        Sensor.of(cib, primitive).ifPresent(sensor -> sensors.put(primitive.id(), sensor)));
        var colocations = pairs.colocations.stream()
                .filter(each -> ids.contains(each.dependent()) && Math.abs(each.score()) >= Score.INFINITY)
                .toList();
        var needed = Stream.concat(
                        colocations.stream().map(ConstraintPairs.Colocation::primary),
                        pairs.orders.stream()
                                .filter(ConstraintPairs.Order::isMandatory)
                                .flatMap(order -> order.awaitedBy(ids).stream()))
                .filter(id -> !ids.contains(id))
                .toList();
        if (allowed.isEmpty()
                || colocations.stream().anyMatch(each -> each.score() < 0)
                || !needed.stream().allMatch(this::has)
                || Cib.primitives(clone)
                        .anyMatch(each -> Sensor.isSensor(cib, each) && !sensors.containsKey(each.id()))) {
            return false;
        }
        var runsOn = new LinkedHashSet<>(allowed.get());
        needed.stream()
                .flatMap(id -> Stream.ofNullable(services.get(id)))
                .forEach(primary -> runsOn.retainAll(primary.nodes()));
        if (runsOn.isEmpty() || !isSameOnEachNode(clone, runsOn.size())) {
            return false;
        }

        var isStopped = Cib.primitives(clone).map(cib::meta).anyMatch(CibResources::isStopped)
                || needed.stream()
                        .flatMap(id -> Stream.ofNullable(services.get(id)))
                        .anyMatch(Service::isStopped);
        var service = new Service(clone, runsOn, sensors, isStopped, new LinkedHashSet<>());
        Stream.concat(
                        needed.stream().flatMap(id -> Stream.ofNullable(services.get(id))),
                        sensing(locations.attributes(ids)))
                .toList()
                .forEach(other -> needs.add(Map.entry(service, other)));
        ids.forEach(id -> services.put(id, service));
        if (!isStopped) {
            sensors.values().forEach(sensor -> assume(service, sensor, sensor.healthy()));
        }
        return true;
    }

    /** Instances that are told about each other, or that are numbered, work together. */
    private boolean isSameOnEachNode(XmlElement clone, int count) {
        var own = cib.meta(clone);
        var isSensor = Cib.primitives(clone).allMatch(each -> Sensor.isSensor(cib, each));
        var instances = clone.name().equals("clone")
                ? own.get("clone-max").map(Score::of).orElse(Score.INFINITY)
                : 1;
        return instances >= count
                && Score.of(own.get("clone-min").orElse("1")) <= 1
                && (isSensor || (!own.isTrue("globally-unique") && !own.isTrue("notify")))
                && Cib.primitives(clone)
                        .map(cib::meta)
                        .allMatch(meta -> !meta.isTrue("maintenance")
                                && !Cib.isFalse(meta.get("is-managed").orElse("")));
    }

    private void assume(Service service, Sensor sensor, long value) {
        service.nodes().forEach(node -> cib.rules.define(sensor.attribute(), node, Long.toString(value)));
    }

    // ---- their steps ----------------------------------------------------------------------------------------------

    /** Call it when all dependents are known. */
    void addSteps() {
        needs.reversed()
                .forEach(need ->
                        need.getValue().dependents().addAll(need.getKey().dependents()));
        all().forEach(this::addSteps);
        for (var need : needs) {
            if (!need.getKey().isStopped()
                    && need.getValue().sensors().isEmpty()
                    && need.getKey().sensors().isEmpty()) {
                hold(
                        need.getKey(),
                        need.getKey().element(),
                        "Order the units of " + need.getKey().element().id() + " after those of "
                                + need.getValue().element().id());
            }
        }
    }

    private void addSteps(Service service) {
        var clone = service.element();
        if (service.isStopped()) {
            cib.leaveOut(clone, "the clone " + clone.id() + ", which Pacemaker keeps stopped");
            if (!service.dependents().isEmpty()) {
                cib.draft.hold(
                        service.dependents(),
                        clone.line(),
                        "Decide whether what needs the clone " + clone.id() + " may run: that clone is stopped");
            }
            return;
        }
        var units = new ArrayList<String>();
        Cib.primitives(clone).forEach(primitive -> {
            var sensor = service.sensors().get(primitive.id());
            if (sensor == null) {
                units.add(unit(service, primitive));
            } else {
                ping(service, primitive, sensor);
            }
            cib.meta(primitive).ignore(CLONE_ATTRIBUTES);
            Operations.ignore(cib, primitive);
            cib.parameters(primitive).ignore(cib.parameters(primitive).names()); // the steps refer to them
        });
        if (!units.isEmpty()) {
            hold(
                    service,
                    clone,
                    "Enable " + String.join(", ", units) + " on " + where(service) + " in place of the clone "
                            + clone.id() + ": " + GUIDE);
            cib.remark(clone, "systemd runs " + clone.id() + " now, and restarts it only if its units have Restart=");
        }
        if (!units.isEmpty() && !service.dependents().isEmpty()) {
            hold(service, clone, "Add " + quoted(units) + " to ark.health.units in ark.conf on " + where(service));
        }
        if (!service.dependents().isEmpty()) {
            cib.remark(
                    clone,
                    "when " + clone.id()
                            + " fails on a node, all services leave it, but they stay if no other node is healthy");
        }
    }

    /** The name of the unit that replaces an instance. */
    private String unit(Service service, XmlElement primitive) {
        var agent = cib.agentName(primitive);
        var type = cib.agent(primitive).get("type");
        var directory = cib.parameters(primitive).peek().getOrDefault("directory", "");
        if (agent.matches("(systemd|service|lsb):.*")) {
            return type;
        } else if (type.equals("Filesystem") && directory.startsWith("/")) {
            hold(
                    service,
                    primitive,
                    "Add " + directory + " to /etc/fstab on " + where(service) + ", with the parameters of "
                            + primitive.id());
            return mountUnit(directory);
        }
        var unit = primitive.id() + ".service";
        hold(
                service,
                primitive,
                "Write the unit " + unit + ", which does what the agent " + agent + " did for " + primitive.id());
        return unit;
    }

    /** The mount unit of a directory, as {@code systemd-escape --path --suffix=mount} names it. */
    private static String mountUnit(String directory) {
        var path = directory.replaceAll("/+", "/").replaceAll("^/|/$", "");
        var name = new StringBuilder();
        for (var each : path.getBytes(StandardCharsets.UTF_8)) {
            var character = Character.toString(Byte.toUnsignedInt(each));
            var isKept = character.matches(name.isEmpty() ? "[\\w:]" : "[\\w:.]");
            name.append(each == '/' ? "-" : isKept ? character : "\\x%02x".formatted(each));
        }
        return (name.isEmpty() ? "-" : name) + ".mount";
    }

    private void ping(Service service, XmlElement primitive, Sensor sensor) {
        if (service.dependents().isEmpty()) {
            cib.remark(primitive, primitive.id() + ", because no service depends on its result");
        } else if (sensor.hosts().isEmpty() && sensor.link().isEmpty()) {
            hold(
                    service,
                    primitive,
                    "Add the ping nodes of the old cluster to ark.health.ping in ark.conf on " + where(service));
        } else if (sensor.hosts().isEmpty()) {
            hold(
                    service,
                    primitive,
                    "Add an address that only " + sensor.link()
                            + " reaches, such as its gateway, to ark.health.ping in ark.conf on " + where(service));
        } else {
            var entries = isOneEnough(service, sensor) ? List.of(String.join(" ", sensor.hosts())) : sensor.hosts();
            hold(service, primitive, "Add " + quoted(entries) + " to ark.health.ping in ark.conf on " + where(service));
        }
    }

    /** Whether the locations are the same if only one of its hosts answers. */
    private boolean isOneEnough(Service service, Sensor sensor) {
        assume(service, sensor, sensor.each());
        var withOne = locations.effects();
        assume(service, sensor, sensor.healthy());
        return withOne.equals(locations.effects());
    }

    private String where(Service service) {
        return String.join(", ", service.nodes());
    }

    /** Quotes texts as the items of a list in {@code ark.conf}. */
    private static String quoted(List<String> items) {
        return items.stream()
                .map(item -> '"' + item.replace("\\", "\\\\") + '"')
                .collect(Collectors.joining(", "));
    }

    private void hold(Service service, XmlElement about, String text) {
        cib.draft.hold(service.dependents(), Step.setup(about.line(), text));
    }
}
