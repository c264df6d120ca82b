package io.genericark.shell.command.resource;

import io.genericark.admin.AdminReply;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.CreateResource;
import io.genericark.core.command.Command.SetColocation;
import io.genericark.core.command.Command.SetFailover;
import io.genericark.core.command.Command.SetReplication;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.shell.command.cluster.DefinitionFile;
import io.genericark.shell.command.common.CommandSubmitter.Amendment;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.KitTimeouts;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.common.ParameterWarnings;
import io.genericark.shell.command.common.PasswordHints;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.ExtensionNames;
import io.genericark.shell.command.completion.KitNames;
import io.genericark.shell.command.completion.ParameterNames;
import io.genericark.shell.command.completion.PolicyNames;
import io.genericark.shell.command.completion.SettingNames;
import io.genericark.shell.command.syntax.Durations;
import io.genericark.shell.command.syntax.Extensions;
import io.genericark.shell.command.syntax.PolicyHelp;
import io.genericark.shell.command.syntax.PolicyTable;
import io.genericark.shell.session.Exit;
import io.genericark.text.WrittenCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "create",
        customSynopsis = ResourceCreateCommand.SYNOPSIS,
        description = {
            "Creates a resource, out of service. To bring it in service: ark resource start TAG.",
            "At a terminal and without arguments, or with only the tag, it asks for everything."
        })
final class ResourceCreateCommand extends Subcommand implements Callable<Integer> {
    static final String SYNOPSIS = "ark resource create TAG [NAME=VALUE] --kit KIT";

    private final DefinitionFile.Grammar grammar;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TAG",
            description = "name of the resource, unique in the cluster")
    private @Nullable Tag givenTag;

    @Parameters(
            index = "1..*",
            paramLabel = "NAME=VALUE",
            completionCandidates = SettingNames.class,
            description = "parameters of its kit, or policies. NODE/NAME=VALUE: a parameter on that node only")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            completionCandidates = ParameterNames.class,
            description = "a parameter, also if a policy has that name; may be repeated")
    private Map<String, String> named = new LinkedHashMap<>();

    @Option(
            names = "--kit",
            paramLabel = "KIT",
            completionCandidates = KitNames.class,
            description = "the kit that manages this resource; see ark kit list")
    private @Nullable String givenKit;

    @Option(names = "--id", paramLabel = "ID", description = "the id that the kit uses for it; default: the tag")
    private @Nullable String id;

    @Option(
            names = "--extend",
            paramLabel = "NODE:PRIORITY,...",
            completionCandidates = ExtensionNames.class,
            description = "nodes where it may run, priority 1 first; default: all voters")
    private @Nullable String extend;

    @Option(
            names = "--policy",
            paramLabel = "NAME=VALUE",
            completionCandidates = PolicyNames.class,
            descriptionKey = PolicyHelp.KEY)
    private Map<String, String> policy = new LinkedHashMap<>();

    ResourceCreateCommand(DefinitionFile.Grammar grammar) {
        this.grammar = grammar;
    }

    @Spec
    void describePolicies(CommandSpec spec) {
        spec.resourceBundle(new PolicyHelp());
    }

    @Override
    public Integer call() throws InterruptedException {
        if (givenTag != null && givenKit != null) {
            return create(givenTag, givenKit);
        }
        var isBare = givenKit == null
                && parameters.isEmpty()
                && named.isEmpty()
                && policy.isEmpty()
                && id == null
                && extend == null;
        if (isBare && ark().console().canAsk()) {
            return run(new ResourceWizard(ark()).commands(givenTag));
        }
        var missing = givenTag == null && givenKit == null
                ? Message.of("{} are missing", Message.of("{} and {}", "TAG", "--kit KIT"))
                : Message.of("{} is missing", givenTag == null ? "TAG" : "--kit KIT");
        throw Exit.USAGE.failure("{}\n{}", missing, Message.of("Next: {}", SYNOPSIS));
    }

    /** Runs the very commands that it prints. */
    private int run(List<List<String>> commands) {
        var line = grammar.on(ark().node(), ark().console()).setExpandAtFiles(false);
        for (var done = 0; done < commands.size(); done++) {
            var code = line.execute(commands.get(done).toArray(String[]::new));
            if (code != Exit.OK.code()) {
                printErr(written("These commands have not succeeded yet:", commands.subList(done, commands.size())));
                return code;
            }
        }
        printErr(written("The same without questions:", commands));
        return Exit.OK.code();
    }

    private String written(String heading, List<List<String>> commands) {
        return "\n" + translate(Message.dynamic(heading))
                + commands.stream()
                        .map(words -> "\n  ark " + new WrittenCommand(words.toArray(String[]::new)))
                        .collect(Collectors.joining());
    }

    private int create(Tag tag, String kit) throws InterruptedException {
        var kits = ark().node().kitsToUse(kit);
        var found = KitCheck.find(kits, kit);
        var settings = GivenSettings.of(named, policy).withValues(parameters, tag, found, Set.of());
        settings.notes().forEach(this::printErr);
        parameters = settings.parameters();
        policy = settings.policies();
        var given = NodeParameters.split(parameters);
        UnknownParameters.refuse(found, given.names());
        KitCheck.complete(found, given);
        var colocation = PolicyTable.COLOCATION.change(Colocation.ANY, PolicyTable.COLOCATION.takeFrom(policy));
        var failover = PolicyTable.FAILOVER.change(FailoverPolicy.DEFAULT, PolicyTable.FAILOVER.takeFrom(policy));
        var replication =
                PolicyTable.REPLICATION.change(ReplicationPolicy.OFF, PolicyTable.REPLICATION.takeFrom(policy));
        KitCheck.requireReplication(found, tag, replication);
        var resource = new Resource(
                tag,
                kit,
                id == null ? tag.value() : id,
                given.everywhere(),
                given.byNode(),
                extend == null ? new TreeMap<>() : Extensions.parse(extend),
                PolicyTable.RESOURCE.change(new KitTimeouts(found, given).defaultPolicy(), policy),
                io.genericark.core.resource.DesiredState.OUT_OF_SERVICE,
                io.genericark.core.resource.Monitoring.ON);
        var changes = new ArrayList<Amendment>(List.of(_ -> new CreateResource(resource)));
        if (!replication.equals(ReplicationPolicy.OFF)) {
            changes.add(_ -> new SetReplication(tag, replication));
        }
        if (!failover.equals(FailoverPolicy.DEFAULT)) {
            changes.add(_ -> new SetFailover(tag, failover));
        }
        if (!colocation.equals(Colocation.ANY)) {
            changes.add(_ -> new SetColocation(tag, colocation));
        }
        var exit = submitter().together(changes, event -> event.message().id() == MessageId.RESOURCE_CREATED);
        warnWhereMissing(resource, found);
        kits.warnings().stream()
                .filter(warning -> warning.source().equals(found.source()))
                .forEach(warning -> printErr("warning: {}", Message.unstructured(warning.sentence())));
        new ParameterWarnings(found, tag).ofAll(given).forEach(this::printErr);
        noteLongRelease(resource);
        PasswordHints.of(tag, parameters).forEach(this::printErr);
        return exit;
    }

    private void noteLongRelease(Resource resource) {
        var millis = resource.policy().releaseMillis();
        if (millis > 0 && !policy.containsKey("release")) {
            printErr(
                    "note: with this kit a release of {} may take {}, and after a failover the next node waits"
                            + " for it. To change that: ark resource set {} --policy release=TIME",
                    resource.tag(),
                    Durations.text(millis),
                    resource.tag());
        }
    }

    /** Warns of the nodes that lack the kit. It may be installed there later; until then the resource cannot run there. */
    private void warnWhereMissing(Resource resource, AdminReply.Kit kit) {
        var state = snapshot().state();
        var name = KitCompatibility.baseName(resource.kit());
        var known = state.resources().getOrDefault(resource.tag(), resource);
        var missing = state.nodes().values().stream()
                .filter(node -> known.priorities().containsKey(node.id()))
                .filter(node -> {
                    var report = state.kits().reported(node.id(), node.incarnation());
                    return report != null && !report.kits().containsKey(name);
                })
                .map(node -> node.id().value())
                .toList();
        if (!missing.isEmpty() && resource.kit().indexOf(':') < 0) {
            printErr(
                    "warning: kit {} is not installed on {}, so {} cannot run there. Next: {}",
                    name,
                    String.join(" ", missing),
                    resource.tag(),
                    LocalKits.isArchive(Path.of(kit.source()))
                            ? "ark plugin install FILE --all-nodes"
                            : "ark kit push " + name);
        }
    }
}
