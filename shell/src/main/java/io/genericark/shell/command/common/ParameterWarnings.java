package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.Message;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warnings of parameters that an agent's meta-data does not allow. They are no errors, because many agents accept more than they declare.
 * Pure.
 *
 * @param user the tag of the resource, or the word for fencing
 */
public record ParameterWarnings(Kit kit, Object user) {

    /** The warnings about a complete set of parameters, including those about missing ones. */
    public List<Message> ofAll(NodeParameters all) {
        return Stream.concat(ofMissing(all).stream(), ofGiven(all).stream()).toList();
    }

    /** The warnings about the parameters that a command changes. */
    public List<Message> ofGiven(NodeParameters given) {
        return Stream.concat(undeclared(given), unexpected(given)).distinct().toList();
    }

    public List<Message> ofMissing(NodeParameters all) {
        return advisory()
                .filter(parameter -> parameter.required() && !all.names().contains(parameter.name()))
                .map(parameter -> Message.of(
                        "warning: {}: kit {} declares {} as required, so its agent may fail without it. Next: ark kit show {}",
                        user,
                        kit.name(),
                        parameter.name(),
                        kit.name()))
                .toList();
    }

    private Stream<Message> undeclared(NodeParameters given) {
        var declared = kit.parameters().stream().map(Parameter::name).toList();
        return given.names().stream()
                .filter(name -> kit.acceptsUndeclared() && !declared.contains(name))
                .map(name -> Message.of(
                        "warning: {}: kit {} does not declare {}, so its agent may ignore it. Next: ark kit show {}",
                        user,
                        kit.name(),
                        name,
                        kit.name()));
    }

    private Stream<Message> unexpected(NodeParameters given) {
        return advisory()
                .flatMap(parameter -> given.values(parameter.name()).stream()
                        .filter(text -> !text.isEmpty())
                        .flatMap(text -> KitCheck.problem(parameter, text).stream()))
                .map(problem -> Message.of(
                        "warning: {}: the agent of kit {} may refuse {}",
                        user,
                        kit.name(),
                        Message.unstructured(problem)));
    }

    private Stream<Parameter> advisory() {
        return kit.parameters().stream().filter(Parameter::advisory);
    }
}
