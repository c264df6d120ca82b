package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Draft;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The configuration in a CIB, and its translation so far. For one thread. */
final class Cib {
    static final String META = "meta_attributes";
    static final String PARAMETERS = "instance_attributes";
    static final String OPTIONS = "cluster_property_set";
    static final String UTILIZATION = "utilization";

    /** A pair whose condition is unknown. {@code resource} is the id of the resource that it would apply to; empty for the cluster. */
    record Undecided(Attributes.Pair pair, String resource) {}

    /** A cluster option of Pacemaker 1, and the default that has replaced it. */
    private record FormerOption(String name, String section, String replacement) {}

    private static final String ID_REF = "id-ref";
    private static final List<FormerOption> FORMER_OPTIONS = List.of(
            new FormerOption("default-resource-stickiness", "rsc_defaults", "resource-stickiness"),
            new FormerOption("is-managed-default", "rsc_defaults", "is-managed"),
            new FormerOption("default-action-timeout", "op_defaults", "timeout"));

    final Draft draft;
    final Rules rules;
    final XmlElement configuration;
    final Attributes options;
    final Set<Undecided> undecided = new LinkedHashSet<>();
    private final Map<String, XmlElement> byId = new HashMap<>();
    private final Map<XmlElement, XmlElement> parents = new HashMap<>();

    /** @param now decides which rules have expired */
    Cib(XmlElement root, Instant now) throws UnreadableConfigurationException {
        configuration = root.name().equals("configuration")
                ? root.read()
                : Optional.of(root)
                        .filter(cib -> cib.name().equals("cib"))
                        .flatMap(cib -> cib.first("configuration"))
                        .orElseThrow(() -> new UnreadableConfigurationException(
                                "it is not a CIB: its root element is '" + root.name() + "'"));
        // a reference has the id of the resource that it names
        configuration
                .descendants()
                .filter(each -> !each.id().isEmpty()
                        && !List.of("resource_ref", "obj_ref", "node").contains(each.name()))
                .forEach(each -> byId.put(each.id(), each));
        section("resources").stream()
                .flatMap(XmlElement::descendants)
                .forEach(parent -> parent.children().forEach(child -> parents.put(child, parent)));
        draft = new Draft(Stream.concat(section("resources").stream(), primitives())
                .map(XmlElement::id)
                .toList());
        rules = new Rules(this::resolved, new DateExpressions(now));
        options = attributes(
                OPTIONS,
                Rules.Subject.CLUSTER,
                configuration.first("crm_config").stream().toList());
    }

    /** The elements of a section; none if it is missing. */
    List<XmlElement> section(String name) {
        return configuration.first(name).map(XmlElement::children).orElse(List.of());
    }

    Optional<XmlElement> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** The element that this one stands for: the configuration can be reused by {@code id-ref}. */
    XmlElement resolved(XmlElement element) {
        return byId.containsKey(element.peek(ID_REF)) ? byId.getOrDefault(element.get(ID_REF), element) : element;
    }

    // ---- resources ------------------------------------------------------------------------------------------------

    /** All primitives, including those in groups and clones. */
    Stream<XmlElement> primitives() {
        return section("resources").stream().flatMap(Cib::primitives);
    }

    static Stream<XmlElement> primitives(XmlElement resource) {
        return resource.descendants().filter(each -> each.name().equals("primitive"));
    }

    /** The element with the class, provider and type of a primitive: its template, or itself. */
    XmlElement agent(XmlElement primitive) {
        return find(primitive.get("template")).orElse(primitive);
    }

    /** The full name of a primitive's agent, such as {@code ocf:heartbeat:IPaddr2} or {@code systemd:nginx}. */
    String agentName(XmlElement primitive) {
        var agent = agent(primitive);
        var provider = agent.get("provider");
        return agent.get("class") + ":" + (agent.get("class").equals("ocf") ? provider + ":" : "") + agent.get("type");
    }

    /** A primitive, and then its template if it has one. The first value wins. */
    List<XmlElement> withTemplate(XmlElement primitive) {
        return Stream.of(primitive, agent(primitive)).distinct().toList();
    }

    /** The resources that a name in a constraint stands for: a tag or a template can stand for several. */
    List<String> referredTo(String id) {
        var element = find(id);
        return switch (element.map(XmlElement::name).orElse("")) {
            case "tag" ->
                element.stream()
                        .flatMap(tag -> tag.all("obj_ref"))
                        .map(XmlElement::id)
                        .toList();
            case "template" ->
                primitives()
                        .filter(each -> each.get("template").equals(id))
                        .map(XmlElement::id)
                        .toList();
            default -> List.of(id);
        };
    }

    /** The members of a {@code resource_set}, in their order. */
    List<String> members(XmlElement set) {
        return set.all("resource_ref")
                .flatMap(each -> referredTo(each.id()).stream())
                .toList();
    }

    // ---- name-value pairs -----------------------------------------------------------------------------------------

    Rules.Subject subject(XmlElement resource) {
        return new Rules.Subject(resource.id(), agent(resource), null, "", 0);
    }

    /** A resource's meta attributes: its own and its template's, then those of its group or clone, and then the defaults. */
    Attributes meta(XmlElement resource) {
        var own = attributes(META, subject(resource), withTemplate(resource));
        var parent = parents.get(resource);
        return (parent == null ? own : own.then(meta(parent))).then(defaults("rsc_defaults", subject(resource)));
    }

    /** A primitive's parameters: its own and its template's, and then those of its group or clone. */
    Attributes parameters(XmlElement primitive) {
        return parameters(primitive, subject(primitive));
    }

    Attributes parameters(XmlElement primitive, Rules.Subject subject) {
        var owners = new ArrayList<>(withTemplate(primitive));
        for (var parent = parents.get(primitive); parent != null; parent = parents.get(parent)) {
            owners.add(parent);
        }
        return attributes(PARAMETERS, subject, owners);
    }

    /** The attributes of {@code rsc_defaults} or {@code op_defaults}. */
    Attributes defaults(String section, Rules.Subject subject) {
        var former = new ArrayList<Attributes.Entry>();
        for (var option : FORMER_OPTIONS) {
            options.find(option.name())
                    .filter(_ -> option.section().equals(section))
                    .map(pair ->
                            new Attributes.Pair(option.replacement(), pair.value(), pair.element(), META, pair.owner()))
                    .ifPresent(pair -> former.add(new Attributes.Entry(pair, Truth.YES)));
        }
        var current =
                attributes(META, subject, configuration.first(section).stream().toList());
        return current.then(new Attributes(former, current.undecided()));
    }

    /** The pairs in all sets of this kind that these elements have. */
    Attributes attributes(String kind, Rules.Subject subject, List<XmlElement> owners) {
        var entries = new ArrayList<Attributes.Entry>();
        for (var owner : owners) {
            for (var set : sets(owner, kind)) {
                var applies = set.first("rule")
                        .map(rule -> rules.evaluate(rule, subject))
                        .orElse(Truth.YES);
                pairs(set, owner).forEach(pair -> entries.add(new Attributes.Entry(pair, applies)));
            }
        }
        return new Attributes(entries, pair -> undecided.add(new Undecided(pair, subject.resource())));
    }

    /** The sets of this kind, the strongest one first. */
    List<XmlElement> sets(XmlElement parent, String kind) {
        return parent.all(kind)
                .map(this::resolved)
                .sorted(Comparator.<XmlElement, Boolean>comparing(
                                set -> !set.id().equals("cib-bootstrap-options"))
                        .thenComparingLong(set -> -Score.of(set.peek("score"))))
                .toList();
    }

    /** Reads none of them. A reference may give the value another name. */
    Stream<Attributes.Pair> pairs(XmlElement set, XmlElement owner) {
        return set.children().stream()
                .filter(each -> each.name().equals("nvpair"))
                .map(element -> {
                    var resolved = resolved(element);
                    var name = element.get("name", resolved.get("name"));
                    return new Attributes.Pair(name, resolved.get("value"), element, set.name(), owner);
                });
    }

    static boolean isTrue(String value) {
        return List.of("true", "yes", "on", "1", "y").contains(value.toLowerCase(Locale.ROOT));
    }

    /** Whether a value is set and not true, for attributes that are true by default. */
    static boolean isFalse(String value) {
        return !value.isEmpty() && !isTrue(value);
    }

    // ---- remarks --------------------------------------------------------------------------------------------------

    void remark(XmlElement about, String text) {
        remark(about.line(), text);
    }

    void remark(int line, String text) {
        draft.remark(line, text);
    }

    /** Notes that an element is left out as a whole. */
    void leaveOut(XmlElement element, String text) {
        remark(element, text);
        element.cover();
    }

    void leaveOut(XmlElement element, Step step) {
        draft.step(step);
        element.cover();
    }
}
