package io.genericark.shell.definition;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Colocation;
import io.genericark.core.state.Hierarchies;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Changes of sites, names, colocations, and failover and replication policies. Only a colocation can move a service. */
record PlacementChanges(DryRunChanges changes, Definition wanted, Surplus surplus, Wording wording) {
    void sites() {
        var now = changes.state().policies().rules().sites();
        wanted.rules().sites().forEach((node, site) -> {
            if (!site.equals(now.get(node))) {
                changes.add(Change.Kind.CHANGE, node, "site " + site, new Command.SetSite(node, site));
            }
        });
        now.forEach((node, site) -> {
            if (wanted.rules().sites().containsKey(node)) {
                return;
            }
            if (surplus == Surplus.DELETE) {
                changes.add(Change.Kind.CHANGE, node, "no longer in site " + site, new Command.SetSite(node, ""));
            } else {
                changes.keep(node, "in site " + site);
            }
        });
    }

    /** Plans the names of the services, once they have all their parts. */
    void names() {
        wanted.rules().names().forEach((key, name) -> {
            var now = Hierarchies.of(changes.state(), key).name();
            if (!now.equals(name)) {
                changes.add(Change.Kind.CHANGE, now, "called " + name, new Command.RenameService(key, name));
            }
        });
    }

    /** Plans the changes to the policies of the defined resources, which exist by this step. */
    void policies() {
        for (var next : wanted.resources().values()) {
            var tag = next.tag();
            var resource = changes.state().resources().get(tag);
            if (resource == null || !DefinitionChanges.isSame(resource, next)) {
                continue;
            }
            var policy = wanted.rules().failoverOf(tag);
            change(
                    tag,
                    wording.failover(changes.state().policies().rules().failoverOf(tag)),
                    wording.failover(policy),
                    new Command.SetFailover(tag, policy));
            change(
                    tag,
                    wording.replication(changes.state().replicationOf(tag).policy()),
                    wording.replication(wanted.replicationOf(tag)),
                    new Command.SetReplication(tag, wanted.replicationOf(tag)));
        }
    }

    /**
     * Plans the colocations, once all resources that they name exist with their dependencies. Unwanted ones end first: old
     * and new ones together may contradict each other.
     */
    void colocations() {
        colocations((now, next) -> now.common(next));
        colocations((now, next) -> next);
    }

    private void colocations(BinaryOperator<Colocation> choice) {
        var rules = Definition.rulesOf(changes.state());
        for (var tag : wanted.resources().keySet()) {
            if (changes.state().resources().containsKey(tag)) {
                var now = rules.colocationOf(tag);
                var next = choice.apply(now, wanted.rules().colocationOf(tag));
                change(tag, wording.colocation(now), wording.colocation(next), new Command.SetColocation(tag, next));
            }
        }
    }

    private void change(Tag tag, Map<String, String> before, Map<String, String> wanted, Command command) {
        var after = new LinkedHashMap<>(wanted);
        after.entrySet().removeIf(each -> Objects.equals(before.get(each.getKey()), each.getValue()));
        if (!after.isEmpty()) {
            var text = after.entrySet().stream()
                    .map(each -> each.getKey() + ": " + before.get(each.getKey()) + " -> " + each.getValue())
                    .collect(Collectors.joining(", "));
            changes.add(Change.Kind.CHANGE, tag, text, command);
        }
    }
}
