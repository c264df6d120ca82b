package io.genericark.shell.command.completion;

import io.genericark.admin.AdminReply;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.session.CommandFailure;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The parameters of the kit that the line names, as {@code NAME=} and without those that the line has already, and after that their values, for
 * completion; none when the node does not answer.
 */
public record ParameterNames(Ark ark) implements DescribedNames {
    @Override
    public Map<String, String> described() {
        try {
            return kit().map(this::names).orElse(Map.of());
        } catch (CommandFailure unreachable) {
            return Map.of();
        }
    }

    /**
     * The kit that the typed line is about: the word after {@code --kit}, {@code kit test}, {@code run} or {@code fencing},
     * or the kit of the resource after {@code resource set}.
     */
    private Optional<String> kit() {
        return after("--kit")
                .or(() -> after("set")
                        .flatMap(tag -> Optional.ofNullable(
                                ark.node().snapshot().state().resources().get(new Tag(tag))))
                        .map(Resource::kit))
                .or(() -> after("test"))
                .or(() -> after("run"))
                .or(() -> after("fencing"));
    }

    private Optional<String> after(String word) {
        var typed = ark.typed();
        var next = typed.indexOf(word) + 1;
        return next > 0 && next < typed.size() - 1 ? Optional.of(typed.get(next)) : Optional.empty();
    }

    private Map<String, String> names(String kit) {
        var names = new TreeMap<String, String>();
        var before = ark.typed().subList(0, ark.typed().size() - 1);
        ark.node().kitsFor(kit).kits().stream()
                .filter(each -> each.name().equals(kit))
                .flatMap(each -> each.parameters().stream())
                .filter(parameter -> before.stream().noneMatch(word -> word.startsWith(parameter.name() + "=")))
                .forEach(parameter -> words(parameter)
                        .forEach(word ->
                                names.put(word, word.endsWith("=") ? ark.translate(KitCheck.help(parameter)) : "")));
        return names;
    }

    private Stream<String> words(AdminReply.Parameter parameter) {
        var name = parameter.name() + "=";
        return ark.begun().startsWith(name) && !parameter.choices().isEmpty()
                ? parameter.choices().stream().map(name::concat)
                : Stream.of(name);
    }
}
