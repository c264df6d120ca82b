package io.genericark.shell.command.resource;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.LiveParameters;
import io.genericark.shell.command.common.CommandSubmitter.Amendment;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.KitTimeouts;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.common.ParameterWarnings;
import io.genericark.shell.command.common.PasswordHints;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.ParameterNames;
import io.genericark.shell.command.completion.PolicyNames;
import io.genericark.shell.command.completion.SettingNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.PolicyHelp;
import io.genericark.shell.command.syntax.ShownValues;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@picocli.CommandLine.Command(
        name = "set",
        description =
                "Changes parameters and policies of a resource. Policies take effect at once, parameters at the next"
                        + " restore: a running resource keeps the old ones until then, unless its kit declares them live.")
final class ResourceSetCommand extends Subcommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(
            index = "1..*",
            completionCandidates = SettingNames.class,
            paramLabel = "NAME=VALUE",
            description = "parameters of its kit, or policies. NODE/NAME=VALUE: a parameter on that node only")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            completionCandidates = ParameterNames.class,
            description = "a parameter, also if a policy has that name; may be repeated")
    private Map<String, String> named = new LinkedHashMap<>();

    @Option(
            names = "--policy",
            paramLabel = "NAME=VALUE",
            completionCandidates = PolicyNames.class,
            descriptionKey = PolicyHelp.KEY)
    private Map<String, String> policy = new LinkedHashMap<>();

    @Option(
            names = "--now",
            description =
                    "if it runs with old parameters, restart its service on the same node; shows the plan and asks"
                            + " first")
    private boolean now;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Spec
    void describePolicies(CommandSpec spec) {
        spec.resourceBundle(new PolicyHelp());
    }

    @Override
    public Integer call() throws InterruptedException {

        if (parameters.isEmpty() && named.isEmpty() && policy.isEmpty() && !now) {
            throw Exit.USAGE.failure("nothing to set: give NAME=VALUE or --policy NAME=VALUE");
        }
        var snapshot = snapshot();
        var resource = Lookup.resource(snapshot, tag);
        sortArguments(resource);
        new EmptyValues(resource, this::kit).check(snapshot, parameters, policy);
        var amendments = amendments(resource);
        var changes =
                amendments.stream().map(amendment -> amendment.of(snapshot)).toList();
        var restart = now && isRestartNeeded(snapshot, changes);
        if (planning.isPlan()) {
            return plans().preview(snapshot, values(), withRestart(snapshot, changes, restart));
        }
        if (restart || changes.stream().anyMatch(Command.SetColocation.class::isInstance)) {
            confirm(snapshot, withRestart(snapshot, changes, restart));
        }
        var submitter = submitter();
        if (!amendments.isEmpty()) {
            if (restart) {
                submitter.quietly(amendments);
            } else {
                submitter.together(amendments, _ -> true);
            }
        }
        PasswordHints.of(tag, parameters).forEach(this::printErr);
        if (setsLiveParameter(snapshot, resource)) {
            printErr(
                    "note: the kit gets the new value with its next check, and may refuse it. Next, in a few seconds: ark status");
        }
        if (restart) {
            var owner = snapshot.state().placementOf(tag).owner();
            var command = Command.Restart.ofPart(snapshot.state(), tag, "");
            return submitter.service(command, wait, l -> Progress.restarted(l, command, owner));
        }
        return changes.isEmpty()
                ? submitter.unchanged(tag + " does not run with parameters that have changed since")
                : Exit.OK.code();
    }

    private void sortArguments(Resource resource) {
        var given = GivenSettings.of(named, policy);
        if (!parameters.isEmpty()) {
            given = given.withValues(
                    parameters, tag, kit(resource), NodeParameters.of(resource).names());
        }
        given.notes().forEach(this::printErr);
        parameters = given.parameters();
        policy = given.policies();
    }

    private boolean setsLiveParameter(ClusterSnapshot snapshot, Resource resource) {
        var owner = snapshot.state().placementOf(tag).owner();
        return owner != null
                && NodeParameters.split(parameters).names().stream()
                        .anyMatch(LiveParameters.of(snapshot.state(), resource, owner)::contains);
    }

    private List<Amendment> amendments(Resource resource) {
        var changes = new ArrayList<Amendment>();
        UnaryOperator<Policy> withDelay = UnaryOperator.identity();
        if (!parameters.isEmpty()) {
            var given = NodeParameters.split(parameters);
            var kit = kit(resource);
            UnknownParameters.refuse(kit, given.names());
            KitCheck.valid(kit, given);
            new ParameterWarnings(kit, tag).ofGiven(given).forEach(this::printErr);
            withDelay = new KitTimeouts(kit, given)::coveringDelay;
            if (!given.everywhere().isEmpty()) {
                changes.add(_ -> new Command.SetParameters(tag, given.everywhere()));
            }
            given.byNode().forEach((node, own) -> changes.add(_ -> new Command.SetNodeParameters(tag, node, own)));
        }
        changes.addAll(new PolicyChanges(resource, this::kit).of(policy, withDelay));
        return changes;
    }

    private Kit kit(Resource resource) {
        return KitCheck.find(ark().node().kitsToUse(resource.kit()), resource.kit());
    }

    /** True when the resource would run with other parameters than the configured ones after these changes. */
    private boolean isRestartNeeded(ClusterSnapshot snapshot, List<Command> changes) {
        return Plans.after(snapshot, changes).placementOf(tag).restoredWith().containsKey(tag);
    }

    /** The values that would be set; events name only the parameters, because all users can read them. */
    private List<Step> values() {
        var steps = new ArrayList<Step>();
        parameters.forEach((name, value) -> steps.add(new Step(
                Step.Kind.DECIDED,
                Message.of("{} gets the parameter {}={}", tag, name, new ShownValues().value(name, value)))));
        policy.forEach((name, value) ->
                steps.add(new Step(Step.Kind.DECIDED, Message.of("{} gets the policy {}={}", tag, name, value))));
        return steps;
    }

    private List<Command> withRestart(ClusterSnapshot snapshot, List<Command> changes, boolean restart) {
        var all = new ArrayList<>(changes);
        if (restart) {
            all.add(Command.Restart.ofPart(snapshot.state(), tag, ""));
        }
        return all;
    }

    /** Fails before anything is changed if the restart is impossible. Other neighbours may stop the resource, too. */
    private void confirm(ClusterSnapshot snapshot, List<Command> all) {
        if (yes) {
            Plans.requirePossible(snapshot, all);
        } else {
            plans().confirm(snapshot, all);
        }
    }
}
