package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Tag;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The kits for a definition file: those of the node and, for some names, those that the node lacks. The latter are as the file uses them:
 * they have the parameters that the command at hand gives. For one thread.
 */
final class InMemoryKits implements Function<AdminRequest, KitList> {

    /** A kit that takes any parameter, for a resource whose own kit is unknown. No other kit has such a name. */
    static final String ANY = ":any";

    private final NodeAccess node;
    private final Set<String> trusted;
    private final Map<Tag, Resource> existing;
    private final Map<String, Kit> answered = new HashMap<>();
    private final Map<String, KitList> byName = new HashMap<>();
    private @Nullable KitList ofTheNode;
    private List<String> command = List.of();

    /** @param trusted the names of kits that the node need not have */
    InMemoryKits(NodeAccess node, Set<String> trusted) {
        this(node, trusted, Map.of());
    }

    private InMemoryKits(NodeAccess node, Set<String> trusted, Map<Tag, Resource> existing) {
        this.node = node;
        this.trusted = Set.copyOf(trusted);
        this.existing = existing;
    }

    /**
     * The kits of the node and of the existing resources. The default timeouts of a kit that the node lacks are unknown, so a resource
     * keeps those that the file leaves out.
     */
    static InMemoryKits of(NodeAccess node, Map<Tag, Resource> existing) {
        return new InMemoryKits(
                node, existing.values().stream().map(Resource::kit).collect(Collectors.toSet()), existing);
    }

    /** Sets the words of the command that will ask for kits next. */
    void expect(List<String> words) {
        command = List.copyOf(words);
    }

    @Override
    public KitList apply(AdminRequest request) {
        var answer = request instanceof AdminRequest.OneKit(String name) ? one(name) : all();
        answer.kits().forEach(kit -> answered.put(kit.name(), kit));
        return answer;
    }

    /** A kit as it was described to the earlier commands, if one of them asked for it. */
    Optional<Kit> answered(String name) {
        return Optional.ofNullable(answered.get(name));
    }

    /** Whether a command would find this kit. */
    boolean has(String name) {
        return one(name).kits().stream().anyMatch(kit -> kit.name().equals(name));
    }

    private KitList one(String name) {
        if (name.equals(ANY)) {
            return new KitList(List.of(asUsed(name)), List.of(), List.of());
        }
        if (!trusted.contains(name)) {
            return once(name, node::kitsToUse);
        }
        try {
            var found = once(name, node::kitsFor);
            return found.kits().stream().noneMatch(kit -> kit.name().equals(name))
                    ? new KitList(List.of(asUsed(name)), List.of(), List.of())
                    : found;
        } catch (CommandFailure e) {
            if (e.exit() == Exit.UNREACHABLE) {
                return new KitList(List.of(asUsed(name)), List.of(), List.of());
            }
            throw e;
        }
    }

    /**
     * Asks for a kit only once. A file may have a thousand lines, and the node reads its kits again for each name that it
     * does not know.
     */
    private KitList once(String name, Function<String, KitList> question) {
        return byName.computeIfAbsent(name, _ -> {
            ofTheNode = null;
            return question.apply(name);
        });
    }

    private KitList all() {
        var known = Objects.requireNonNullElseGet(ofTheNode, node::kits);
        ofTheNode = known;
        var kits = new ArrayList<>(known.kits());
        trusted.stream().filter(name -> !known.names().contains(name)).forEach(name -> kits.add(asUsed(name)));
        return new KitList(kits, known.refused(), known.families(), known.unloaded());
    }

    private Kit asUsed(String name) {
        var parameters = command.stream()
                .map(word -> word.replaceFirst("^--param=", ""))
                .filter(word -> word.indexOf('=') > 0)
                .map(word -> word.substring(0, word.indexOf('=')))
                .map(parameter -> parameter.substring(parameter.indexOf('/') + 1))
                .filter(AgentParameters::isValidName)
                .distinct()
                .map(parameter -> new Parameter(parameter, "TEXT", false, "", ""))
                .toList();
        var policy = existing.values().stream()
                .filter(resource -> resource.kit().equals(name))
                .max(Comparator.comparing(
                        resource -> command.indexOf(resource.tag().value()) == 2))
                .map(Resource::policy)
                .orElse(Policy.DEFAULT);
        return new Kit(
                name,
                "",
                "",
                "",
                command.contains("fencing") ? List.of("FENCE") : List.of(),
                List.of(),
                parameters,
                policy.restoreTimeoutMillis(),
                policy.removeTimeoutMillis(),
                policy.checkTimeoutMillis(),
                policy.recoverTimeoutMillis(),
                policy.releaseMillis());
    }
}
