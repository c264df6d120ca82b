package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Dependencies;
import io.genericark.shell.migration.Draft;
import io.genericark.shell.migration.TranslatedResource;
import io.genericark.shell.migration.TranslatedResource.Goal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps the names that people know. A service is named after its root, so each group becomes a resource that runs nothing and needs the
 * members. No member can take the name instead: agents name their files and containers after {@code OCF_RESOURCE_INSTANCE}.
 *
 * <p>It runs last, so that these resources change no score.
 */
final class CibNames {
    private record Group(TranslatedResource name, TranslatedResource first, TranslatedResource last) {}

    private final Cib cib;
    private final Draft draft;
    private final Dependencies dependencies;
    private final CibResources resources;
    private final Map<String, Group> groups = new LinkedHashMap<>();

    CibNames(Cib cib, CibResources resources) {
        this.cib = cib;
        this.resources = resources;
        draft = cib.draft;
        dependencies = draft.dependencies;
    }

    void translate() {
        cib.section("resources").stream()
                .flatMap(XmlElement::descendants)
                .filter(element -> !resources.members(element.id()).isEmpty())
                .forEach(this::resource);
        groups.values().forEach(this::coverLowerGroups);
        groups.values().forEach(this::coverDependents);
        groups.values().forEach(group -> draft.remarkOnService(group.name()));
        for (var tag : cib.configuration.first("tags").stream()
                .flatMap(tags -> tags.all("tag"))
                .toList()) {
            var tagged = cib.referredTo(tag.id()).stream().map(this::name).collect(Collectors.joining(", "));
            cib.remark(
                    tag,
                    "commands do not take Pacemaker's tag " + tag.id() + ", so name each of its resources: " + tagged);
        }
    }

    private void resource(XmlElement element) {
        if (element.name().equals("group")) {
            group(element);
        } else if (element.name().matches("clone|master")) {
            cib.remark(element, "the clone " + element.id() + " is now called " + name(element.id()));
        }
        if (!element.get("description").isBlank()) {
            cib.remark(element, "description of " + name(element.id()) + ": " + element.get("description"));
        }
    }

    private void group(XmlElement element) {
        var members = resources.members(element.id());
        var name = draft.add(element.id(), "group", element.line());
        name.parameters.put("members", members.stream().map(each -> each.tag).collect(Collectors.joining(",")));
        var group = new Group(name, members.getFirst(), members.getLast());
        groups.put(element.id(), group);
        name.nodes.putAll(group.last().nodes);
        var switchback = group.last().policies.get("switchback");
        if (switchback != null) {
            name.policies.putIfAbsent("switchback", switchback); // that of the root counts
        }
        draft.cover(name, group.last());
    }

    /** A group that starts all members of another one starts its name, too. */
    private void coverLowerGroups(Group group) {
        var needed = dependencies.below(group.last());
        groups.values().stream()
                .filter(lower -> !lower.equals(group) && needed.contains(lower.last()))
                .forEach(lower -> draft.cover(group.name(), lower.name()));
    }

    /** The only uppermost group also starts the primitives that wait for it, as in Pacemaker. Otherwise one might name the service. */
    private void coverDependents(Group group) {
        var roots = dependencies.roots(group.name());
        if (groups.values().stream().anyMatch(other -> !other.equals(group) && roots.contains(other.name()))) {
            return;
        }
        var own = dependencies.below(group.name());
        for (var root : roots) {
            var needed = dependencies.below(root);
            if (!own.contains(root)
                    && needed.contains(group.first())
                    && needed.stream().allMatch(each -> own.contains(each) || each.goal == Goal.STARTED)) {
                draft.cover(group.name(), root);
            }
        }
    }

    /** What an element is called here; its id if it was not translated. */
    private String name(String id) {
        var group = groups.get(id);
        if (group != null) {
            return group.name().tag;
        }
        return resources.members(id).isEmpty() ? id : resources.members(id).getFirst().tag;
    }
}
