package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates location constraints into the scores that each resource gives the nodes. */
final class CibLocations {
    /** A constraint for one resource. {@code scope} is the set or the constraint; a set may override the role and the score. */
    private record Location(XmlElement element, XmlElement scope, String resource) {
        boolean isExclusive() {
            return element.get("resource-discovery").equals("exclusive");
        }
    }

    /**
     * What a location does.
     *
     * @param scores of the nodes for which it holds
     * @param changing the scores of its rules whose result can change while the cluster runs
     */
    record Effect(Map<String, Long> scores, List<Long> changing) {}

    /** The sum of the locations of one resource. */
    private final class Scores {
        private final Map<String, Long> byNode = new HashMap<>();
        private @Nullable Set<String> exclusive;

        void add(Location location, Map<String, Long> scores) {
            scores.forEach((node, score) -> byNode.merge(node, score, Score::sum));
            if (location.isExclusive()) {
                exclusive = Objects.requireNonNullElseGet(exclusive, HashSet::new);
                exclusive.addAll(scores.keySet());
            }
        }

        /** The score of a node. In an opt-in cluster, a resource may run only on nodes that a constraint names. */
        long of(String node) {
            return nodes.isExcluded(node) || (exclusive != null && !exclusive.contains(node))
                    ? -Score.INFINITY
                    : byNode.getOrDefault(node, isOptIn ? -Score.INFINITY : 0);
        }
    }

    private final Cib cib;
    private final CibNodes nodes;
    private final CibResources resources;
    private final boolean isOptIn;
    private final List<Location> locations = new ArrayList<>();
    private final Map<TranslatedResource, Scores> scores = new HashMap<>();

    CibLocations(Cib cib, CibNodes nodes, CibResources resources) {
        this.cib = cib;
        this.nodes = nodes;
        this.resources = resources;
        isOptIn = Cib.isFalse(cib.options.get("symmetric-cluster").orElse(""));
        cib.section("constraints").stream()
                .filter(each -> each.name().equals("rsc_location"))
                .forEach(each -> expand(each.read()));
    }

    private void expand(XmlElement location) {
        var pattern = location.get("rsc-pattern");
        var before = locations.size();
        if (!pattern.isEmpty()) {
            matching(pattern)
                    .ifPresentOrElse(
                            ids -> ids.forEach(id -> locations.add(new Location(location, location, id))),
                            () -> cib.draft.holdAll(
                                    location.line(), "Translate the location " + location.id() + ", with its pattern"));
        } else if (location.get("rsc").isEmpty()) {
            location.all("resource_set")
                    .map(cib::resolved)
                    .forEach(set -> cib.members(set).forEach(id -> locations.add(new Location(location, set, id))));
        } else {
            cib.referredTo(location.get("rsc")).forEach(id -> locations.add(new Location(location, location, id)));
        }
        if (!pattern.isEmpty() && locations.size() == before) {
            location.cover();
        }
    }

    /** The outermost resources whose ids match; empty if the pattern cannot be translated. */
    private Optional<List<String>> matching(String pattern) {
        var isInverted = pattern.startsWith("!");
        return PosixPattern.compile(isInverted ? pattern.substring(1) : pattern)
                .map(compiled -> cib.section("resources").stream()
                        .filter(each -> !each.name().equals("template"))
                        .map(XmlElement::id)
                        .filter(id -> compiled.matcher(id).find() != isInverted)
                        .toList());
    }

    /** The resource's own score. */
    long score(TranslatedResource resource, String node) {
        return scores(resource).of(node);
    }

    private Scores scores(TranslatedResource resource) {
        return scores.computeIfAbsent(resource, _ -> new Scores());
    }

    /** Keeps resources off all other nodes. */
    void confine(List<TranslatedResource> confined, Set<String> allowed) {
        for (var node : nodes.names()) {
            if (!allowed.contains(node)) {
                confined.forEach(resource -> scores(resource).byNode.put(node, -Score.INFINITY));
            }
        }
    }

    /** The nodes that the locations of these ids allow together; empty if that can change. */
    Optional<Set<String>> allowed(List<String> ids) {
        var sum = new Scores();
        for (var location : of(ids).toList()) {
            var effect = effect(location);
            if (mayForbid(location, effect)) {
                return Optional.empty();
            }
            sum.add(location, effect.scores());
        }
        return Optional.of(nodes.names().stream()
                .filter(node -> sum.of(node) >= 0)
                .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    /** The node attributes that the locations of these ids ask for. */
    Set<String> attributes(List<String> ids) {
        return of(ids).flatMap(location -> rules(location.element()).stream())
                .flatMap(rule -> cib.rules.attributes(rule).stream())
                .collect(Collectors.toSet());
    }

    private Stream<Location> of(List<String> ids) {
        return locations.stream()
                .filter(location -> ids.contains(location.resource()) && !hasExpired(location.element()));
    }

    /** The effects of all locations, with the node attributes that the rules know now. */
    List<Effect> effects() {
        return locations.stream().map(this::effect).toList();
    }

    void translate(NodeServices services) {
        for (var location : locations) {
            var element = location.element();
            var id = location.resource();
            var effect = effect(location);
            if (services.has(id)) {
                continue;
            }
            if (resources.isFenceDevice(id)) {
                cib.remark(element, "location " + element.id() + ", because every node may use a fence device here");
            } else if (resources.members(id).isEmpty()) {
                cib.remark(element, "location " + element.id() + ", because " + id + " was not translated");
            } else if (element.id().startsWith("drbd-fence-by-handler")) {
                cib.draft.hold(
                        resources.members(id),
                        element.line(),
                        "Wait until both copies of " + id + " are up to date: DRBD has marked one as outdated");
            } else if (hasExpired(element)) {
                cib.remark(element, "location " + element.id() + ", because it has expired");
            } else {
                apply(location, effect);
                rules(element).forEach(rule -> services.watch(cib.rules.attributes(rule), resources.members(id)));
            }
        }
    }

    /** The score of a group counts once: its other members only get the permission to run there. */
    private void apply(Location location, Effect effect) {
        var element = location.element();
        var id = location.resource();
        var members = resources.members(id);
        var permissions = new HashMap<>(effect.scores());
        permissions.replaceAll((_, _) -> 0L);
        if (effect.changing().isEmpty() || !effect.scores().isEmpty()) {
            members.forEach(member ->
                    scores(member).add(location, member.equals(members.getFirst()) ? effect.scores() : permissions));
        }

        var why = ": its condition can change while the cluster runs";
        var node = element.get("node");
        if (mayForbid(location, effect)) {
            cib.draft.hold(
                    members,
                    element.line(),
                    "Make sure that " + id + " is safe without the location " + element.id() + why);
        } else if (!effect.changing().isEmpty()) {
            cib.remark(element, "location " + element.id() + " of " + id + why);
        } else if (resources.isRemoteNode(node) && score(location) > 0) {
            cib.draft.hold(
                    members,
                    element.line(),
                    "Choose the nodes of " + id + ": it prefers the remote or guest node " + node);
        } else if (!node.isEmpty() && nodes.named(node).isEmpty()) {
            cib.remark(element, "location " + element.id() + " names no known node");
        } else if (!effect.scores().isEmpty() && element.id().matches("cli-(prefer|ban|standby)-.*")) {
            cib.remark(element, "location " + element.id() + " is left from a move or a ban, and counts, too");
        }
    }

    private static boolean mayForbid(Location location, Effect effect) {
        return effect.changing().stream().anyMatch(score -> score < 0 || location.isExclusive());
    }

    private Effect effect(Location location) {
        var element = location.element();
        var effect = new Effect(new HashMap<>(), new ArrayList<>());
        var rules = rules(element);
        var score = score(location);
        var node = nodes.named(element.get("node"));
        location.isExclusive(); // its other values only say where Pacemaker probes
        if (appliesTo(location, location.scope().get("role", element.get("role"))) && rules.isEmpty()) {
            node.ifPresent(name -> effect.scores().put(name, score));
        }
        rules.forEach(rule -> rule(location, rule, effect));
        if (element.first("lifetime").isPresent()) {
            hasExpired(element); // reads the rules of the lifetime
            return new Effect(
                    Map.of(),
                    Stream.concat(effect.scores().values().stream(), effect.changing().stream())
                            .toList());
        }
        return effect;
    }

    private static long score(Location location) {
        return Score.of(location.scope().get("score", location.element().get("score")));
    }

    private void rule(Location location, XmlElement rule, Effect into) {
        var attribute = rule.get("score-attribute");
        var score = rule.get("score");
        var matching = cib.rules.matching(rule, nodes.names());
        rule.children().stream()
                .flatMap(XmlElement::descendants)
                .forEach(inner -> inner.get("score")); // only the outer one counts
        if (!appliesTo(location, rule.get("role"))) {
            return;
        } else if (matching.isEmpty() || (!attribute.isEmpty() && !cib.rules.isKnown(attribute))) {
            into.changing().add(Score.of(score));
            return;
        }
        for (var node : matching.get()) {
            var value = attribute.isEmpty()
                    ? score
                    : cib.rules.value(attribute, node).orElse("-INFINITY");
            into.scores().merge(node, Score.of(value), Score::sum);
        }
    }

    private boolean appliesTo(Location location, String role) {
        return Role.of(role) != Role.PROMOTED || resources.isPromotable(location.resource());
    }

    private List<XmlElement> rules(XmlElement parent) {
        return parent.all("rule").map(cib::resolved).toList();
    }

    private boolean hasExpired(XmlElement location) {
        var lifetime =
                location.all("lifetime").flatMap(each -> rules(each).stream()).toList();
        lifetime.forEach(rule -> rule.get("score"));
        return Stream.of(rules(location), lifetime)
                .map(rules -> rules.stream().map(cib.rules::hasExpired).toList())
                .toList()
                .stream()
                .anyMatch(results -> !results.isEmpty() && !results.contains(false));
    }
}
