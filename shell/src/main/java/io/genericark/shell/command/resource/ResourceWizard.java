package io.genericark.shell.command.resource;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.TagRules;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Dialogue;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.render.KitText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import io.genericark.text.Passwords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The questions of {@code ark resource create}. Changes nothing: the result is the commands to run. For one use. */
final class ResourceWizard {
    /** The most optional parameters that are asked for one by one without first asking whether to set any. */
    private static final int FEW = 4;

    /** A resource that is yet to be created. */
    private record Draft(Tag tag, String kit, Map<String, String> parameters, List<Tag> needs) {}

    private final Ark ark;
    private final Dialogue dialogue;
    private final ClusterSnapshot snapshot;
    /** The resources to create, children before their parents. */
    private final Map<Tag, Draft> drafts = new LinkedHashMap<>();
    /** The resource that the questions are about, and the new ones that need it. */
    private final Set<Tag> open = new HashSet<>();

    ResourceWizard(Ark ark) {
        this.ark = ark;
        dialogue = new Dialogue(ark);
        snapshot = ark.node().snapshot();
    }

    /** The words of each command, after {@code ark}. */
    List<List<String>> commands(@Nullable Tag given) {
        Plans.requireQuorum(snapshot);
        if (given != null) {
            requireFree(given);
        }
        ark.printErr("Enter accepts the value in brackets. Ctrl-C stops, and nothing is created.");
        var kit = kit(Message.of("Kit"));
        var tag = given != null
                ? given
                : dialogue.ask(Message.of("Name of the resource"), suggestedTag(kit), this::newTag);
        describe(tag, kit);
        var nodes = nodes();
        var commands = new ArrayList<List<String>>();
        drafts.values().forEach(draft -> commands.add(create(draft, nodes)));
        drafts.values()
                .forEach(draft -> draft.needs()
                        .forEach(child -> commands.add(
                                List.of("resource", "depend", draft.tag().value(), child.value()))));
        if (dialogue.agrees(Message.of("Start {} now?", tag))) {
            commands.add(List.of("resource", "start", tag.value()));
        }
        return commands;
    }

    private Kit kit(Message question) {
        var kits = ark.node().kits();
        var names = new ArrayList<>(kits.names());
        kits.families().forEach(family -> names.add(family.name() + ":NAME"));
        dialogue.explain(Message.of(
                "A kit starts, stops and checks a resource. Type ? to see what each one does. The kits: {}",
                Names.of(names)));
        while (true) {
            Optional<Kit> found = dialogue.ask(
                    question,
                    "",
                    kits.names(),
                    name -> name.isEmpty() || name.equals("?")
                            ? Optional.empty()
                            : Optional.of(KitCheck.find(ark.node().kitsToUse(name), name)));
            if (found.isPresent()) {
                return found.get();
            }
            ark.printErr(KitText.list(kits, ark.page()).stripTrailing());
        }
    }

    /** A tag derived from the kit's name, such as nginx for {@code systemd:nginx.service}; empty if that tag is taken. */
    private String suggestedTag(Kit kit) {
        var name = kit.name().replaceFirst(".*:", "").replaceFirst("[.@].*", "");
        return name.isBlank() || exists(new Tag(name)) ? "" : name;
    }

    private Tag newTag(String text) {
        var tag = new Tag(text);
        requireFree(tag);
        return tag;
    }

    private void requireFree(Tag tag) {
        TagRules.problem(tag).ifPresent(ResourceWizard::refuse);
        if (exists(tag)) {
            refuse(Message.of("resource {} already exists; choose another tag", tag));
        }
    }

    private boolean exists(Tag tag) {
        return snapshot.state().knows(tag) || drafts.containsKey(tag);
    }

    private static void refuse(Message why) {
        throw Exit.REFUSED.failure(why);
    }

    private void describe(Tag tag, Kit kit) {
        open.add(tag);
        var parameters = parameters(kit);
        var needs = needs(tag, kit);
        open.remove(tag);
        drafts.put(tag, new Draft(tag, kit.name(), parameters, needs));
    }

    /** Asks for the kit's parameters, and returns those that differ from their defaults. */
    private Map<String, String> parameters(Kit kit) {
        var given = new LinkedHashMap<String, String>();
        kit.parameters().stream().filter(Parameter::required).forEach(each -> parameter(kit, each, given));
        var optional =
                kit.parameters().stream().filter(each -> !each.required()).toList();
        if (optional.size() > FEW) {
            dialogue.explain(Message.of(
                    "Optional parameters: {}",
                    Names.of(optional.stream().map(Parameter::name).toList())));
        }
        if (optional.size() <= FEW || dialogue.wants(Message.of("Set any of them?"))) {
            optional.forEach(each -> parameter(kit, each, given));
        }
        return given;
    }

    private void parameter(Kit kit, Parameter parameter, Map<String, String> given) {
        var name = parameter.name();
        dialogue.explain(Message.of("{} ({})", name, KitCheck.help(parameter)));
        if (Passwords.isPassword(name)) {
            ark.printErr(
                    "To keep it out of the cluster's state, store it with ark secret set NAME, and answer secret:NAME");
        }
        // an agent may not use the default that it documents, so that value counts if it is typed
        var byDefault = parameter.advisory() ? "" : parameter.defaultText();
        var value = dialogue.ask(
                Message.of("{}", name),
                byDefault,
                parameter.choices(),
                text -> parameter.advisory() ? text : checked(kit, parameter, text));
        if (!value.equals(byDefault)) {
            given.put(name, value);
        }
    }

    private static String checked(Kit kit, Parameter parameter, String text) {
        if (text.isEmpty() && parameter.required()) {
            refuse(Message.of("kit {} needs a value for {}", kit.name(), parameter.name()));
        }
        if (!text.equals(parameter.defaultText())) {
            KitCheck.readable(kit, Map.of(parameter.name(), text));
            var choices = parameter.choices();
            if (!choices.isEmpty()
                    && !choices.contains(text)
                    && Passwords.secretIn(text).isEmpty()) {
                refuse(Message.of("choose one of: {}", String.join(", ", choices)));
            }
        }
        return text;
    }

    private List<Tag> needs(Tag tag, Kit kit) {
        var known = new TreeSet<>(snapshot.state().resources().keySet());
        known.addAll(drafts.keySet());
        dialogue.explain(Message.of(
                "What {} needs, such as an address or a disk, starts before it and on the same node. Give a new name to create a resource for that.{}",
                tag,
                known.isEmpty() ? "" : Message.of(" The resources: {}", Names.of(known))));
        while (true) {
            var needs = dialogue.ask(
                    Message.of("{} needs (Enter: nothing)", tag), "", known, text -> children(tag, kit, text));
            var missing = needs.stream().filter(child -> !exists(child)).toList();
            if (missing.isEmpty() || dialogue.agrees(Message.of("Create {}, too?", Names.of(missing)))) {
                for (var child : missing) {
                    if (!exists(child)) { // an earlier one may need it, too
                        describe(child, kit(Message.of("Kit of {}", child)));
                    }
                }
                return needs;
            }
        }
    }

    private List<Tag> children(Tag parent, Kit kit, String text) {
        var children = words(text).stream().map(Tag::new).toList();
        for (var child : children) {
            if (open.contains(child)) {
                refuse(Message.of("{} cannot need itself", child));
            }
            if (!exists(child)) {
                requireFree(child);
            }
        }
        var existing = children.stream()
                .filter(snapshot.state().resources()::containsKey)
                .toList();
        requirePossible(List.of(new Draft(parent, kit.name(), Map.of(), existing)), voters());
        return children;
    }

    private List<NodeId> voters() {
        return snapshot.state().nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER)
                .map(ClusterNode::id)
                .toList();
    }

    private List<NodeId> nodes() {
        if (voters().size() == 1) {
            return voters();
        }
        dialogue.explain(Message.of("Where may it run? The first node is preferred."));
        return dialogue.ask(Message.of("Nodes"), Names.of(voters()), voters(), text -> {
            var nodes = words(text).stream()
                    .map(word -> Lookup.node(snapshot, new NodeId(word)).id())
                    .toList();
            if (nodes.isEmpty()) {
                refuse(Message.of("choose one of: {}", Names.of(voters())));
            }
            requirePossible(drafts.values(), nodes);
            return nodes;
        });
    }

    /** Fails if the cluster would refuse these nodes or dependencies. */
    private void requirePossible(Collection<Draft> wanted, List<NodeId> nodes) {
        var priorities = new TreeMap<NodeId, Integer>();
        nodes.forEach(node -> priorities.put(node, priorities.size() + 1));
        var commands = new ArrayList<Command>();
        for (var draft : wanted) {
            var resource = Resource.of(draft.tag(), draft.kit(), draft.tag().value(), new TreeMap<>());
            commands.add(new Command.CreateResource(resource.withPriorities(priorities)));
            draft.needs().forEach(child -> commands.add(new Command.Depend(draft.tag(), child)));
        }
        Plans.requirePossible(snapshot, commands);
    }

    private List<String> create(Draft draft, List<NodeId> nodes) {
        var words = new ArrayList<>(List.of("resource", "create", draft.tag().value(), "--kit", draft.kit()));
        draft.parameters().forEach((name, value) -> words.add(name + "=" + value));
        if (!nodes.equals(voters())) {
            words.add("--extend");
            words.add(nodes.stream()
                    .map(node -> node + ":" + (nodes.indexOf(node) + 1))
                    .collect(Collectors.joining(",")));
        }
        return words;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }
}
