package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.UnpushKit;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.DependencyGraph;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.backup.Backup;
import io.genericark.shell.backup.Backup.SavedKit;
import io.genericark.shell.backup.BackupText;
import io.genericark.shell.backup.UnreadableBackupException;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.KitLoading;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.SlowProgress;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.definition.ChangePlan;
import io.genericark.shell.definition.ChangePlan.NewParameters;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.definition.Surplus;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import io.genericark.text.UnknownEncodingException;
import io.genericark.text.WrittenCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description =
                "Brings back a cluster from a backup: installs its script kits on the nodes, creates its resources, and"
                        + " starts those that were in service, except those with replicated data. Shows the plan and asks first.")
final class ClusterRestoreCommand extends Subcommand implements Callable<Integer> {
    /** A kit to be installed, and the nodes that lack it or have another version. */
    private record Installation(SavedKit kit, List<NodeId> missing, List<NodeId> differing) {}

    private final DefinitionFile.Grammar grammar;

    @Parameters(paramLabel = "FILE", description = "a file that ark cluster backup has written")
    private Path file = Path.of("");

    @Option(
            names = "--node",
            paramLabel = "OLD=NEW",
            description = "the node that takes the place of one in the backup; may be repeated. OLD= for none")
    private Map<String, String> places = new LinkedHashMap<>();

    @Option(names = "--merge", description = "accept that the cluster has resources; the backup overrides them")
    private boolean merge;

    @Option(
            names = "--fencing",
            description = "also restore the fencing settings, which name the machines of the backup")
    private boolean fencing;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    ClusterRestoreCommand(DefinitionFile.Grammar grammar) {
        this.grammar = grammar;
    }

    @Override
    public Integer call() throws InterruptedException {
        var backup = read();
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        requireEmpty(snapshot);
        var wanted = withChosenFencing(definition(backup, snapshot), snapshot);
        var kits = installations(backup, snapshot);
        var arriving = kits.stream().map(each -> each.kit().name()).collect(Collectors.toSet());
        var unstarted = unstarted(snapshot, wanted, arriving);
        var changes = find(snapshot, wanted.leavingOpen(members(unstarted)));
        var plans = new ChangePlans(ark(), file.toString(), again(), false);
        if (planning.isPlan()) {
            printErr(backup, kits, wanted);
            plans.warn(snapshot, changes);
            var code = plans.print(snapshot, changes);
            printUnstarted(unstarted, wanted);
            return kits.isEmpty() ? code : Exit.HAS_CHANGES.code();
        }
        printErr(backup, kits, wanted);
        printErr(plans.text(snapshot, changes).stripTrailing());
        plans.warn(snapshot, changes);
        if (!yes) {
            plans().ask("Restore this cluster?");
        }
        install(kits, wanted);
        var now = snapshot();
        var left = unstarted(now, wanted, Set.of());
        var rest = find(now, wanted.leavingOpen(members(left)));
        plans.warn(now, rest);
        var code = plans.make(now, rest, wait);
        printUnstarted(left, wanted);
        return code;
    }

    /**
     * Drops the backup's fencing settings unless the user asked for them: they name machines that may be gone, or in
     * production in another cluster.
     */
    private Definition withChosenFencing(Definition saved, ClusterSnapshot snapshot) {
        var settings = saved.fencing();
        var present = snapshot.state().fencing();
        if (fencing
                || settings == null
                || (present != null && present.settings().equals(settings))) {
            return saved;
        }
        printErr(
                "note: fencing with {} is not restored, because its settings name the machines of the backup. Next:"
                        + " ark cluster set fencing {}; or, on the same machines, add --fencing",
                settings.kit(),
                settings.kit());
        return saved.withoutFencing();
    }

    /**
     * The hierarchies that an operator has to start, because a backup does not know which copy of their data is current.
     *
     * @param arriving kits that are not installed yet; they are judged afterwards
     */
    private List<Hierarchy> unstarted(ClusterSnapshot snapshot, Definition wanted, Set<String> arriving) {
        var graph = DependencyGraph.of(wanted.dependencies());
        var replicates = new HashMap<String, Boolean>();
        return wanted.resources().values().stream()
                .filter(resource -> wanted.goals().get(resource.tag()) == DesiredState.IN_SERVICE)
                .filter(resource -> resource.priorities().size() != 1)
                .filter(resource -> wanted.replicationOf(resource.tag()).mode()
                        == ReplicationPolicy.Mode.OFF) // else an election decides
                .filter(resource -> !snapshot.isWanted(resource.tag())
                        && snapshot.state().dataOf(resource.tag()).copies().isEmpty())
                .filter(resource -> replicates.computeIfAbsent(resource.kit(), kit -> mayReplicate(kit, arriving)))
                .map(resource -> graph.hierarchy(resource.tag()))
                .distinct()
                .toList();
    }

    /** Whether a kit may have replicated data. An unknown kit counts as one that may, unless it arrives with the backup. */
    private boolean mayReplicate(String name, Set<String> arriving) {
        try {
            return ark().node().kitsToUse(name).kits().stream()
                    .filter(kit -> kit.name().equals(name))
                    .findFirst()
                    .map(kit -> kit.abilities().contains("DATA_CHECK"))
                    .orElse(!arriving.contains(KitCompatibility.baseName(name)));
        } catch (CommandFailure e) {
            if (e.exit() == Exit.UNREACHABLE) {
                return true; // no kit-host answers here, as on a witness
            }
            throw e;
        }
    }

    private static List<Tag> members(List<Hierarchy> hierarchies) {
        return hierarchies.stream().flatMap(each -> each.members().stream()).toList();
    }

    private void printUnstarted(List<Hierarchy> hierarchies, Definition wanted) {
        var graph = DependencyGraph.of(wanted.dependencies());
        Predicate<Tag> ran = tag -> wanted.goals().get(tag) == DesiredState.IN_SERVICE;
        members(hierarchies).stream()
                .filter(tag -> ran.test(tag) && graph.parents(tag).stream().noneMatch(ran))
                .forEach(root -> printErr(
                        "note: {} is not started, because it may have replicated data, and the backup does not know which"
                                + " copy is current. Next, with the node that ran it last: ark resource start {} --on NODE",
                        root,
                        root));
    }

    private ChangePlan find(ClusterSnapshot snapshot, Definition wanted) {
        return ChangePlans.find(ark(), snapshot, wanted, Surplus.KEEP, NewParameters.AT_NEXT_RESTORE);
    }

    private Backup read() {
        try {
            return BackupText.parse(UserFile.read(file), file.toString());
        } catch (UnknownEncodingException e) {
            throw Exit.FAILED.failure(
                    "{} is not a backup of a cluster, or it is damaged: {}", file, Message.unstructured(e.what()));
        } catch (UnreadableBackupException e) {
            throw Exit.FAILED.failure(String.valueOf(e.getMessage()));
        }
    }

    private void requireEmpty(ClusterSnapshot snapshot) {
        var resources = snapshot.state().resources().keySet();
        if (!resources.isEmpty() && !merge) {
            throw Exit.REFUSED.failure(
                    "this cluster already has resources: {}. Nothing was done. Next, to add those of the backup,"
                            + " which overrides resources of the same name: {} --merge",
                    Names.of(resources),
                    again());
        }
    }

    // ---- nodes ----------------------------------------------------------------------------------------------------

    /** What the backup defines, for the nodes of this cluster. */
    private Definition definition(Backup backup, ClusterSnapshot snapshot) {
        var members = BackupNames.nodes(backup);
        var kits = new InMemoryKits(ark().node(), BackupNames.kits(backup));
        var text = String.join("\n", backup.definition());
        Definition old;
        try (var progress = new SlowProgress(ark().console())) {
            old = DefinitionFile.ofBackup(
                    text,
                    "the definition in " + file,
                    new InMemoryCluster(
                            snapshot,
                            members,
                            backup.nodes().keySet().stream().map(NodeId::new).collect(Collectors.toSet()),
                            kits),
                    kits,
                    grammar,
                    progress::step);
        }
        return old.onNodes(node -> {
            var isNeeded = backup.nodes().containsKey(node.value()) || members.get(node) == NodeRole.VOTER;
            return isNeeded
                            || places.containsKey(node.value())
                            || snapshot.state().nodes().containsKey(node)
                    ? place(node, snapshot)
                    : Optional.empty();
        });
    }

    /** The node of this cluster that takes the place of one in the backup; empty if none does. */
    private Optional<NodeId> place(NodeId old, ClusterSnapshot snapshot) {
        var name = places.getOrDefault(old.value(), old.value());
        if (name.isEmpty()) {
            return Optional.empty();
        }
        var node = new NodeId(name);
        if (!snapshot.state().nodes().containsKey(node)) {
            throw Exit.NOT_FOUND.failure(
                    "this cluster has no node {}; it has {}. Nothing was done. Next: name the node that takes"
                            + " its place, or none: {} --node {}=NODE",
                    node,
                    Names.of(snapshot.state().nodes().keySet()),
                    again(),
                    old);
        }
        return Optional.of(node);
    }

    // ---- kits -----------------------------------------------------------------------------------------------------

    /** The kits of the backup that not every node has in the same version. */
    private static List<Installation> installations(Backup backup, ClusterSnapshot snapshot) {
        var installations = new ArrayList<Installation>();
        for (var kit : backup.kits()) {
            var missing = new ArrayList<NodeId>();
            var differing = new ArrayList<NodeId>();
            for (var node : snapshot.state().nodes().values()) {
                var report = snapshot.state().kits().onNodes().get(node.id());
                var known = report == null ? null : report.report().kits().get(kit.name());
                if (node.role() == NodeRole.WITNESS) {
                    continue;
                }
                if (known == null) {
                    missing.add(node.id());
                } else if (kit.hash().isEmpty()
                        || !List.of(known.hash(), known.ownHash()).contains(kit.hash())) {
                    differing.add(node.id());
                }
            }
            if (!missing.isEmpty() || !differing.isEmpty()) {
                installations.add(new Installation(kit, missing, differing));
            }
        }
        return installations;
    }

    private void printErr(Backup backup, List<Installation> kits, Definition wanted) {
        printErr("backup of cluster {}, made {} by ark {}", backup.cluster(), backup.madeAt(), backup.ark());
        for (var each : kits) {
            printErr(
                    "install  kit {}{}{}",
                    (each.kit().name() + " " + each.kit().version()).strip(),
                    each.missing().isEmpty() ? "" : Message.of(" on {}", Names.of(each.missing())),
                    each.differing().isEmpty()
                            ? ""
                            : Message.of("; it replaces another version on {}", Names.of(each.differing())));
        }
        backup.others().forEach((kit, version) -> {
            if (kit.indexOf(':') < 0) {
                printErr(
                        "note: kit {} is not in the backup. If a node lacks it: ark plugin install FILE --all-nodes",
                        (kit + " " + version).strip());
            }
        });
        DefinitionSecrets.of(wanted).sentences().forEach(each -> printErr("note: {}", Message.unstructured(each)));
    }

    /** Installs the backup's kits. Every node keeps its copy of a kit that was not distributed in the old cluster. */
    private void install(List<Installation> kits, Definition wanted) throws InterruptedException {
        var submitter = submitter();
        for (var each : kits) {
            var kit = each.kit();
            var push = wanted.pushed().get(kit.name());
            submitter.quietly(
                    new AdminRequest.InstallKit(
                            kit.name(),
                            push == null ? new TreeSet<>() : push.to(),
                            kit.files(),
                            CommandSubmitter.SUBMIT_MILLIS),
                    wait);
            if (push == null) {
                submitter.quietly(new UnpushKit(kit.name()));
            }
        }
        var loading = new KitLoading(ark(), wait);
        for (var each : kits) {
            if (!each.missing().isEmpty()) {
                loading.await(each.kit().name(), each.missing());
            }
        }
    }

    private String again() {
        var command = new WrittenCommand("ark", "cluster", "restore", file.toString());
        places.forEach((old, next) -> command.option("--node", old + "=" + next));
        if (merge) {
            command.word("--merge");
        }
        if (fencing) {
            command.word("--fencing");
        }
        return command.toString();
    }
}
