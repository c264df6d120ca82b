package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.api.Ability;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.kit.NamedKits;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.RetiredParameters;
import io.genericark.process.Platform;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.text.Passwords;
import java.io.File;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks that a kit exists and gets the parameters that it needs. Pure; a problem is a {@link CommandFailure}. The parameters of an agent
 * get {@link ParameterWarnings} instead.
 */
public final class KitCheck {
    private KitCheck() {}

    public static Kit find(KitList kits, String name) {
        return kits.kits().stream()
                .filter(k -> k.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Exit.NOT_FOUND.failure(missing(kits, name)));
    }

    private static String missing(KitList list, String name) {
        if (name.indexOf(':') >= 0 && !list.refused().isEmpty()) {
            return list.refused().getFirst().reason();
        }
        var unsupported = Platform.isWindows() ? NamedKits.refusal(OperatingSystem.WINDOWS, name) : null;
        if (unsupported != null) {
            return unsupported.text();
        }
        var refused = list.refused().stream()
                .filter(r -> r.source().contains(name))
                .map(r -> "; " + r.source() + " cannot be used: " + r.reason())
                .collect(Collectors.joining());
        var ignored = list.warnings().stream()
                .filter(w -> new RefusedFile(w.source(), w.text()).kit().equals(name)
                        || w.source().contains(File.separator + name + "."))
                .findFirst();
        if (refused.isEmpty() && ignored.isPresent()) {
            return "this node has no kit " + name + ": " + ignored.get().sentence();
        }
        var known = String.join(" ", list.names());
        var kits = known.isEmpty() ? "none yet; a node that has just started is still loading them" : known;
        return "this node has no kit " + name + refused + ". Its kits: " + kits
                + ". Next: ark kit list, or copy the script to scripts/";
    }

    /** Fails if the kit lacks an ability; {@code cannot} is what it cannot do then. */
    public static void requireAbility(Kit kit, String ability, Object tag, String cannot) {
        if (!kit.abilities().contains(ability)) {
            throw unable(kit.name(), ability, tag, cannot);
        }
    }

    /** The failure for a kit that lacks an ability. */
    public static CommandFailure unable(String kit, String ability, Object tag, String cannot) {
        return ability.equals("PREFLIGHT")
                ? Exit.REFUSED.failure(
                        "kit {} of {} cannot {}. Next, for the whole service: ark doctor {} --deep",
                        kit,
                        tag,
                        Message.dynamic(cannot),
                        tag)
                : Exit.REFUSED.failure(
                        "kit {} of {} cannot {}. Next: ark kit show {}", kit, tag, Message.dynamic(cannot), kit);
    }

    /** Fails if the kit cannot replicate as the policy asks. A kit that is yet to be pushed has no known abilities, and passes. */
    public static void requireReplication(Kit kit, Tag tag, ReplicationPolicy policy) {
        if (policy.mode() != ReplicationPolicy.Mode.OFF && !kit.abilities().isEmpty()) {
            requireAbility(kit, "REPLICATE", tag, "replicate");
        }
        var isSynchronous =
                policy.mode() == ReplicationPolicy.Mode.SYNCHRONOUS || policy.mode() == ReplicationPolicy.Mode.STRICT;
        if (isSynchronous && kit.abilities().contains(Ability.ASYNCHRONOUS_ONLY.name())) {
            throw Exit.REFUSED.failure(
                    "{} cannot replicate synchronously: the database of kit {} acknowledges a write before a replica"
                            + " has it. Next: use --policy replication=asynchronous, and set accept-loss",
                    tag,
                    kit.name());
        }
    }

    public static void complete(Kit kit, NodeParameters given) {
        var missing = missing(kit, given);
        if (!missing.isEmpty()) {
            throw Exit.USAGE.failure("kit {} needs {}: give --param NAME=VALUE.\n{}", kit.name(), missing, list(kit));
        }
        valid(kit, given);
    }

    /** Fails for a parameter that the kit does not have, and for a value of the wrong type. */
    public static void valid(Kit kit, NodeParameters given) {
        known(kit, given.names());
        readable(kit, given.everywhere());
        given.byNode().values().forEach(own -> readable(kit, own));
    }

    /** The parameters that the kit needs and that have no value on any node. */
    private static List<String> missing(Kit kit, NodeParameters given) {
        var named = given.names();
        return kit.parameters().stream()
                .filter(Parameter::mustBeGiven)
                .map(Parameter::name)
                .filter(p -> !named.contains(p))
                .toList();
    }

    /** Fails if a parameter that the kit needs is not among those that remain. */
    public static void optional(Kit kit, NodeParameters remaining) {
        var missing = missing(kit, remaining);
        if (!missing.isEmpty()) {
            throw Exit.REFUSED.failure(
                    "kit {} needs {}, so it cannot be removed. Next: ark kit show {}", kit.name(), missing, kit.name());
        }
    }

    /** Checks the types and the ranges of the values. Only the nodes know secrets. */
    public static void readable(Kit kit, Map<String, String> given) {
        for (var parameter : kit.parameters()) {
            Optional.ofNullable(given.get(parameter.name()))
                    .filter(_ -> !parameter.advisory())
                    .flatMap(text -> problem(parameter, text))
                    .ifPresent(problem -> {
                        throw Exit.USAGE.failure("kit {}, {}", kit.name(), Message.unstructured(problem));
                    });
        }
    }

    /**
     * What is wrong with a parameter's value. Choices are checked only for an agent, which may take an unexpected word for
     * "no"; a kit checks its own.
     */
    static Optional<String> problem(Parameter parameter, String text) {
        if (Passwords.secretIn(text).isPresent()) {
            return Optional.empty();
        }
        var range = parameter.range();
        return Arrays.stream(ParameterType.values())
                .filter(t -> t.name().equals(parameter.type()))
                .findFirst()
                .map(t -> ParameterSpec.optional(parameter.name(), t, parameter.help()))
                .map(spec -> range == null ? spec : spec.within(range.min(), range.max()))
                .map(spec -> parameter.advisory() && !parameter.choices().isEmpty()
                        ? spec.oneOf(parameter.choices().toArray(String[]::new))
                        : spec)
                .flatMap(spec -> spec.problem(text));
    }

    public static void known(Kit kit, Collection<String> named) {
        var known = kit.parameters().stream().map(Parameter::name).toList();
        var unknown = named.stream()
                .filter(p -> !RetiredParameters.isRetired(kit.name(), p))
                .filter(p -> !known.contains(p) && !(kit.acceptsUndeclared() && AgentParameters.isValidName(p)))
                .toList();
        if (!unknown.isEmpty()) {
            throw Exit.USAGE.failure("kit {} has no parameter {}.\n{}", kit.name(), unknown, list(kit));
        }
    }

    /** The kit's parameters, one per line. */
    public static Message list(Kit kit) {
        var lines = kit.parameters().stream()
                .map(p -> Message.of("\n  {}  {}", p.name(), help(p)))
                .toList();
        return lines.isEmpty()
                ? Message.of("It has no parameters.")
                : Message.of("Its parameters:{}", new Message("{}".repeat(lines.size()), lines));
    }

    /** A parameter's help: its type, whether it is required, and what the kit says about it. */
    public static Message help(Parameter p) {
        var need = p.required()
                ? Message.of("required")
                : p.defaultText().isEmpty() ? Message.of("optional") : Message.of("default {}", p.defaultText());
        return Message.of(
                "{}, {}{}", p.type().toLowerCase(Locale.ROOT), need, p.help().isEmpty() ? "" : ": " + p.help());
    }
}
