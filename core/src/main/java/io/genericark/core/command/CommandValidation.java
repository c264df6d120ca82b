package io.genericark.core.command;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.TagRules;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingSettings;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for commands of administrators. Checked where a command is submitted, not where it is applied: the commands in
 * an older log were valid by the rules of their time, and every replica must keep accepting them.
 */
public final class CommandValidation {
    private static final int LONGEST_SITE = 64;

    /** The state keeps the reason of a stop for each resource. */
    private static final int LONGEST_REASON = 200;

    /** What a reader's export has in place of a password. */
    private static final String WITHHELD = "(withheld)";

    private CommandValidation() {}

    /** Why this command is not accepted, and what to do next; empty when it is accepted. */
    public static Optional<Message> problem(Command command) {
        if (!(command instanceof Command.OperatorCommand)) {
            return Optional.of(Message.of(
                    "{} is a command that only nodes submit; nothing was done. Next: ark --help",
                    command.getClass().getSimpleName()));
        }
        if (command instanceof Command.CompareAndSet conditional) {
            return problem(conditional.change());
        }
        if (command instanceof Command.Together(var changes)) {
            return changes.stream().allMatch(Settings::definesResource)
                    ? changes.stream().flatMap(each -> problem(each).stream()).findFirst()
                    : Optional.of(Message.of(
                            "only changes to the definition of resources can be made together; nothing was done"));
        }
        if (command instanceof Command.SetPlugin) {
            return Optional.of(
                    Message.of("a plugin is tried on all nodes first. Next: ark plugin install FILE --all-nodes"));
        }
        if (command instanceof Command.SetSecret) {
            return Optional.of(Message.of("a secret needs its value. Next: ark secret set NAME"));
        }
        if (command instanceof Command.CreateResource(Resource resource)) {
            return problem(resource);
        }
        if (command instanceof Command.SetPolicy(Tag tag, Policy policy)) {
            return policy.problem()
                    .map(Message::dynamic)
                    .or(() -> unusable(List.of(policy.probe().target())));
        }
        if (command instanceof Command.SetNodeParameters(Tag tag, NodeId node, Map<String, String> parameters)) {
            return unusable(parameters.values());
        }
        if (command instanceof Command.SetFencing(FencingSettings settings)) {
            return settings == null ? Optional.empty() : problem(settings);
        }
        if (command instanceof Command.SetFailover(Tag tag, FailoverPolicy policy)) {
            return policy.problem();
        }
        if (command instanceof Command.SetReplication(Tag tag, ReplicationPolicy policy)) {
            return policy.problem();
        }
        if (command instanceof Command.RenameService rename) {
            return TagRules.problem(rename.name());
        }
        if (command instanceof Command.StartDrill start) {
            return start.plan().problem();
        }
        if (command instanceof Command.Remove remove) {
            return reasonProblem(remove.reason());
        }
        if (command instanceof Command.Restart restart) {
            return reasonProblem(restart.reason());
        }
        if (command instanceof Command.SetSite(NodeId node, String site)) {
            return siteProblem(site);
        }
        return command instanceof Command.SetParameters(Tag tag, Map<String, String> parameters)
                ? unusable(parameters.values())
                : Optional.empty();
    }

    private static Optional<Message> reasonProblem(String reason) {
        return reason.length() <= LONGEST_REASON && reason.chars().noneMatch(Character::isISOControl)
                ? Optional.empty()
                : Optional.of(
                        Message.of("a reason is one line of at most {} characters; nothing was done", LONGEST_REASON));
    }

    private static Optional<Message> siteProblem(String site) {
        var isLine = site.equals(site.strip()) && site.chars().noneMatch(Character::isISOControl);
        return isLine && site.length() <= LONGEST_SITE
                ? Optional.empty()
                : Optional.of(Message.of(
                        "the name of a site is one line of at most {} characters, such as tokyo; nothing was changed",
                        LONGEST_SITE));
    }

    private static Optional<Message> problem(Resource resource) {
        var texts = Stream.concat(Stream.of(resource.parameters()), resource.nodeParameters().values().stream())
                .flatMap(parameters -> parameters.values().stream());
        return TagRules.problem(resource.tag())
                .or(() -> resource.kit().isBlank()
                        ? Optional.of(Message.of("a resource needs a kit: --kit KIT"))
                        : Optional.empty())
                .or(() -> unusable(Stream.concat(
                                Stream.of(
                                        resource.id(),
                                        resource.kit(),
                                        resource.policy().probe().target()),
                                texts)
                        .toList()))
                .or(() -> resource.policy().problem().map(Message::dynamic));
    }

    private static Optional<Message> problem(FencingSettings settings) {
        if (settings.kit().isBlank()) {
            return Optional.of(Message.of("fencing needs a kit. Next: ark cluster set fencing KIT"));
        }
        if (settings.timeoutMillis() <= 0 || settings.timeoutMillis() > Policy.LONGEST_MILLIS) {
            return Optional.of(Message.of("the timeout of fencing must be positive and at most a year"));
        }
        return unusable(Stream.concat(Stream.of(settings.parameters()), settings.nodeParameters().values().stream())
                .flatMap(parameters -> parameters.values().stream())
                .toList());
    }

    /** Refuses a text that has lost its password, or has a null character, because programs get these texts as arguments and in their environment. */
    private static Optional<Message> unusable(Collection<String> texts) {
        if (texts.stream().anyMatch(text -> text.contains(WITHHELD))) {
            return Optional.of(Message.of(
                    "a parameter has {} in place of its password; nothing was done. Next: give the password, or take an administrator's export",
                    WITHHELD));
        }
        return texts.stream().anyMatch(text -> text.indexOf('\0') >= 0)
                ? Optional.of(Message.of(
                        "an id or a parameter contains a null character, which cannot be passed to a program"))
                : Optional.empty();
    }
}
