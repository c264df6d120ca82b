package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates location constraints into the scores that each resource gives the nodes. */
final class CibLocations {
    private final Cib cib;
    private final CibNodes nodes;
    private final CibResources resources;
    private final boolean isOptIn;
    private final Map<TranslatedResource, Map<String, Long>> scores = new HashMap<>();

    CibLocations(Cib cib, CibNodes nodes, CibResources resources) {
        this.cib = cib;
        this.nodes = nodes;
        this.resources = resources;
        isOptIn = cib.option("symmetric-cluster")
                .filter(option -> Cib.isFalse(option.value()))
                .isPresent();
    }

    /** The resource's own score. In an opt-in cluster, it may run only on nodes that a constraint names. */
    long score(TranslatedResource resource, String node) {
        return scores.getOrDefault(resource, Map.of()).getOrDefault(node, isOptIn ? -Score.INFINITY : 0);
    }

    void translate() {
        for (var location : cib.section("constraints")) {
            if (location.name().equals("rsc_location")) {
                location(location);
            }
        }
    }

    private void location(XmlElement location) {
        var pattern = location.get("rsc-pattern");
        if (!pattern.isEmpty()) {
            matching(pattern)
                    .ifPresentOrElse(
                            ids -> ids.forEach(id -> apply(location, location, id)),
                            () -> cib.draft.holdAll(
                                    location.line(), "Translate the location " + location.id() + ", with its pattern"));
        } else if (location.get("rsc").isEmpty()) {
            location.all("resource_set")
                    .map(cib::resolved)
                    .forEach(set -> cib.members(set).forEach(id -> apply(location, set, id)));
        } else {
            cib.referredTo(location.get("rsc")).forEach(id -> apply(location, location, id));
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

    /** @param scope the set or the constraint; a set may override the role and the score */
    private void apply(XmlElement location, XmlElement scope, String id) {
        var score = Score.of(scope.get("score", location.get("score")));
        var rules = location.all("rule").map(cib::resolved).toList();
        if (resources.members(id).isEmpty()) {
            if (!resources.isFenceDevice(id)) {
                cib.remark(location, "location " + location.id() + ", because " + id + " was not translated");
            }
        } else if (location.id().startsWith("drbd-fence-by-handler")) {
            cib.draft.hold(
                    resources.members(id),
                    location.line(),
                    "Wait until both copies of " + id + " are up to date: DRBD has marked one as outdated");
        } else if (haveExpired(rules) || haveExpired(lifetime(location))) {
            cib.remark(location, "location " + location.id() + ", because it has expired");
        } else if (location.first("lifetime").isPresent()) {
            conditional(
                    location,
                    id,
                    rules.stream().mapToLong(CibLocations::ruleScore).reduce(score, Math::min));
        } else {
            rules.forEach(rule -> rule(location, id, rule));
            if (rules.isEmpty() && appliesTo(id, scope.get("role", location.get("role")))) {
                nodes.named(location.get("node"))
                        .ifPresentOrElse(
                                node -> add(location, id, node, score),
                                () -> cib.remark(location, "location " + location.id() + " names no known node"));
            }
        }
    }

    private List<XmlElement> lifetime(XmlElement location) {
        return location.all("lifetime")
                .flatMap(each -> each.all("rule"))
                .map(cib::resolved)
                .toList();
    }

    private boolean haveExpired(List<XmlElement> rules) {
        return !rules.isEmpty() && rules.stream().allMatch(nodes::hasExpired);
    }

    private void rule(XmlElement location, String id, XmlElement rule) {
        if (!appliesTo(id, rule.get("role"))) {
            return;
        }
        var attribute = rule.get("score-attribute");
        var matching = nodes.matching(rule);
        if (matching.isEmpty() || (!attribute.isEmpty() && !nodes.isPermanent(attribute))) {
            conditional(location, id, ruleScore(rule));
            return;
        }
        for (var node : matching.get()) {
            var score = attribute.isEmpty()
                    ? rule.get("score")
                    : nodes.value(node, attribute).orElse("-INFINITY");
            add(location, id, node, Score.of(score));
        }
    }

    private static long ruleScore(XmlElement rule) {
        return Score.of(rule.get("score"));
    }

    private boolean appliesTo(String id, String role) {
        return Role.of(role) != Role.PROMOTED || resources.isPromotable(id);
    }

    /** A location that cannot be evaluated. A lost ban could let the resource run where it must not. */
    private void conditional(XmlElement location, String id, long lowestScore) {
        var why = ": its condition can change while the cluster runs";
        if (lowestScore < 0) {
            cib.draft.hold(
                    resources.members(id),
                    location.line(),
                    "Make sure that " + id + " is safe without the location " + location.id() + why);
        } else {
            cib.remark(location, "location " + location.id() + " of " + id + why);
        }
    }

    /** The score of a group counts once: its other members only get the permission to run there. */
    private void add(XmlElement location, String id, String node, long score) {
        if (location.id().matches("cli-(prefer|ban|standby)-.*")) {
            cib.remark(location, "location " + location.id() + " is left from a move or a ban, and counts, too");
        }
        var members = resources.members(id);
        for (var i = 0; i < members.size(); i++) {
            scores.computeIfAbsent(members.get(i), _ -> new HashMap<>()).merge(node, i == 0 ? score : 0, Score::sum);
        }
    }
}
