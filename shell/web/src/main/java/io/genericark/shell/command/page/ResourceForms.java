package io.genericark.shell.command.page;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.Message;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.command.syntax.PolicyGroup;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.command.syntax.ShownValues;
import io.genericark.shell.ui.Form;
import io.genericark.text.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The form of a resource, from the description of its kit and the table of policies. Pure. */
public final class ResourceForms {
    private ResourceForms() {}

    public static Form empty(Kit kit) {
        return form(kit, Map.of(), List.of(), Map.of());
    }

    public static Form filled(Kit kit, ClusterState state, Resource resource) {
        var all = new TreeMap<>(resource.parameters());
        resource.nodeParameters()
                .forEach((node, own) -> own.forEach((name, value) -> all.put(node + "/" + name, value)));
        var values = new TreeMap<String, String>();
        var hidden = new ArrayList<String>();
        all.forEach((name, value) -> {
            if (ShownValues.isHidden(name.substring(name.indexOf('/') + 1), value)) {
                hidden.add(name);
            } else {
                values.put(name, value);
            }
        });
        var tag = resource.tag();
        var rules = state.policies().rules();
        var policies = new TreeMap<>(PolicyTable.RESOURCE.texts(resource.policy()));
        policies.putAll(PolicyTable.FAILOVER.texts(rules.failoverOf(tag)));
        policies.putAll(PolicyTable.COLOCATION.texts(rules.colocationOf(tag)));
        policies.putAll(PolicyTable.REPLICATION.texts(state.replicationOf(tag).policy()));
        return form(kit, values, hidden, policies);
    }

    private static Form form(Kit kit, Map<String, String> values, List<String> hidden, Map<String, String> policies) {
        return new Form(
                kit.name(),
                kit.summary(),
                kit.parameters().stream().map(ResourceForms::field).toList(),
                PolicyTable.GROUPS.stream().flatMap(group -> fields(group)).toList(),
                values,
                hidden,
                policies);
    }

    private static Form.Field field(Parameter parameter) {
        return new Form.Field(
                parameter.name(),
                parameter.type().toLowerCase(Locale.ROOT).replace('_', ' '),
                parameter.mustBeGiven(),
                Passwords.isPassword(parameter.name()),
                parameter.defaultText(),
                Message.dynamic(parameter.help()),
                parameter.choices());
    }

    private static <R> Stream<Form.Field> fields(PolicyGroup<R> group) {
        return group.rows().stream()
                .map(row -> new Form.Field(
                        row.name(),
                        "",
                        false,
                        false,
                        row.origin() == PolicyGroup.Default.FIXED ? row.text(group.defaults()) : "",
                        Message.dynamic(row.summary()),
                        row.type().choices()));
    }
}
